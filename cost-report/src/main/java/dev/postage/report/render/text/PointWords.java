package dev.postage.report.render.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.points.CountedPoints;
import dev.postage.report.points.PointCost;
import dev.postage.report.points.PointReport;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What is written for people about the costs of tests and other delivery points. */
public final class PointWords {
    /** The dearest first, by all that it has cost. */
    private static final Comparator<PointCost> DEAREST =
            Comparator.comparingLong(PointWords::instructions).reversed().thenComparing(PointCost::method);

    private PointWords() {}

    private static long instructions(PointCost point) {
        return point.first().highest().instructions()
                + (point.later().none() ? 0 : point.later().highest().instructions());
    }

    /** What the numbers are. */
    public static String title(CountedPoints counted) {
        return "What a run of each test and delivery point costs, in " + PlainText.counted(counted.jvms(), "JVM")
                + ", unit: " + counted.conditions().unit().label();
    }

    /** All of them, those that cost most first. */
    public static List<PointCost> dearestFirst(CountedPoints counted) {
        return counted.points().stream().sorted(DEAREST).toList();
    }

    /** The name that limits know, with parameters where several methods have it. */
    public static String name(PointCost point, CountedPoints counted) {
        // they stand side by side
        int place = Collections.binarySearch(counted.points(), point, Comparator.comparing(PointCost::method));
        boolean shared = isNamed(point.name(), place - 1, counted) || isNamed(point.name(), place + 1, counted);
        return shared ? MethodNames.of(point.method()) : point.name();
    }

    private static boolean isNamed(String name, int place, CountedPoints counted) {
        List<PointCost> points = counted.points();
        return place >= 0 && place < points.size() && points.get(place).name().equals(name);
    }

    /** A number for each run, whole where it is. */
    public static String amount(Amount amount) {
        return amount.difference() % amount.messages() == 0
                ? Numbers.whole(amount.difference() / amount.messages())
                : Numbers.perMessage(amount);
    }

    /** How much a number has grown, in per cent where there was something to grow from. */
    public static String change(Amount now, Amount before) {
        long messages = Math.multiplyExact(now.messages(), before.messages());
        Amount here = new Amount(Math.multiplyExact(now.difference(), before.messages()), messages);
        Amount there = new Amount(Math.multiplyExact(before.difference(), now.messages()), messages);
        Amount more = here.minus(there);
        if (more.difference() == 0) {
            return "same";
        }
        return there.difference() == 0 ? Numbers.signed(more) : Numbers.growth(more, there);
    }

    /** The highest value that a limit allows. */
    public static String allowed(Allowance allowance) {
        BigDecimal value = Numbers.value(allowance).stripTrailingZeros();
        return value.scale() <= 0 ? Numbers.whole(value.longValue()) : Numbers.decimal(value);
    }

    /** What has to be known of the numbers, a line each. */
    public static List<String> notes(PointReport report) {
        CountedPoints counted = report.counted();
        List<String> notes = new ArrayList<>();
        notes.add(
                "A first run holds what a JVM does only once, such as loading classes. What a test lets other threads do is"
                        + " not in its cost.");
        if (counted.conditions().unit() == Unit.OUTSIDE_INTRINSICS) {
            notes.add(Unit.OUTSIDE_INTRINSICS.label()
                    + ": methods in whose place the JIT may put machine code are not counted, nor what they call.");
        }
        counted.conditions()
                .otherAgents()
                .ifPresent(agents -> notes.add("Counted with what other agents add to classes: " + agents + "."));
        List<PointCost> thrown =
                counted.points().stream().filter(point -> point.thrown() > 0).toList();
        if (!thrown.isEmpty()) {
            notes.add("Ended by an exception, and perhaps before its end: "
                    + some(thrown.stream().map(PointCost::name).toList()) + ".");
        }
        if (counted.inSeveral() > 0) {
            notes.add(PlainText.counted(counted.inSeveral(), "delivery point")
                    + " ran in several JVMs, which are added up. Files of an earlier build count too: delete them before the"
                    + " next one.");
        }
        notes.addAll(missing(report));
        report.baseline().ifPresent(compared -> notes.addAll(compared(report, compared)));
        return notes;
    }

    private static List<String> missing(PointReport report) {
        List<String> notes = new ArrayList<>();
        if (!report.unfinished().isEmpty()) {
            notes.add("Not there: " + some(report.unfinished())
                    + ". A JVM that is killed, or still runs, has written no counts, and its tests are missing.");
        }
        List<Coverage.Uncounted> failed = report.counted().failed();
        if (!failed.isEmpty()) {
            notes.add("Lower bounds, because not all could be counted: "
                    + some(failed.stream()
                            .map(each -> each.className() + ", " + each.reason())
                            .toList())
                    + ".");
        }
        return notes;
    }

    private static List<String> compared(PointReport report, PointReport.Compared compared) {
        if (!compared.comparable()) {
            return List.of("Not compared with baseline " + compared.name() + ", recorded under other conditions: "
                    + compared.obstacles().stream()
                            .map(each -> each.name() + " was '" + each.before().orElse("") + "' and is '"
                                    + each.now().orElse("") + "'")
                            .collect(Collectors.joining(", "))
                    + ". Save it again.");
        }
        long unchecked = report.checks(Outcome.UNCHECKED).stream()
                .map(check -> check.point().method())
                .distinct()
                .count();
        return unchecked == 0
                ? List.of()
                : List.of(PlainText.counted(unchecked, "delivery point") + " not in baseline " + compared.name()
                        + ": nothing to grow from.");
    }

    private static String some(List<String> names) {
        int most = 3;
        String first = names.stream().limit(most).collect(Collectors.joining("; "));
        return names.size() <= most ? first : first + " and " + Numbers.whole(names.size() - most) + " more";
    }

    /** What became of all of them, in one line. */
    public static String summary(PointReport report) {
        long all = report.counted().points().size();
        String what = all == 1 ? "1 test or delivery point" : Numbers.whole(all) + " tests and delivery points";
        long broken = report.checks(Outcome.BROKEN).stream()
                .map(check -> check.point().method())
                .distinct()
                .count();
        String verdict = switch (report.exitCode()) {
            case LIMIT_BREACHED -> Numbers.whole(broken) + " over a limit";
            case NOT_COMPARABLE -> "not comparable";
            default -> report.checks().isEmpty() ? "no limits" : passed(report);
        };
        return what + ": " + verdict;
    }

    private static String passed(PointReport report) {
        Set<MethodKey> checked = report.checks(Outcome.HELD).stream()
                .map(check -> check.point().method())
                .collect(Collectors.toSet());
        long unchecked = report.checks(Outcome.UNCHECKED).stream()
                .map(check -> check.point().method())
                .distinct()
                .filter(method -> !checked.contains(method))
                .count();
        if (unchecked == 0) {
            return "within limits";
        }
        return (checked.isEmpty() ? "" : Numbers.whole(checked.size()) + " within limits, ") + Numbers.whole(unchecked)
                + " not checked";
    }
}
