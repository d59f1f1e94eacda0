package dev.postage.report.code.classpath;

import dev.postage.agent.counts.BuildOutput;
import dev.postage.report.code.classpath.CodeSource.Artifact;
import dev.postage.report.code.classpath.CodeSource.Kind;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Sorts the classes that a program can load into its own and those of libraries. */
final class ClassOrigins {
    private final EntryPoints entryPoints;
    private final Project project;
    private final List<Artifact> ownArtifacts;
    private final Set<String> own = new HashSet<>();
    private final Set<String> libraries = new HashSet<>();

    /** @param directory the program's working directory */
    ClassOrigins(List<CodeSource> sources, EntryPoints entryPoints, Path directory) {
        this.entryPoints = entryPoints;
        List<CodeSource> built = sources.stream()
                .filter(source -> isBuiltHere(source) && !entryPoints.isHarness(source))
                .toList();
        Stream<Path> places = built.isEmpty()
                ? Stream.of(directory.toAbsolutePath())
                : built.stream().map(CodeSource::path);
        this.project = new Project(places.distinct().toList());
        this.ownArtifacts = built.stream()
                .filter(source -> source.artifacts().size() == 1
                        && !ShadedJar.of(source, entryPoints).hasLibraries())
                .map(source -> source.artifacts().getFirst())
                .toList();
        for (CodeSource source : sources) {
            Predicate<String> isOwn = ownIn(source);
            source.classes().forEach(name -> (isOwn.test(name) ? own : libraries).add(name));
        }
        // a class loader of the program's own, or the source launcher, may load them
        entryPoints.all().filter(name -> !libraries.contains(name)).forEach(own::add);
        libraries.removeAll(own);
    }

    /** Binary names; a class that is also in a library counts as own. */
    Collection<String> own() {
        return own;
    }

    /** The binary names of all other classes, except the JDK's. */
    Collection<String> libraries() {
        return libraries;
    }

    private Predicate<String> ownIn(CodeSource source) {
        if (entryPoints.isHarness(source)) {
            return _ -> false;
        }
        if (source.kind() == Kind.APPLICATION) {
            return _ -> true;
        }
        if (isBuiltHere(source)) {
            return ownInBuiltJar(source);
        }
        return isReleasedWithOwn(source) ? _ -> true : project::hasCompiled;
    }

    private boolean isBuiltHere(CodeSource source) {
        return switch (source.kind()) {
            case APPLICATION -> true;
            case JAR ->
                entryPoints.startsIn(source)
                        || BuildOutput.contains(source.path().toString())
                        || isQuarkusUberJar(source);
            case NESTED -> false;
        };
    }

    private static boolean isQuarkusUberJar(CodeSource jar) {
        return jar.classes().contains("io.quarkus.runner.GeneratedMain");
    }

    /** Libraries may have been shaded into it, so the best evidence decides. */
    private Predicate<String> ownInBuiltJar(CodeSource jar) {
        Path unshaded = jar.path().resolveSibling("original-" + Folders.name(jar.path()));
        // a second "mvn package" takes the shaded jar for the original
        Set<String> original = CodeSources.plainJar(unshaded, Kind.JAR)
                .filter(source -> source.artifacts().size() <= 1)
                .map(CodeSource::classes)
                .orElse(Set.of());
        Predicate<String> compiled = name -> original.contains(name) || project.hasCompiled(name);
        return jar.classes().stream().anyMatch(compiled)
                ? compiled
                : ShadedJar.of(jar, entryPoints).ownClasses();
    }

    private boolean isReleasedWithOwn(CodeSource jar) {
        return !jar.artifacts().isEmpty()
                && jar.artifacts().stream()
                        .allMatch(artifact -> ownArtifacts.stream().anyMatch(artifact::isReleasedWith));
    }
}
