package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.HotMethod;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.MethodNames;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.hot.HotRules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a call of each hot method costs, and which line has added to that. */
public final class HotSections {
    private static final String NOUN = "hot method";
    private static final int MAX_NAMED = 3;
    private static final int TEST_WIDTH = 30;

    private HotSections() {}

    /** The failures, and then a row for each other hot method that the change has reached. */
    public static List<Section> of(ReportDocument report) {
        List<HotMethod> all = HotMethod.in(report);
        Content failures = new Content()
                .series(
                        NOUN,
                        all.stream().filter(HotMethod::fails).toList(),
                        method -> failure(method, nameAmong(all, method)));
        Table table = table();
        all.stream()
                .filter(method -> method.isReached() && !method.fails())
                .forEach(method -> method.costs().stream()
                        .limit(1)
                        .forEach(cost -> addRow(table, method, cost, mark(method, cost), all)));
        Content others = table.rows().isEmpty() ? new Content() : new Content().add(table.withoutEmptyColumns());
        others.items(Tone.PLAIN, notices(all, ShardResult.in(report).isPresent()));
        others.items(Tone.WARNING, excuses(all));
        // another shard's tests may well check them
        if (ShardResult.in(report).isEmpty()) {
            others.items(
                    Tone.WARNING,
                    all.stream()
                            .filter(HotMethod::isUnchecked)
                            .map(method -> gap(method, nameAmong(all, method)))
                            .toList());
            others.items(Tone.WARNING, missedChanges(all));
        }
        boolean opens = report.outcome() != ExitCode.LIMIT_BREACHED;
        return List.of(
                failures.toSection("A message costs more", Tone.BAD, Prominence.OPENING),
                others.toUntitledSection("What the hot methods cost", opens ? Prominence.OPENING : Prominence.LEAD));
    }

    /** What each costs in a project's tests. */
    public static Section measured(List<HotMethod> methods, String title) {
        Table table = table();
        methods.forEach(method -> method.costs().forEach(cost -> addRow(table, method, cost, Text.EMPTY, methods)));
        Content content = table.rows().isEmpty() ? new Content() : new Content().add(table.withoutEmptyColumns());
        return content.items(
                        Tone.WARNING,
                        methods.stream()
                                .filter(method -> method.costs().isEmpty())
                                .map(method -> "No test calls the hot method " + method.name()
                                        + ". Calls in shared set-up, such as @BeforeAll, are not counted.")
                                .toList())
                .toUntitledSection(title, Prominence.LEAD);
    }

    private static Table table() {
        Table table = Table.light().listing(NOUN);
        table.header()
                .text(NOUN)
                .numbers("calls", "instructions/call", "objects/call", "bytes/call")
                .text("", "in");
        return table;
    }

    private static void addRow(Table table, HotMethod method, HotMethod.Cost cost, Text mark, List<HotMethod> all) {
        String test = ShortNames.withoutPackage(cost.in());

        table.row()
                .add(Cell.code(nameAmong(all, method)))
                .numbers(
                        bothSides(cost, side -> Numbers.whole(side.calls())),
                        bothSides(cost, side -> ChangedMethodWords.perCall(side.instructions(), side.calls())),
                        bothSides(cost, side -> ChangedMethodWords.perCall(side.objects(), side.calls())),
                        bothSides(cost, side -> ChangedMethodWords.perCall(side.bytes(), side.calls())))
                .add(Cell.text(mark))
                .text(test.length() > TEST_WIDTH ? test.replaceFirst("^[\\w$]+\\.", "") : test);
    }

    private static String nameAmong(List<HotMethod> all, HotMethod method) {
        boolean overloaded =
                all.stream().filter(other -> other.name().equals(method.name())).count() > 1;
        return overloaded ? ShortNames.withoutPackage(MethodNames.of(method.method())) : method.name();
    }

    private static String bothSides(HotMethod.Cost cost, Function<HotMethod.Totals, String> number) {
        return Stream.concat(cost.before().stream(), Stream.of(cost.after()))
                .map(number)
                .distinct()
                .collect(Collectors.joining(" -> "));
    }

    private static Text mark(HotMethod method, HotMethod.Cost cost) {
        if (cost.before().isEmpty()) {
            return Text.of("not compared").in(method.isUnchecked() ? Tone.WARNING : Tone.PLAIN);
        }
        if (cost.notice().isPresent()) {
            return Text.of("notice");
        }
        return cost.rule().isEmpty()
                ? Text.EMPTY
                : Text.of(cost.varies() ? "varies" : "accepted").in(Tone.WARNING);
    }

    private static List<String> notices(List<HotMethod> all, boolean inShard) {
        return all.stream()
                .flatMap(method -> method.costs().stream()
                        .limit(1)
                        .flatMap(cost -> cost.notice().stream()
                                .map(reason -> nameAmong(all, method) + " has grown in "
                                        + ShortNames.withoutPackage(cost.in())
                                        + (inShard && cost.rule().orElseThrow().equals(HotRules.FASTER_OVERALL.name())
                                                ? ". The merge fails that, unless "
                                                : ". That passes without --strict, because ")
                                        + reason + ".")))
                .toList();
    }

    private static List<String> excuses(List<HotMethod> methods) {
        List<String> names = methods.stream()
                .filter(method -> method.costs().stream().anyMatch(HotMethod.Cost::varies))
                .map(HotMethod::name)
                .distinct()
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of("Over the limit, but chance or another mix of calls can explain that: "
                        + PlainText.abridged(names, "; ", MAX_NAMED, NOUN) + ".");
    }

    private static String gap(HotMethod method, String name) {
        List<String> missed = method.affected().stream()
                .filter(each -> !method.checked().contains(each))
                .toList();
        List<String> ranAtBase =
                missed.stream().filter(each -> !each.contains("(")).toList();
        String start = "The hot method " + name + " was NOT CHECKED: ";
        if (method.costs().stream().allMatch(cost -> cost.before().isEmpty())) {
            return start + "it may call changed code, but no test calls it at both commits with the same data."
                    + " Merge such a test first.";
        }
        return ranAtBase.isEmpty()
                ? start + "none of its calls in a compared test reached the change in " + listed(missed.stream())
                        + ". First merge a test in which it gets there."
                : start + "no compared test runs " + listed(ranAtBase.stream())
                        + " on its path, as one did at the base. Keep that test until this change is merged.";
    }

    /** One sentence for all, because the class files also show calls that never happen. */
    private static List<String> missedChanges(List<HotMethod> all) {
        List<HotMethod> methods = all.stream()
                .filter(it ->
                        !it.fails() && !it.isUnchecked() && !it.missedChanges().isEmpty())
                .toList();
        return methods.isEmpty()
                ? List.of()
                : List.of("Not fully checked: "
                        + listed(methods.stream().map(it -> it.method().qualifiedName()))
                        + " may reach the change in "
                        + listed(methods.stream().flatMap(it -> it.missedChanges().stream()))
                        + ", but no call in a compared test did.");
    }

    /** @param methods as {@code package.Class#method}, with or without a descriptor */
    private static String listed(Stream<String> methods) {
        List<String> names = methods.map(each -> each.replaceFirst("\\(.*", "").replace('#', '.'))
                .map(ShortNames::withoutPackage)
                .distinct()
                .toList();
        return PlainText.abridged(names, "; ", MAX_NAMED, "method");
    }

    private static Content failure(HotMethod method, String name) {
        Content details = new Content();
        causes(method).forEach(cost -> details.add(new Block.Paragraph(cause(cost))));
        return new Content().add(new Block.Paragraph(headline(method, name))).indented(details);
    }

    /** The worst cost of each cause. */
    public static List<HotMethod.Cost> causes(HotMethod method) {
        Set<String> seen = new HashSet<>();
        return method.costs().stream()
                .filter(cost ->
                        cost.fails() && seen.add(cost.cause().orElseThrow().name()))
                .limit(MAX_NAMED)
                .toList();
    }

    private static Text headline(HotMethod method, String name) {
        HotMethod.Cost worst = method.costs().get(0);
        long others = method.costs().stream().filter(HotMethod.Cost::fails).count() - 1;
        String changes = Stream.concat(worst.exceeded().stream(), Stream.of(Metric.INSTRUCTIONS))
                .distinct()
                .map(metric -> MetricWords.change(
                        metric,
                        worst.before().orElseThrow().perCall(metric),
                        worst.after().perCall(metric)))
                .collect(Collectors.joining(", "));
        return Text.code(name)
                .then(" costs more for each call in " + ShortNames.withoutPackage(worst.in())
                        + (others > 0 ? " and " + PlainText.counted(others, "other") : "") + ": " + changes + ".");
    }

    private static Text cause(HotMethod.Cost cost) {
        HotMethod.Cause cause = cost.cause().orElseThrow();
        return Text.of(cause.measured() ? "Added by " : "The likeliest cause is ")
                .then(CauseFormatter.shortName(cause.code()))
                .then(cause.action().isEmpty() ? "." : ", which " + cause.action() + ".");
    }

    /** A failure and one of its {@link #causes} as plain text, which must be escaped before it is printed. */
    public static List<String> sentences(HotMethod method, HotMethod.Cost cost) {
        return List.of(headline(method, method.name()).plain(), cause(cost).plain());
    }

    /** The same for its first cause, on one line. */
    public static String summary(HotMethod method) {
        return String.join(" ", sentences(method, method.costs().get(0)));
    }

    /** For the last line of a report, such as {@code 2 hot methods: 1 pass, 1 fail}. */
    public static Optional<String> counts(ReportDocument report) {
        boolean inShard = ShardResult.in(report).isPresent();
        Map<String, Long> results = HotMethod.in(report).stream()
                .collect(Collectors.groupingBy(method -> result(method, inShard), TreeMap::new, Collectors.counting()));
        if (results.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(PlainText.counted(HotMethod.in(report).size(), NOUN) + ": "
                + results.entrySet().stream()
                        .map(each -> Numbers.whole(each.getValue()) + " " + each.getKey())
                        .collect(Collectors.joining(", ")));
    }

    private static String result(HotMethod method, boolean inShard) {
        if (method.fails()) {
            return "fail";
        }
        if (method.isUnchecked()) {
            return inShard ? "left to the merge" : "not checked";
        }
        if (!method.missedChanges().isEmpty()) {
            return inShard ? "left to the merge" : "not fully checked";
        }
        String mark = method.costs().stream()
                .findFirst()
                .map(cost -> mark(method, cost).plain())
                .orElse("not called");
        return !method.isReached() ? "not reached" : mark.isEmpty() ? "pass" : mark.replace("varies", "may vary");
    }
}
