package dev.postage.report.compare.cache;

import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.files.libraries.Jar;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The names of the environment variables and configuration properties that a project may read. They are found by
 * searching its files for text that looks like such a name, and in the Spring configuration metadata of its libraries.
 *
 * <p>Frameworks bind {@code SHOP_PAGE_SIZE} to {@code shop.page-size}, so a variable also counts as read if its leading
 * words spell a property or a group of properties.
 *
 * @param variables the names of variables, as written. A name that ends with an underscore is a prefix
 * @param properties the names of properties, in lower case and without separators
 */
record SettingNames(Set<String> variables, Set<String> properties) {
    private static final String[] CODE = {":!.github", ":!*mvnw*", ":!*gradlew*", ":!*.sh", ":!*.md"};
    private static final String[] CONFIGURATION = {"*application*.y*ml", "*bootstrap*.y*ml", "*application*.properties"
    };
    private static final String VARIABLE = "(env[.]|[$][{]|['\"])[A-Z][A-Z0-9_]+"
            + "|([$][{]env[.]|(env|[eE]nvironmentVariable)[][().a-zA-Z =]*['\"])[a-zA-Z0-9_]+";

    /**
     * Matches a name of several parts in quotes or in a placeholder, or any name that is declared as a property or
     * prefix.
     */
    private static final String PROPERTY = "(([$][{]|['\"])[a-z][a-zA-Z0-9]*[.-]"
            + "|((Property|Properties|ConfigMapping|@Value)[(]|prefix|PREFIX)[a-z =]*['\"][\\${]*)[a-zA-Z0-9._-]+";

    private static final Pattern DECLARED = Pattern.compile("\"name\"\\s*:\\s*\"([^\"]+)");

    static SettingNames of(WorkingCopy repository, Commit commit, List<Jar> libraries)
            throws LaunchException, InterruptedException {
        List<String> properties = new ArrayList<>(repository.search(commit.hash(), PROPERTY, CODE));
        properties.addAll(repository.search(commit.hash(), "^[a-z][a-zA-Z0-9_-]*", CONFIGURATION));
        libraries.stream().map(Jar::file).distinct().forEach(jar -> properties.addAll(declaredBy(jar)));
        return new SettingNames(
                repository.search(commit.hash(), VARIABLE, CODE).stream()
                        .map(match -> match.replaceFirst("^.*\\W", ""))
                        .collect(Collectors.toSet()),
                properties.stream()
                        .map(match -> match.replaceAll("^.*[^\\w.-]|[._-]", "").toLowerCase(Locale.ROOT))
                        .collect(Collectors.toSet()));
    }

    private static List<String> declaredBy(Path library) {
        try (ZipFile jar = new ZipFile(library.toFile())) {
            ZipEntry entry = jar.getEntry("META-INF/spring-configuration-metadata.json");
            String text =
                    entry == null ? "" : new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
            return DECLARED.matcher(text).results().map(name -> name.group(1)).toList();
        } catch (IOException _) {
            // a class path also has folders and native libraries
            return List.of();
        }
    }

    /** Whether the project mentions this variable's full name, or the full name of the property that it binds to. */
    boolean spellsOut(String variable) {
        return variables.contains(variable)
                || properties.contains(variable.replace("_", "").toLowerCase(Locale.ROOT));
    }

    /** Whether the project may read this environment variable. */
    boolean covers(String variable) {
        StringBuilder start = new StringBuilder();
        // Quarkus puts a profile first, as in _TEST_SHOP_PAGE_SIZE
        for (String word :
                variable.replaceFirst("^_[A-Z]+_", "").toLowerCase(Locale.ROOT).split("[._-]", -1)) {
            if (!word.isEmpty() && properties.contains(start.append(word).toString())) {
                return true;
            }
        }
        // a name may be put together, as in "SHOP_" + key
        return variables.contains(variable)
                || variables.stream().anyMatch(name -> name.endsWith("_") && variable.startsWith(name));
    }
}
