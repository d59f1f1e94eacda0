package dev.postage.report.baseline;

import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.changes.SavedMethod;
import dev.postage.report.cost.MetricId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the current version of a suite's baseline, which is laid out for merging:
 *
 * <pre>
 * baseline-version 10
 * columns instructions blocks bytes
 * gate default|strict
 * [inventory complete]
 * [resources listed]
 * [outside ...]
 *
 * code|unloaded CLASS METHOD ...
 * resource NAME ...
 * drift CLASS.METHOD ...
 * scenario NAME | messages NUMBER | steady COUNTS | ...
 *
 * all scenarios
 *   metrics|limits|condition ...
 * </pre>
 *
 * <p>The parts are those of {@link BaselineWriter}, {@link SuiteLines} and {@link Drift}. Each method and entry takes one line, which
 * means the same wherever a merge puts it. Git sees a conflict if two branches change neighbouring lines, so a blank line separates the
 * lines of one method or test from those of the next.
 *
 * <p>{@code inventory complete} says that the file lists all main code, so that any other class is new, and {@code
 * resources listed} says the same of the main resources.
 */
final class SuiteFileWriter {

    static final String VERSION = "baseline-version 10";
    static final String COMPLETE = "inventory complete";
    static final String LISTED = "resources listed";
    static final String STRICT = "gate strict";
    static final String DEFAULT = "gate default";
    static final String SEPARATOR = " | ";

    private static final Pattern LAMBDA = Pattern.compile("(?<=\\.)lambda\\$|(\\$lambda)?\\$N$");

    private final SortedMap<String, List<String>> paragraphs = new TreeMap<>();

    private SuiteFileWriter() {}

    static String text(SavedSuite suite) {
        SuiteFileWriter file = new SuiteFileWriter();
        file.addCode(SuiteLines.CODE, suite.code().classes());
        file.addCode(SuiteLines.UNLOADED, suite.code().inventory().unloaded());
        MainResources resources = suite.code().inventory().resources();
        resources.digests().forEach((name, digests) -> file.add("/" + name, SuiteLines.format(name, digests)));
        Drift drift = suite.rows().drift();
        drift.byMethod().keySet().forEach(method -> file.add(method, drift.format(method)));
        BaselineWriter entries = BaselineWriter.sharing(suite.file().scenarios().values(), sharedLimits(suite));
        suite.file().scenarios().forEach((name, entry) -> {
            SavedSuite.Details details = suite.rows().details().get(name);
            String section = entries.section(name, entry) + (details == null ? "" : SuiteLines.format(details));
            file.add(SavedSuite.rowName(name), folded(section));
        });
        return LeadingComments.GENERATED_FILE + "\n"
                + Header.text(VERSION)
                + (suite.strict() ? STRICT : DEFAULT) + "\n"
                + (suite.code().inventory().complete() ? COMPLETE + "\n" : "")
                + (resources.listed() ? LISTED + "\n" : "")
                + suite.outside().map(SuiteLines::format).orElse("")
                + file.paragraphs.values().stream()
                        .map(lines -> "\n" + String.join("\n", lines) + "\n")
                        .collect(Collectors.joining())
                + entries.sharedSection();
    }

    /**
     * The limits that all entries share, which are those of a test that runs once. If they were those of the majority,
     * one new test could change every line.
     */
    private static List<DefaultLimit> sharedLimits(SavedSuite suite) {
        List<MetricId> limitedInAll = suite.file().scenarios().values().stream()
                .map(entry ->
                        entry.defaultLimits().stream().map(DefaultLimit::metric).toList())
                .reduce((some, others) -> some.stream().filter(others::contains).toList())
                .orElse(List.of());
        return SuiteLimits.ofSingleRun(limitedInAll);
    }

    private void addCode(String kind, Map<String, List<SavedMethod>> classes) {
        classes.forEach((name, methods) -> methods.forEach(
                method -> add(name + "." + method.name() + method.overload(), SuiteLines.format(kind, name, method))));
    }

    /** A lambda joins the method that declares it. */
    private void add(String method, String line) {
        paragraphs
                .computeIfAbsent(LAMBDA.matcher(method).replaceAll(""), _ -> new ArrayList<>())
                .add(line);
    }

    private static String folded(String section) {
        return section.strip().replace("|", "\\u007c").replace("\n  ", SEPARATOR);
    }
}
