package dev.postage.report.compare.builds;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells from the paths of changed files which modules they belong to. */
public final class ChangedModules {
    private static final Pattern SOURCE = Pattern.compile("(?:(.*?)/)??src/.*", Pattern.DOTALL);
    private static final Pattern MAIN_CODE =
            Pattern.compile("((?:(?!src/)[^/]+/)*[^/]+)/src/(?:main|\\w+Main)/.*\\.(java|kt|groovy|scala)");
    private static final Pattern PROSE = Pattern.compile(".*\\.(md|adoc|rst)|\\.github/.*");

    private ChangedModules() {}

    /**
     * The folders whose {@code src} has changed. Any other file but documentation may affect every module, as a build file
     * does, and then the result is empty.
     */
    static List<String> of(List<String> files) {
        Set<String> folders = new TreeSet<>();
        for (String file : files) {
            Matcher source = SOURCE.matcher(file);
            if (source.matches()) {
                folders.add(Objects.requireNonNullElse(source.group(1), ""));
            } else if (!PROSE.matcher(file).matches()) {
                return List.of();
            }
        }
        return List.copyOf(folders);
    }

    /** The folders below the root whose main code has changed. */
    public static List<String> withMainCode(List<String> files) {
        return files.stream()
                .map(MAIN_CODE::matcher)
                .filter(Matcher::matches)
                .map(code -> code.group(1))
                .distinct()
                .toList();
    }
}
