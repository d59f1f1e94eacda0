package dev.postage.report.baseline;

import static dev.postage.report.baseline.syntax.Escapes.escape;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.code.changes.Inventory;
import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.code.changes.SavedMethod;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.OutsideWork;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the lines that only the baseline of a suite has, in addition to those of {@link BaselineWriter}:
 *
 * <pre>
 * outside RUNS JVMS STARTUP-INSTRUCTIONS OBJECTS BYTES REMAINDER-INSTRUCTIONS OBJECTS BYTES
 * scenario NAME
 *   one-time INSTRUCTIONS OBJECTS BYTES [DIGEST-OF-ARGUMENTS [METRIC NUMBER]...]
 *   cheapest endpoint|listener|job|set-up INSTRUCTIONS OBJECTS BYTES [METRIC NUMBER]...
 *   own-thread
 *   data DIGEST
 *   scaffolding INSTRUCTIONS OBJECTS BYTES [METRIC NUMBER]...
 * unloaded CLASS METHOD[/OVERLOAD] DIGEST
 * code CLASS METHOD[/OVERLOAD] DIGEST[/EXACT-DIGEST] [LINES CALLS [INSTRUCTIONS OBJECTS BYTES
 *   [ENTRIES [METRIC NUMBER]...]]]
 * code JAR &lt;jar&gt; DIGEST [INSTRUCTIONS 0 0]
 * resource NAME [DIGEST]...
 * </pre>
 *
 * <p>The numbers are totals of all runs, except for those of the cheapest request. In version 4, {@code code CLASS} is a heading above its
 * methods, and {@code own-thread} applies to every test.
 *
 * <p>{@code scaffolding} is what an entry leaves out, and {@code own-thread} marks a test that was counted without the
 * work that it hands over. {@code data} is a digest of the test's data. {@code unloaded} is a method of the main code
 * that no test loaded.
 */
final class SuiteLines {
    private static final String OWN_THREAD = "own-thread";
    static final String ONE_TIME = "one-time";
    private static final String CHEAPEST = "cheapest";
    static final String OUTSIDE = "outside";
    static final String CODE = "code";
    static final String UNLOADED = "unloaded";
    static final String RESOURCE = "resource";
    private static final String DATA = "data";
    private static final String SCAFFOLDING = "scaffolding";

    private final Map<String, SavedSuite.Details> details = new HashMap<>();
    private final SortedMap<String, List<SavedMethod>> classes = new TreeMap<>();
    private final SortedMap<String, List<SavedMethod>> unloaded = new TreeMap<>();
    private final SortedMap<String, SortedSet<String>> resources = new TreeMap<>();
    private Optional<String> scenario = Optional.empty();
    private Optional<List<SavedMethod>> methods = Optional.empty();

    /** The lines of an entry. */
    static String format(SavedSuite.Details details) {
        String extra = formatExtra(details.oneTime());
        int arguments = details.input().arguments();
        String rest = arguments == 0 && extra.isEmpty() ? "" : " " + arguments + extra;
        List<String> lines = new ArrayList<>(List.of(ONE_TIME + " " + format(details.oneTime()) + rest));
        if (details.request().isPresent()) {
            SavedSuite.Request request = details.request().get();
            lines.add(CHEAPEST + " " + word(request.kind()) + " " + formatAll(request.cheapest()));
        } else if (details.ownThread()) {
            lines.add(OWN_THREAD);
        }
        details.input().data().ifPresent(digest -> lines.add(DATA + " " + digest));
        details.scaffolding().ifPresent(cost -> lines.add(SCAFFOLDING + " " + formatAll(cost)));
        return "  " + String.join("\n  ", lines) + "\n";
    }

    private static String formatAll(Counts counts) {
        return format(counts) + formatExtra(counts);
    }

    private static String formatExtra(Counts counts) {
        return counts.extra().entrySet().stream()
                .map(metric -> " " + escape(metric.getKey()) + " " + metric.getValue())
                .collect(Collectors.joining());
    }

    /** The line of a method. */
    static String format(String kind, String className, SavedMethod method) {
        String outline = method.tokens().lines().isEmpty()
                ? ""
                : " " + method.tokens().lines() + " " + escape(method.tokens().calls());
        return kind + " " + escape(className) + " " + escape(method.name() + method.overload()) + " " + method.digest()
                + (method.exact().isEmpty() ? "" : "/" + method.exact()) + outline
                + method.cost().map(SuiteLines::formatMethodCost).orElse("");
    }

    private static String formatMethodCost(Counts cost) {
        long entries = cost.extra(MethodCost.ENTRIES);
        return " " + format(cost)
                + (entries == 0 ? "" : " " + entries + formatExtra(cost.retaining(MethodCost.JUDGED_EVENTS)));
    }

    /** The line of a resource. */
    static String format(String resource, SortedSet<String> digests) {
        return (RESOURCE + " " + escape(resource) + " " + String.join(" ", digests)).strip();
    }

    private static String format(Counts counts) {
        return counts.instructions() + " " + counts.blocks() + " " + counts.bytes();
    }

    static String format(OutsideWork work) {
        return OUTSIDE + " " + work.runs() + " " + work.jvms() + " " + format(work.startup()) + " "
                + format(work.remainder()) + "\n";
    }

    static OutsideWork outside(Line line) {
        Fields fields = line.values();
        OutsideWork work =
                new OutsideWork(fields.number(0), fields.number(1), counts(fields), counts(fields), Counts.ZERO);
        fields.end();
        return work;
    }

    void readResource(Line line) {
        Fields fields = line.values();
        SortedSet<String> digests = resources.computeIfAbsent(fields.name(), _ -> new TreeSet<>());
        while (fields.hasNext()) {
            digests.add(fields.word());
        }
    }

    /** Reads the line of a method. */
    void readMethod(Line line) {
        Fields fields = line.fields();
        (fields.word().equals(CODE) ? classes : unloaded)
                .computeIfAbsent(fields.name(), _ -> new ArrayList<>())
                .add(method(fields));
    }

    /** Reads the next line of a file, and returns whether it is one of these. */
    boolean read(Line line, boolean ownThread) {
        Fields fields = line.fields();
        if (!Character.isWhitespace(line.text().charAt(0))) {
            return readHeading(fields);
        }
        if (methods.isPresent()) {
            methods.get().add(method(fields));
            return true;
        }
        return scenario.isPresent() && readDetail(scenario.get(), fields, ownThread);
    }

    /** The line {@code one-time} begins the details of an entry, and the others add to them. */
    private boolean readDetail(String entry, Fields fields, boolean ownThread) {
        String kind = fields.word();
        SavedSuite.Details known = details.get(entry);
        if (kind.equals(ONE_TIME)) {
            Counts standard = counts(fields);
            int arguments = fields.hasNext() ? (int) (fields.number(0) & TestDetails.ARGUMENT_MASK) : 0;
            Counts oneTime = withExtra(standard, fields);
            details.put(
                    entry, SavedSuite.Details.of(oneTime, arguments, Optional.empty(), ownThread, Optional.empty()));
            return true;
        }
        if (known == null) {
            return false;
        }
        switch (kind) {
            case CHEAPEST -> details.put(entry, known.withRequest(Optional.of(request(fields))));
            case OWN_THREAD -> details.put(entry, known.withRequest(Optional.empty()));
            case DATA -> details.put(entry, known.withData(Optional.of(fields.word())));
            case SCAFFOLDING -> details.put(entry, known.withScaffolding(withExtra(counts(fields), fields)));
            default -> {
                return false;
            }
        }
        return true;
    }

    private static SavedSuite.Request request(Fields fields) {
        String word = fields.word();
        RowKind kind = Stream.of(RowKind.values())
                .filter(each -> word(each).equals(word))
                .findFirst()
                .orElseThrow(() -> fields.line().unsupported(Line.quote(word) + " is not a kind of request"));
        return new SavedSuite.Request(kind, withExtra(counts(fields), fields));
    }

    private static Counts withExtra(Counts standard, Fields fields) {
        Counts all = standard;
        while (fields.hasNext()) {
            String label = fields.name();
            Counts more = MethodCost.JUDGED_EVENTS.contains(label)
                    ? MethodCost.event(label, fields.number(0))
                    : Columns.metric(label, fields.line()).counts(fields.number(0));
            all = all.combine(more, Math::max);
        }
        return all;
    }

    private static String word(RowKind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private boolean readHeading(Fields fields) {
        String kind = fields.word();
        scenario = kind.equals("scenario") ? Optional.of(fields.rest()) : Optional.empty();
        methods = kind.equals(CODE)
                ? Optional.of(classes.computeIfAbsent(fields.rest(), _ -> new ArrayList<>()))
                : Optional.empty();
        return methods.isPresent();
    }

    private static SavedMethod method(Fields fields) {
        String label = fields.name();
        String name = label.split("/", 2)[0];
        String[] digests = fields.word().split("/", 2);
        String digest = digests[0];
        if (digest.length() != 8) {
            throw fields.damaged(Line.quote(digest) + " is not a digest of eight characters");
        }
        String lines = fields.hasNext() && !name.equals(MethodCode.LIBRARY) ? fields.word() : "";
        String calls = lines.isEmpty() ? "" : fields.name();
        Optional<Counts> cost = fields.hasNext() ? Optional.of(methodCost(fields)) : Optional.empty();
        fields.end();
        return new SavedMethod(
                name,
                label.substring(name.length()),
                digest,
                digests.length > 1 ? digests[1] : "",
                new SavedMethod.Tokens(lines, calls),
                cost);
    }

    private static Counts methodCost(Fields fields) {
        Counts standard = counts(fields);
        long entries = fields.hasNext() ? fields.number(1) : 0;
        return withExtra(standard, fields).plus(MethodCost.event(MethodCost.ENTRIES, entries));
    }

    private static Counts counts(Fields fields) {
        return new Counts(fields.number(0), fields.number(0), fields.number(0));
    }

    Map<String, SavedSuite.Details> details() {
        return details;
    }

    SavedCode code(boolean complete, boolean resourcesListed) {
        return new SavedCode(classes, new Inventory(unloaded, complete, new MainResources(resources, resourcesListed)));
    }
}
