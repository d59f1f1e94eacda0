package dev.postage.report.code.classpath;

import dev.postage.agent.library.ClassPrefixes;
import dev.postage.report.code.classpath.CodeSource.Artifact;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Distinguishes the program's classes from shaded libraries by the content of a jar alone, when the build that made it is not at hand.
 *
 * @param starts the main class, or else the classes of the handlers that are in the jar
 * @param artifact the Maven artifact that the jar was built as, if it says so
 */
record ShadedJar(CodeSource jar, List<String> starts, Optional<Artifact> artifact) {
    /** A jar with more classes than this outside the organisation of its main class is taken to contain libraries. */
    private static final int MAX_FOREIGN_CLASSES = 100;

    static ShadedJar of(CodeSource jar, EntryPoints entryPoints) {
        List<String> starts = entryPoints.startsIn(jar)
                ? entryPoints.main().stream().toList()
                : entryPoints.handlers().stream()
                        .filter(jar.classes()::contains)
                        .toList();
        Optional<Artifact> named = jar.artifacts().stream()
                .filter(artifact -> Folders.name(jar.path()).startsWith(artifact.name()))
                .max(Comparator.comparingInt(artifact -> artifact.name().length()));
        Optional<Artifact> starting = jar.artifacts().stream()
                .filter(artifact -> starts.stream().anyMatch(name -> name.startsWith(artifact.group() + ".")))
                .max(Comparator.comparingInt(artifact -> artifact.group().length()));
        return new ShadedJar(jar, starts, named.or(() -> starting));
    }

    /** All classes of a jar without libraries. Otherwise the most specific package with a known owner decides. */
    Predicate<String> ownClasses() {
        if (!hasLibraries()) {
            return _ -> true;
        }
        Map<String, Boolean> isOwn = new HashMap<>();
        ownRoots().forEach(root -> isOwn.put(root, true));
        libraries().forEach(library -> isOwn.put(library.group(), false));
        artifact.ifPresent(own -> isOwn.put(own.group(), true));
        libraries().forEach(library -> isOwn.put(likelyPackage(library), false));
        starts.forEach(name -> isOwn.put(Prefixes.packageOf(name), true));
        return name -> Stream.iterate(Prefixes.packageOf(name), each -> !each.isEmpty(), Prefixes::packageOf)
                .filter(isOwn::containsKey)
                .findFirst()
                .map(isOwn::get)
                .orElse(false);
    }

    /** Whether the jar seems to contain more than the project's code. */
    boolean hasLibraries() {
        List<String> roots = ownRoots().map(root -> root + ".").toList();
        long foreign = jar.classes().stream()
                .filter(name -> roots.stream().noneMatch(name::startsWith))
                .count();
        return libraries().findAny().isPresent() || (!starts.isEmpty() && foreign > MAX_FOREIGN_CLASSES);
    }

    /** The project's group if it contains the class, because that may be narrower than the organisation. */
    private Stream<String> ownRoots() {
        return starts.stream()
                .map(name -> artifact.map(Artifact::group)
                        .filter(group -> name.startsWith(group + "."))
                        .orElseGet(() -> ClassPrefixes.organisation(name)));
    }

    /** The artifacts in it that are not the project's. */
    Stream<Artifact> libraries() {
        return jar.artifacts().stream()
                .filter(other -> artifact.filter(other::isReleasedWith).isEmpty());
    }

    /** As {@code org.apache.commons.text} is for {@code org.apache.commons:commons-text}. */
    private static String likelyPackage(Artifact library) {
        return library.group() + "." + library.name().substring(library.name().lastIndexOf('-') + 1);
    }
}
