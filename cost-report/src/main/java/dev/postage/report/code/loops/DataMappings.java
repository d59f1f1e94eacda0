package dev.postage.report.code.loops;

import dev.postage.report.files.ResourceFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a project's main resources declare about its use of a database.
 *
 * @param statements the statements in MyBatis's mapper files, by {@code package/Mapper#method}. Each starts with its
 *     tag
 * @param loadsInBatches whether Hibernate is told to load all associations for many owners at once
 */
public record DataMappings(Map<String, String> statements, boolean loadsInBatches) {
    public static final DataMappings NONE = new DataMappings(Map.of(), false);

    /** Matches the names of the files that {@link #in} needs. */
    public static final String FILES = "*.{xml,properties,yml,yaml}";

    private static final Pattern NAMESPACE = Pattern.compile("<mapper\\s+namespace\\s*=\\s*[\"']([^\"']+)");
    private static final Pattern STATEMENT =
            Pattern.compile("(?s)<(select|insert|update|delete)\\b[^>]*?\\sid\\s*=\\s*[\"']([^\"']+)[^>]*>(.*?)</\\1>");

    /** Reads the main resources. */
    public static DataMappings in(Collection<ResourceFile> files) {
        Map<String, String> statements = new HashMap<>();
        for (ResourceFile file : files) {
            Matcher namespace = NAMESPACE.matcher(file.text());
            if (namespace.find()) {
                STATEMENT
                        .matcher(file.withoutXmlComments())
                        .results()
                        .forEach(found -> statements.put(
                                namespace.group(1).replace('.', '/') + "#" + found.group(2),
                                found.group(1) + " " + found.group(3)));
            }
        }
        return new DataMappings(statements, BatchSetting.isOnIn(files));
    }

    /**
     * The statement of a method in these mappers. A mapper may declare a method that it inherits, or inherit the
     * statement. Empty if none of them has one.
     */
    String statementOf(Collection<String> mappers, String method) {
        return mappers.stream()
                .map(type -> statements.getOrDefault(type + "#" + method, ""))
                .reduce("", String::concat);
    }
}
