package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.GapWords;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.PatchCoverage;
import dev.postage.report.result.PatchCoverage.Row;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.Result;
import dev.postage.report.result.ShardResult;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of what each changed method costs, with the notices and the advice on them. */
public final class ChangedMethodSections {
    private static final int MAX_NAMED = 3;
    private static final Set<MetricType> COLUMNS =
            Set.of(MetricType.INSTRUCTIONS, MetricType.OBJECTS, MetricType.SQL_STATEMENTS, MetricType.SQL_ROWS);
    private static final Text NOTICE = Text.of("notice").in(Tone.WARNING);

    private final Result report;
    private final List<Row> rows;
    private final List<ChangedMethod> measured;

    /** What the rest of the report says about a method, by its name in a {@code Postage-Accept} line. */
    private final Map<String, Text> marks = new HashMap<>();

    /** The metric that fails a method, by the same name, if the table has no column for it. */
    private final Map<String, MetricId> unseen = new HashMap<>();

    /** The causes of reads that grow with the data, by the same name. */
    private final Set<String> reading = new HashSet<>();

    public ChangedMethodSections(Result report, PatchCoverage coverage) {
        this.report = report;
        report.suites().stream()
                .flatMap(suite -> suite.notices().stream())
                .map(TestSuite.Cause::code)
                .forEach(code -> marks.put(code.family(), NOTICE));
        for (Acceptance each : report.acceptances()) {
            String name = AcceptLine.ownerOf(each.cause());
            marks.put(
                    name,
                    each.accepted()
                            ? Text.of("accepted").in(Tone.WARNING)
                            : Text.of("FAIL").in(Tone.BAD));
            if (!COLUMNS.contains(each.worst().metric().type())) {
                unseen.put(name, each.worst().metric());
            }
        }
        report.findings(QueryFinding.class).stream()
                .filter(QueryFinding::readsMore)
                .forEach(query -> {
                    reading.add(query.cause());
                    marks.putIfAbsent(query.cause(), NOTICE);
                });
        report.findings(ChangedMethod.class).stream()
                .filter(method -> method.costs().stream().anyMatch(ChangedMethod.Compared::hasGrown))
                .forEach(method -> unseen.remove(method.cause()));
        // another shard's tests may well check a method that has no cost here
        boolean inShard = ShardResult.in(report).isPresent();
        rows = coverage.rows().stream()
                .filter(row -> row.cost().isPresent()
                        || (!inShard && (row.gap().isPresent() || row.method().isPresent())))
                .sorted(Comparator.comparing((Row row) -> mark(row).tone() != Tone.BAD)
                        .thenComparing(row -> mark(row).equals(Text.EMPTY)))
                .toList();
        measured = rows.stream()
                .filter(row -> row.cost().isPresent())
                .flatMap(row -> row.method().stream())
                .toList();
    }

    /** The table opens the report, unless something else fails it. */
    public List<Section> sections() {
        Content brief = new Content().table(table(1));
        brief.items(
                "finding",
                Stream.concat(measured.stream().flatMap(this::doubling), advice())
                        .toList());
        Content rest = measured.stream().anyMatch(method -> method.costs().size() > 1)
                ? new Content().add(table(Integer.MAX_VALUE))
                : new Content();
        boolean opens = report.exitCode() == 0 || measured.stream().anyMatch(ChangedMethod::fails);
        return List.of(
                brief.toUntitledSection("What the changed methods cost", opens ? Prominence.OPENING : Prominence.LEAD),
                rest.toSection("The changed methods in each scenario", Tone.STRONG, Prominence.DETAIL));
    }

    private Table table(int costsOfEach) {
        Map<String, Long> overloads = report.findings(ChangedMethod.class).stream()
                .collect(Collectors.groupingBy(ChangedMethod::cause, Collectors.counting()));
        boolean inTests = measured.stream()
                .flatMap(method -> method.costs().stream().limit(costsOfEach))
                .allMatch(cost -> cost.in().equals(MethodWorkload.TESTS));
        Table table = Table.light().listing(Noun.Special.CHANGED_METHOD);
        table.header()
                .text(table.noun().word(), "in")
                .numbers("calls", "instructions/call", "objects/call", "SQL/call", "rows/call", "method's total")
                .text("");
        for (Row row : rows) {
            Cell name = Cell.code(name(row, overloads)).withNote(Text.of(reason(row)));
            if (row.cost().isEmpty()) {
                table.row().add(name).add(Cell.EMPTY.spanning(table.columns() - 1));
                continue;
            }
            ChangedMethod method = row.method().orElseThrow();
            for (ChangedMethod.Compared cost :
                    method.costs().stream().limit(costsOfEach).toList()) {
                table.row()
                        .add(name)
                        .text(inTests ? "" : cost.in())
                        .numbers(
                                ChangedMethodWords.bothSides(cost, side -> Numbers.whole(side.calls())),
                                perCall(cost, ChangedMethod.Totals::instructions),
                                perCall(cost, ChangedMethod.Totals::objects),
                                statements(cost),
                                cost.readsMoreRows() ? perCall(cost, ChangedMethod.Totals::sqlRows) : "")
                        .add(total(method, cost))
                        .add(Cell.text(cost.moved() ? Text.of("moved") : mark(method, cost)));
            }
        }
        return table.withoutEmptyColumns();
    }

    private static String name(Row row, Map<String, Long> overloads) {
        if (row.method().isEmpty()) {
            return CauseFormatter.shortName(row.code()).plain();
        }
        ChangedMethodWords words = new ChangedMethodWords(row.method().get());
        return overloads.get(words.method().cause()) > 1 ? words.withParameters() : words.name();
    }

    /** Empty if the row needs no explanation, or if another shard may check it. */
    private String reason(Row row) {
        if (ShardResult.in(report).isPresent()) {
            return "";
        }
        if (row.gap().isEmpty()) {
            return row.cost().isEmpty() ? "checked by the cost of its tests" : "";
        }
        String lambda = row.lambda()
                .map(code ->
                        "lambda" + code.line().map(line -> " in line " + line).orElse("") + ": ")
                .orElse("");
        return lambda + GapWords.of(row.gap().get()).remark();
    }

    /**
     * An embedded database or a persistence context gets cheaper when it is asked the wrong way, which is not a gain.
     */
    private Cell total(ChangedMethod method, ChangedMethod.Compared cost) {
        boolean queried = cost.before().filter(old -> old.sqlStatements() > 0).isPresent();
        if (cost.percent() < 0
                && (cost.readsMoreRows() || reading.contains(method.cause()) || (queried && !reading.isEmpty()))) {
            return Cell.number("reads more");
        }
        // a report that fails has not counted its gains again
        if (report.exitCode() == 0
                && cost.percent() <= -MethodWorkload.GAIN_PERCENT
                && !cost.gain()
                && cost.in().equals(MethodWorkload.TESTS)) {
            return Cell.number(
                    cost.after().calls() == cost.before().orElseThrow().calls() ? "unconfirmed" : "other calls");
        }
        return Cell.number(new ChangedMethodWords(method).change(cost)).in(cost.gain() ? Tone.IMPROVED : Tone.PLAIN);
    }

    private static String perCall(ChangedMethod.Compared cost, ToLongFunction<ChangedMethod.Totals> metric) {
        return ChangedMethodWords.bothSides(
                cost, side -> ChangedMethodWords.perCall(metric.applyAsLong(side), side.calls()));
    }

    /** Empty if no side that is shown runs any. */
    private static String statements(ChangedMethod.Compared cost) {
        boolean any = ChangedMethodWords.sides(cost).anyMatch(side -> side.sqlStatements() != 0);
        return any ? perCall(cost, ChangedMethod.Totals::sqlStatements) : "";
    }

    private Text mark(Row row) {
        return row.cost().map(cost -> mark(row.method().orElseThrow(), cost)).orElse(Text.EMPTY);
    }

    /**
     * The note in a method's row. A note belongs to a name, which overloads share, so its row must show the growth, or
     * else the note says what grew.
     */
    private Text mark(ChangedMethod method, ChangedMethod.Compared cost) {
        if (method.takesNewLock() && !unseen.containsKey(method.cause())) {
            return marks.getOrDefault(method.cause(), NOTICE);
        }
        if (!cost.hasGrown() && !method.repeatsMock() && !reading.contains(method.cause())) {
            return Optional.ofNullable(unseen.get(method.cause()))
                    .map(metric -> marks.get(method.cause()).then(" (" + MetricWords.name(metric) + ")"))
                    .orElse(Text.EMPTY);
        }
        return marks.getOrDefault(
                method.cause(), method.doubled().isPresent() || method.repeatsMock() ? NOTICE : Text.EMPTY);
    }

    /** A method that is the cause of a failure or another notice gets no second sentence, except for a lock. */
    private Stream<Text> doubling(ChangedMethod method) {
        ChangedMethodWords words = new ChangedMethodWords(method);
        boolean explained = !method.fails() && !method.takesNewLock() && marks.containsKey(method.cause());
        return explained ? Stream.empty() : words.doubling().map(Text.code(words.name())::then).stream();
    }

    /** Each piece of advice once, after the lines that it applies to. */
    private Stream<Text> advice() {
        List<QueryFinding> queries = report.findings(QueryFinding.class);
        Map<String, List<String>> places = new LinkedHashMap<>();
        for (ChangedMethod method : measured) {
            ChangedCode code = method.code();
            for (ChangedMethod.Remedy advice : method.advice()) {
                if (queries.stream()
                        .noneMatch(query -> ItemWaste.replaces(
                                query.waste(),
                                advice.rule(),
                                code.className(),
                                code.method().orElse("")))) {
                    places.computeIfAbsent(advice.problem() + " " + advice.remedy(), _ -> new ArrayList<>())
                            .add(code.file().orElse("") + ":" + advice.line());
                }
            }
        }
        return places.entrySet().stream()
                .map(each -> Text.code(PlainText.abridged(each.getValue(), ", ", MAX_NAMED, "line"))
                        .then(": " + each.getKey()));
    }
}
