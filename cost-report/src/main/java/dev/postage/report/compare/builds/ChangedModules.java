package dev.postage.report.compare.builds;

import dev.postage.report.compare.tools.FileTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the modules that changed files belong to, from their paths. */
public final class ChangedModules {
    private static final Pattern SOURCE = Pattern.compile("(?:(.*?)/)??src/(.*)", Pattern.DOTALL);

    // these three match what follows a module's src
    private static final Pattern SITE = Pattern.compile("(site|changes)/.*");
    private static final Pattern CODE = Pattern.compile("[^/]+/(?!resources/).*\\.(java|kt|groovy|scala)");
    private static final Pattern MAIN_RESOURCE = Pattern.compile("(?!" + CODE + "$)(main|\\w+Main)/.*", Pattern.DOTALL);

    private static final Pattern MAIN_CODE =
            Pattern.compile("((?:(?!src/)[^/]+/)*[^/]+)/src/(?:main|\\w+Main)/.*\\.(java|kt|groovy|scala)");
    private static final Pattern CODE_OR_TEST =
            Pattern.compile("src/(test\\w*|\\w+Test)/.*|.*\\.(java|kt|groovy|scala)");
    private static final Pattern TEST_CODE =
            Pattern.compile("^(.*)[/\\\\]src[/\\\\](test\\w*|\\w+Test)[/\\\\].*\\.(java|kt|groovy|scala)$");
    private static final Pattern PROSE = Pattern.compile(".*\\.(md|adoc|rst)|\\.github/.*");

    private ChangedModules() {}

    /**
     * The folders whose code or tests have changed. Any other file but documentation may affect every module, as a
     * build file does, or a main resource that tests open by its path. The result is then empty.
     */
    static List<String> of(List<String> files) {
        Set<String> folders = new TreeSet<>();
        for (String file : files) {
            Matcher source = SOURCE.matcher(file);
            if (source.matches() && !MAIN_RESOURCE.matcher(source.group(2)).matches()) {
                folders.add(Objects.requireNonNullElse(source.group(1), ""));
            } else if (source.matches() || !PROSE.matcher(file).matches()) {
                return List.of();
            }
        }
        return List.copyOf(folders);
    }

    /** Whether each of these files is a document, or a source file that may belong to a module. */
    public static boolean areSources(List<String> files) {
        return files.stream().allMatch(file -> {
            Matcher source = SOURCE.matcher(file);
            return source.matches()
                    ? CODE.matcher(source.group(2)).matches()
                            || SITE.matcher(source.group(2)).matches()
                    : PROSE.matcher(file).matches();
        });
    }

    /** Whether a build with these modules has compiled all source files among the files. */
    public static boolean areBuiltBy(List<BuiltModule> modules, Path root, List<String> files) {
        Set<Path> folders = modules.stream().map(BuiltModule::folder).collect(Collectors.toSet());
        return of(files).stream().map(root::resolve).allMatch(folders::contains);
    }

    /** Whether a file of a module has changed that is not a source file, test or documentation, such as a resource. */
    public static boolean hasOtherChanges(String folder, List<String> files) {
        String start = folder.isEmpty() ? "" : folder + "/";
        return files.stream()
                .filter(file -> file.startsWith(start))
                .map(file -> file.substring(start.length()))
                .anyMatch(file -> !CODE_OR_TEST.matcher(file).matches()
                        && !PROSE.matcher(file).matches());
    }

    /** The folders of the modules in the current checkout whose test classes a change moves into one of these. */
    static List<Path> originsOfTests(List<Path> modules, List<Path> changed) {
        Set<Path> arrived = changed.stream()
                .filter(file -> Files.notExists(file) && moduleOfTest(file).anyMatch(modules::contains))
                .map(Path::getFileName)
                .collect(Collectors.toSet());
        return changed.stream()
                .filter(file -> arrived.contains(file.getFileName()) && Files.exists(file))
                .flatMap(ChangedModules::moduleOfTest)
                .distinct()
                .toList();
    }

    private static Stream<Path> moduleOfTest(Path file) {
        return TEST_CODE.matcher(file.toString()).results().map(test -> Path.of(test.group(1)));
    }

    /** The folders with changed code that a build with these modules leaves out. */
    static List<String> outside(List<BuiltModule> modules, Path root, List<String> files) {
        Stream<String> uncompiled = modules.stream()
                .flatMap(module -> module.uncompiled().stream())
                .filter(folder -> folder.startsWith(root))
                .map(folder -> FileTree.withSlashes(root.relativize(folder)))
                .filter(folder -> files.stream().anyMatch(file -> file.startsWith(folder + "/")));
        Stream<String> unknown = withMainCode(files).stream()
                .filter(folder -> Files.isDirectory(root.resolve(folder)))
                .filter(folder ->
                        modules.stream().noneMatch(module -> module.folder().equals(root.resolve(folder))));
        return Stream.concat(unknown, uncompiled).distinct().toList();
    }

    /** The folders below the root whose main code has changed. */
    private static List<String> withMainCode(List<String> files) {
        return files.stream()
                .map(MAIN_CODE::matcher)
                .filter(Matcher::matches)
                .map(code -> code.group(1))
                .distinct()
                .toList();
    }
}
