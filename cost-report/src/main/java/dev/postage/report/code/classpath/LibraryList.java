package dev.postage.report.code.classpath;

import dev.postage.agent.library.ClassPrefixes;
import dev.postage.report.runs.Libraries;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes the {@link Libraries} on a class path, regardless of their order and location. */
final class LibraryList {
    private static final Pattern VERSIONED = Pattern.compile("(.+?)-(\\d.*)");

    private final Set<String> versions = new TreeSet<>();
    private final Set<String> packages = new TreeSet<>();

    private LibraryList() {}

    /** @param libraries the binary names of the classes that are not the program's own */
    static Map<String, String> entries(List<CodeSource> sources, Collection<String> libraries, EntryPoints starts) {
        LibraryList list = new LibraryList();
        for (CodeSource source : sources) {
            List<String> classes =
                    source.classes().stream().filter(libraries::contains).toList();
            if (classes.size() < source.classes().size()) {
                ShadedJar.of(source, starts).libraries().forEach(library -> list.addShaded(library, classes));
            } else if (source.container() instanceof ClassContainer.Archive jar) {
                list.addJar(source, jar, classes);
            }
        }
        return Map.of(
                Libraries.VERSIONS, String.join(" ", list.versions),
                Libraries.PACKAGES, String.join(" ", list.packages));
    }

    /**
     * Adds a library from a shaded jar, guessing its classes from its group. A shaded jar does not say which classes
     * came from which library.
     */
    private void addShaded(CodeSource.Artifact library, List<String> classes) {
        String organisation = ClassPrefixes.organisation(library.group() + ".");
        List<String> related =
                classes.stream().filter(name -> name.startsWith(organisation)).toList();
        add(library.name(), library.version(), related.isEmpty() ? classes : related);
    }

    private void addJar(CodeSource source, ClassContainer.Archive jar, List<String> classes) {
        if (source.kind() == CodeSource.Kind.NESTED && jar.nested().isEmpty()) {
            // the launcher of a fat jar, whose file is named after the application
            return;
        }
        String name =
                Folders.name(jar.nested().map(Path::of).orElse(jar.file())).replaceFirst("\\.jar$", "");
        Matcher versioned = VERSIONED.matcher(name);
        if (versioned.matches()) {
            add(versioned.group(1), versioned.group(2), classes);
        } else if (source.artifacts().size() == 1) {
            add(name, source.artifacts().getFirst().version(), classes);
        } else {
            Attributes manifest = jar.nested().isEmpty() ? JarContent.manifestOf(jar.file()) : new Attributes();
            Object version = manifest.getOrDefault(Attributes.Name.IMPLEMENTATION_VERSION, "unversioned");
            add(name, version.toString(), classes);
        }
    }

    private void add(String name, String version, List<String> classes) {
        Set<String> all =
                new TreeSet<>(classes.stream().map(Prefixes::packageOf).toList());
        for (String each : all) {
            versions.add(word(name) + "=" + word(version));
            if (!all.contains(Prefixes.packageOf(each))) {
                packages.add(word(each) + "=" + word(name));
            }
        }
    }

    private static String word(String text) {
        return text.replaceAll("[\\s=]", "_");
    }
}
