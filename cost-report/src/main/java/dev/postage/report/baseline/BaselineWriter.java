package dev.postage.report.baseline;

import static dev.postage.report.baseline.syntax.Escapes.escape;
import static dev.postage.report.baseline.syntax.Escapes.escapeLast;

import dev.postage.report.baseline.Recorded.CoverageSize;
import dev.postage.report.baseline.syntax.PerMessageFormat;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Libraries;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.StoredMetadata;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the current version of a baseline file:
 *
 * <pre>
 * baseline-version 4
 * columns instructions blocks bytes
 * scenario NAME
 *   messages NUMBER
 *   steady|lowest|highest|cold|run COUNTS
 *   uncounted HIDDEN EXCLUDED FAILED
 *   metric NAME STEADY [LOWEST HIGHEST]
 *   item NAME STEADY TEXT
 *   work PRICES [RANGE] KIND=QUANTITY ...
 *   sizes SIZE ...
 *   curve METRIC CLASS VALUE ... TERM ...
 *   method CLASS NAME DESCRIPTOR COUNTS
 *   package NAME COUNTS
 *   type NAME OBJECTS BYTES
 *   code METHOD DIGEST=INSTRUCTIONS ...
 *   call METHOD DIGEST ACTION COUNTS
 *   place NAME DIGEST ...
 *   metrics NAME ...
 *   limits LIMIT ...
 *   condition NAME VALUE
 * all scenarios
 *   metrics|limits|condition ...
 * </pre>
 *
 * <p>{@link Columns} describes COUNTS, {@link MetricLines} the steady cost in built-in metrics, {@link WorkLine} the
 * estimate of time, {@link SizeLines} the cost by size, and {@link SourceLineFormat} the lines of the program. Numbers are per message, except that {@code cold} and {@code run} are whole runs
 * and {@code uncounted} counts classes; these three lines are omitted if they hold only zeros. {@code lowest} and {@code
 * highest} are present if several JVMs measured the cost. Each scenario has the metrics, limits and conditions below
 * {@code all scenarios} in addition to its own. Its own limit on a metric replaces a shared one.
 *
 * <p>Names are sorted, and lines are indented so that {@code git diff} shows the scenario above each change.
 *
 * <p>{@code place} has digests of the host, user and folders. The conditions {@code program.digest}, {@code
 * program.arguments} and {@code program.jdkClasses} tell whether the program and the JDK's classes that it ran are
 * unchanged on another platform, and {@code program.libraries} has the version of each library. For a {@code
 * @MessageCost} test, {@code program.testInputs} is a digest of its inputs, and {@code program.testShared} has its
 * totals in the shared JVM if they differ from those in its own.
 */
final class BaselineWriter {
    static final String VERSION = "baseline-version 4";
    static final String SHARED = "all scenarios";

    private static final String COMMENT = """
            # What one message costs, for later comparisons ('blocks' are objects). 'cold' (start and first message) and 'run'
            # (the largest run) are whole runs. The program's methods are listed by name, all others by package.
            """;

    private final StringBuilder text = new StringBuilder();
    private final List<String> sharedMetrics;
    private final List<String> sharedLimits;
    private final List<String> sharedConditions;

    private BaselineWriter(Collection<Recorded> entries, List<String> limits) {
        sharedMetrics = shared(entries, entry -> columns(entry).names());
        sharedLimits = limits;
        sharedConditions = shared(entries, entry -> conditions(entry, true));
    }

    /** The text of a file with exactly these entries. */
    static String text(SortedMap<String, Recorded> entries) {
        BaselineWriter writer = new BaselineWriter(entries.values(), commonLimits(entries.values()));
        entries.forEach(writer::scenario);
        writer.allScenarios();
        return COMMENT + Header.text(VERSION) + writer.text;
    }

    /** A writer of single sections, for entries that all limit the metrics of these shared limits. */
    static BaselineWriter sharing(Collection<Recorded> entries, List<DefaultLimit> limits) {
        return new BaselineWriter(entries, texts(limits));
    }

    /** The text of one entry. */
    String section(String name, Recorded entry) {
        text.setLength(0);
        scenario(name, entry);
        return text.toString();
    }

    /** The text that ends the file. */
    String sharedSection() {
        text.setLength(0);
        allScenarios();
        return text.isEmpty() ? "\n" + SHARED + "\n" : text.toString();
    }

    private void scenario(String name, Recorded entry) {
        text.append("\nscenario ").append(escapeLast(name)).append('\n');
        costs(entry);
        MetricLines.format(entry).forEach(this::line);
        WorkLine.format(entry).ifPresent(this::line);
        SizeLines.format(entry).forEach(this::line);
        methods(entry);
        long messages = entry.figures().messages();
        entry.types().forEach((type, allocated) -> {
            String objects = PerMessageFormat.format(allocated.blocks(), messages);
            line("type", escape(type), objects, PerMessageFormat.format(allocated.bytes(), messages));
        });
        SourceLineFormat.format(entry.breakdown().lines(), columns(entry), messages)
                .forEach(this::line);
        optionalLine("place", places(entry));
        optionalLine("metrics", without(columns(entry).names(), sharedMetrics));
        List<String> limits = without(texts(entry.defaultLimits()), sharedLimits);
        if (!limits.isEmpty() || sharedLimits.isEmpty()) {
            line("limits", limits.toArray(String[]::new));
        }
        without(conditions(entry, false), sharedConditions).forEach(condition -> line("condition", condition));
    }

    private void costs(Recorded entry) {
        Figures figures = entry.figures();
        line("messages", Long.toString(figures.messages()));
        line("steady", perMessage(entry, figures.steady().exactPart()));
        Spread spread = entry.spread();
        if (spread.jvms() > 1 || spread.affectsExactness()) {
            line("lowest", perMessage(entry, spread.lowest().exactPart()));
            line("highest", perMessage(entry, spread.highest().exactPart()));
        }
        CoverageSize coverage = entry.scope().coverage();
        if (!figures.cold().equals(Counts.ZERO)
                || !figures.run().equals(Counts.ZERO)
                || !coverage.equals(CoverageSize.NONE)) {
            line("cold", columns(entry).format(figures.cold(), 1));
            line("run", columns(entry).format(figures.run(), 1));
            line("uncounted", coverage.hidden() + " " + coverage.excluded() + " " + coverage.failed());
        }
    }

    private void methods(Recorded entry) {
        entry.methods().forEach((method, counts) -> {
            if (!PackageSummary.isPackage(method)) {
                line("method", names(method), perMessage(entry, counts));
            }
        });
        entry.methods().forEach((method, counts) -> {
            if (PackageSummary.isPackage(method)) {
                line("package", escape(method.className()), perMessage(entry, counts));
            }
        });
    }

    private void allScenarios() {
        if (Stream.of(sharedMetrics, sharedLimits, sharedConditions).allMatch(List::isEmpty)) {
            return;
        }
        text.append('\n').append(SHARED).append('\n');
        optionalLine("metrics", sharedMetrics);
        optionalLine("limits", sharedLimits);
        // the unit marks the end of the file, so that a reader notices any cut
        sharedConditions.stream()
                .sorted(Comparator.comparing(condition -> condition.startsWith(Fingerprint.UNIT + " ")))
                .forEach(condition -> line("condition", condition));
    }

    /** The three fields of a method, here and in call tree files. */
    static String names(MethodKey method) {
        return escape(method.className()) + " " + escape(method.name()) + " " + escape(method.descriptor());
    }

    private static String perMessage(Recorded entry, Counts total) {
        return columns(entry).format(total, entry.figures().messages());
    }

    private static Columns columns(Recorded entry) {
        return Columns.STANDARD.measuring(entry.figures().metrics());
    }

    private static List<String> texts(List<DefaultLimit> limits) {
        return limits.stream().map(limit -> escape(limit.text())).toList();
    }

    private static List<String> places(Recorded entry) {
        return entry.fingerprint().entries().entrySet().stream()
                .filter(place -> place.getKey().startsWith(Fingerprint.PLACE))
                .map(place ->
                        escape(place.getKey().substring(Fingerprint.PLACE.length())) + " " + escape(place.getValue()))
                .toList();
    }

    /** @param shareable leaves out those that renewing one scenario may change, which would move them in the file */
    private static List<String> conditions(Recorded entry, boolean shareable) {
        return StoredMetadata.write(entry.metadata()).entrySet().stream()
                .filter(condition -> !condition.getKey().startsWith(Fingerprint.PLACE))
                .filter(condition -> !shareable || isShareable(condition.getKey()))
                .map(condition -> escape(condition.getKey()) + " " + escapeLast(condition.getValue()))
                .toList();
    }

    /** Whether a condition may be shared by all scenarios. The list of libraries is too long to repeat. */
    private static boolean isShareable(String condition) {
        return !Fingerprint.isIncidental(condition) || condition.equals(Libraries.VERSIONS);
    }

    private static List<String> shared(Collection<Recorded> entries, Function<Recorded, List<String>> items) {
        return entries.stream()
                .map(items)
                .reduce((some, others) -> some.equals(others)
                        ? some
                        : some.stream().filter(others::contains).toList())
                .orElse(List.of());
    }

    /** The limits of most entries. The others override them, which they can only do if they limit the same metric. */
    private static List<String> commonLimits(Collection<Recorded> entries) {
        List<DefaultLimit> all = entries.stream()
                .flatMap(entry -> entry.defaultLimits().stream())
                .toList();
        Map<MetricId, Long> byMetric =
                all.stream().collect(Collectors.groupingBy(DefaultLimit::metric, Collectors.counting()));
        Map<DefaultLimit, Long> byLimit =
                all.stream().collect(Collectors.groupingBy(limit -> limit, Collectors.counting()));
        return byLimit.keySet().stream()
                .filter(limit ->
                        byMetric.get(limit.metric()) == entries.size() && 2 * byLimit.get(limit) > entries.size())
                .sorted(DefaultLimit.ORDER)
                .map(limit -> escape(limit.text()))
                .toList();
    }

    private static List<String> without(List<String> items, List<String> shared) {
        return items.equals(shared)
                ? List.of()
                : items.stream().filter(item -> !shared.contains(item)).toList();
    }

    private void optionalLine(String kind, List<String> fields) {
        if (!fields.isEmpty()) {
            line(kind, String.join(" ", fields));
        }
    }

    private void line(String kind, String... fields) {
        text.append("  ").append(kind);
        Stream.of(fields).forEach(field -> text.append(' ').append(field));
        text.append('\n');
    }
}
