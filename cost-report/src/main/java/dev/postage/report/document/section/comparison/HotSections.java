package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Metric;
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
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.ShardResult;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.hot.HotRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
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

    /** How a cost that does not fail has ended. */
    private enum Standing {
        NOT_COMPARED("not compared"),
        NOTICE("notice"),
        VARIES("may vary"),
        ACCEPTED("accepted"),
        PASS("pass");

        private final String inSummary;

        Standing(String inSummary) {
            this.inSummary = inSummary;
        }

        static Standing of(HotMethod.Cost cost) {
            if (cost.before().isEmpty()) {
                return NOT_COMPARED;
            }
            if (cost.notice().isPresent()) {
                return NOTICE;
            }
            if (cost.rule().isEmpty()) {
                return PASS;
            }
            return cost.varies() ? VARIES : ACCEPTED;
        }
    }

    /** The failures, and then a row for each other hot method that the change has reached. */
    public static List<Section> of(Result report) {
        List<HotMethod> all = report.findings(HotMethod.class);
        boolean inShard = ShardResult.in(report).isPresent();
        List<HotMethod> failing = all.stream().filter(HotMethod::fails).toList();
        Content failures = new Content().series(NOUN, failing, method -> failure(method, nameAmong(all, method)));
        Table table = table();
        List<String> gaps = new ArrayList<>();
        for (HotMethod method : all) {
            if (method.isReached() && !method.fails() && !method.costs().isEmpty()) {
                HotMethod.Cost worst = method.costs().getFirst();
                addRow(table, method, worst, mark(method, worst), all);
            }
            if (method.isUnchecked()) {
                gaps.add(gap(method, nameAmong(all, method)));
            }
        }
        Content others = new Content().table(table.withoutEmptyColumns());
        others.items(Tone.PLAIN, notices(all, inShard)).items(Tone.WARNING, excuses(all));
        // another shard's tests may well check them
        if (!inShard) {
            others.items(Tone.WARNING, gaps).items(Tone.WARNING, missedChanges(all));
        }
        boolean opens = report.outcome() != ExitCode.LIMIT_BREACHED;
        return List.of(
                failures.toSection("A message costs more", Tone.BAD, Prominence.OPENING),
                others.toUntitledSection("What the hot methods cost", opens ? Prominence.OPENING : Prominence.LEAD));
    }

    /** What each costs in a project's tests. */
    public static Section measured(List<HotMethod> methods, String title) {
        Table table = table();
        List<String> uncalled = new ArrayList<>();
        for (HotMethod method : methods) {
            method.costs().forEach(cost -> addRow(table, method, cost, Text.EMPTY, methods));
            if (method.costs().isEmpty()) {
                uncalled.add("No test calls the hot method " + method.name()
                        + ". Calls in shared set-up, such as @BeforeAll, are not counted.");
            }
        }
        return new Content()
                .table(table.withoutEmptyColumns())
                .items(Tone.WARNING, uncalled)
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
        return switch (Standing.of(cost)) {
            case NOT_COMPARED -> Text.of("not compared").in(method.isUnchecked() ? Tone.WARNING : Tone.PLAIN);
            case NOTICE -> Text.of("notice");
            case VARIES -> Text.of("varies").in(Tone.WARNING);
            case ACCEPTED -> Text.of("accepted").in(Tone.WARNING);
            case PASS -> Text.EMPTY;
        };
    }

    private static List<String> notices(List<HotMethod> all, boolean inShard) {
        List<String> notices = new ArrayList<>();
        for (HotMethod method : all) {
            if (!method.costs().isEmpty() && method.costs().getFirst().notice().isPresent()) {
                HotMethod.Cost worst = method.costs().getFirst();
                boolean undecided = inShard && worst.rule().orElseThrow().equals(HotRules.FASTER_OVERALL.name());
                notices.add(nameAmong(all, method) + " has grown in " + ShortNames.withoutPackage(worst.in())
                        + (undecided ? ". The merge fails that, unless " : ". That passes without --strict, because ")
                        + worst.notice().orElseThrow() + ".");
            }
        }
        return notices;
    }

    private static List<String> excuses(List<HotMethod> methods) {
        List<String> names = methods.stream()
                .filter(method -> method.costs().stream().anyMatch(HotMethod.Cost::varies))
                .map(HotMethod::name)
                .distinct()
                .toList();
        return PlainText.noteOn(
                names, NOUN, "Over the limit, but chance or another mix of calls can explain that: %s.");
    }

    private static String gap(HotMethod method, String name) {
        List<String> missed = method.reach().affected().stream()
                .filter(each -> !method.reach().checked().contains(each))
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
        String hot = listed(methods.stream().map(it -> it.method().qualifiedName()));
        String changes = listed(methods.stream().flatMap(it -> it.missedChanges().stream()));
        String note = "Not fully checked: " + hot + " may reach the change in " + changes
                + ", but no call in a compared test did.";
        return methods.isEmpty() ? List.of() : List.of(note);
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
        causes(method).forEach(cost -> details.paragraph(cause(cost)));
        return new Content().paragraph(headline(method, name)).indented(details);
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
        HotMethod.Cost worst = method.costs().getFirst();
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

    /** A failure and its first cause as plain text, on one line. */
    public static String summary(HotMethod method) {
        return String.join(" ", sentences(method, method.costs().getFirst()));
    }

    /** For the last line of a report, such as {@code 2 hot methods: 1 pass, 1 fail}. */
    public static Optional<String> counts(Result report) {
        boolean inShard = ShardResult.in(report).isPresent();
        List<HotMethod> all = report.findings(HotMethod.class);
        Map<String, Long> results = new TreeMap<>();
        all.forEach(method -> results.merge(result(method, inShard), 1L, Long::sum));
        StringJoiner counts = new StringJoiner(", ", PlainText.counted(all.size(), NOUN) + ": ", "");
        results.forEach((result, count) -> counts.add(Numbers.whole(count) + " " + result));
        return all.isEmpty() ? Optional.empty() : Optional.of(counts.toString());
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
        if (!method.isReached()) {
            return "not reached";
        }
        return method.costs().isEmpty()
                ? "not called"
                : Standing.of(method.costs().getFirst()).inSummary;
    }
}
