package dev.postage.report.cost.suite;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.classes.LogArguments;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.MeteredCode.Entry;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds up what the lines of the main code cost in all rows of a suite that was counted with the agent option
 * {@code methods=lines}. A line pays for the JDK and library code that it calls. Only calls have lines, so a method's
 * own instructions are one entry. One-time work is counted separately.
 */
public final class TestedLines {

    /** A line leads in a test if it has a fifth of the instructions, and at least {@link #MIN_LEADING_COST}. */
    private static final int LEADING_SHARE = 5;

    private static final int MIN_LEADING_COST = 200;
    private static final int MIN_LEADS = 3;

    private final MeteredCode metered;
    private final OneTimeWork oneTime;
    private final LogArgumentCosts logArguments;
    private final Map<MethodKey, MethodCode> main = new HashMap<>();
    private final Set<String> mainClasses = new HashSet<>();
    private final Map<Entry, Sum> lineOfCall = new HashMap<>();
    private final Map<Place, Sum> lines = new HashMap<>();
    private final Map<MethodKey, Sum> ownInstructions = new HashMap<>();
    private final Map<LineCost, Counts> leftOut = new HashMap<>();

    /** @param wholeMethod whether it stands for the own instructions of a method with several lines */
    private record Place(String className, String method, String file, int line, boolean wholeMethod) {
        LineCost costing(String description, Counts cost) {
            return LineCost.at(className, LineCollector.steadyName(method), file, line)
                    .with(description, cost);
        }
    }

    private static final class Sum {
        final List<Entry> calls = new ArrayList<>();
        Optional<MethodKey> method = Optional.empty();
        long instructions;
        long objects;
        int leads;
        /** The instructions of each row in which it costs something. */
        final List<Long> rows = new ArrayList<>();

        long inRow;
        long inTopRow;
        String topRow = "";
    }

    /**
     * One line.
     *
     * @param cost in all rows, described by its most expensive call
     * @param calls how often it made that call, without first uses, or how often its method was called; 0 if that is
     *     unknown
     * @param wholeMethod whether the cost is that of a method's own instructions, in all of its lines
     * @param topRow the name of the test or endpoint in which it costs most
     * @param inTopRow its instructions there
     * @param leadsIn in how many tests it is a main cost; empty if those are few
     */
    public record Line(
            LineCost cost, long calls, boolean wholeMethod, String topRow, long inTopRow, Optional<Integer> leadsIn) {}

    public TestedLines(SuiteCost suite) {
        metered = new MeteredCode(suite);
        oneTime = new OneTimeWork(suite, metered);
        logArguments = new LogArgumentCosts(suite, metered);
        suite.code().methods().stream()
                .filter(method -> !method.ofTests() && !method.key().name().equals(MethodCode.LIBRARY))
                .forEach(method -> main.put(method.key(), method));
        main.keySet().forEach(method -> mainClasses.add(method.className()));
        // a request inside a test has no costs of methods, because its work is in the test's
        for (TestCost row : suite.tests()) {
            if (!row.inclusive().isEmpty()) {
                add(row.method(), row.inclusive(), row.details().orElseThrow().uses());
            }
        }
        addBackground(suite.beyondRows().background());
    }

    /** Whether the counts have the costs of calls, which shows that they were made by line. */
    public static boolean areIn(SuiteCost suite) {
        return Stream.concat(
                        suite.tests().stream().flatMap(row -> row.inclusive().stream()),
                        suite.beyondRows().background().stream())
                .anyMatch(raw -> SourceSite.in(raw.method().descriptor()).isPresent());
    }

    private void addBackground(List<InclusiveCost> costs) {
        List<TestDetails.Use> own = new ArrayList<>();
        for (InclusiveCost raw : costs) {
            if (raw.events().containsKey(InclusiveCost.OWN)) {
                MethodName name = raw.method();
                MethodKey method = new MethodKey(name.className(), name.name(), name.descriptor());
                own.add(new TestDetails.Use(method, new Counts(raw.events().get(InclusiveCost.OWN), 0, 0), false));
            }
        }
        add(MeteredCode.BACKGROUND, costs, own);
    }

    private void add(MethodKey row, List<InclusiveCost> costs, List<TestDetails.Use> uses) {
        Set<Sum> touched = new HashSet<>();
        for (InclusiveCost raw : costs) {
            Entry entry = metered.entryOf(raw);
            boolean once = oneTime.includes(row, entry);
            long inFirstUses =
                    raw.events().getOrDefault(InclusiveCost.IN_FIRST_USES, 0L) + (once ? raw.instructions() : 0);
            if (mainClasses.contains(raw.method().className()) && entry.site.isPresent() && inFirstUses > 0) {
                long calls = once ? raw.entries() : raw.events().getOrDefault(InclusiveCost.FIRST_USES, 0L);
                Place place = placeOf(entry, raw.method());
                String action = Actions.describeCall(entry.site.get());
                leaveOut(place, printing(place, entry).orElse(action), calls, inFirstUses);
            }
            if (mainClasses.contains(raw.method().className()) && !once) {
                entry.cost = entry.cost.plus(MethodCost.countsOf(raw));
                if (entry.site.isPresent()) {
                    charge(lineOf(entry, raw.method()), raw.instructions(), raw.blocks(), touched);
                }
            }
        }
        for (TestDetails.Use use : uses) {
            if (main.containsKey(use.code()) && !oneTime.includesOwnWork(row, use.code())) {
                Sum sum = ownInstructions.computeIfAbsent(use.code(), this::lineOf);
                charge(sum, use.cost().instructions(), use.cost().blocks(), touched);
            } else if (main.containsKey(use.code())) {
                leaveOut(placeOf(use.code()), "", 1, use.cost().instructions());
            }
        }
        // boxed once, for all lines
        Long total = touched.stream().mapToLong(sum -> sum.inRow).sum();
        for (Sum sum : touched) {
            if (sum.inRow > 0) {
                sum.rows.add(total);
            }
            sum.leads += sum.inRow >= Math.max(MIN_LEADING_COST, total / LEADING_SHARE) ? 1 : 0;
            if (sum.inRow > sum.inTopRow) {
                sum.inTopRow = sum.inRow;
                sum.topRow = TestCost.nameOf(row);
            }
            sum.inRow = 0;
        }
    }

    private void leaveOut(Place place, String description, long calls, long instructions) {
        Counts cost = new Counts(instructions, 0, 0).plus(MethodCost.event(MethodCost.ENTRIES, Math.max(1, calls)));
        leftOut.merge(place.costing(description, Counts.ZERO), cost, Counts::plus);
    }

    private static void charge(Sum sum, long instructions, long objects, Set<Sum> touched) {
        sum.instructions += instructions;
        sum.objects += objects;
        sum.inRow += instructions;
        touched.add(sum);
    }

    private Sum lineOf(Entry call, MethodName method) {
        return lineOfCall.computeIfAbsent(call, _ -> {
            Sum line = lines.computeIfAbsent(placeOf(call, method), _ -> new Sum());
            line.calls.add(call);
            return line;
        });
    }

    private Sum lineOf(MethodKey method) {
        Sum sum = lines.computeIfAbsent(placeOf(method), _ -> new Sum());
        sum.method = Optional.of(SourceNames.stable(method));
        return sum;
    }

    private Place placeOf(Entry call, MethodName method) {
        SourceSite site = call.site.orElseThrow();
        int number = site.line() == 0 && main.containsKey(call.method)
                ? numbersOf(main.get(call.method)).min().orElse(0)
                : site.line();
        return new Place(method.className(), method.name(), site.file(), number, false);
    }

    private Place placeOf(MethodKey method) {
        MethodCode code = main.get(method);
        String name = LineCollector.sourceName(method.name());
        int first = numbersOf(code).min().orElse(0);
        boolean several = numbersOf(code).count() > 1;
        return new Place(method.className(), name, code.sourceFile(), first, several);
    }

    /** Kotlin checks a function's arguments in instructions that have no line. */
    private static IntStream numbersOf(MethodCode code) {
        return code.lines().stream()
                .mapToInt(MethodCode.SourceLine::number)
                .filter(number -> number > 0)
                .distinct();
    }

    /** All lines, the most expensive first. */
    public List<Line> lines() {
        Map<MethodKey, MethodCost> methods = methods();
        return lines.entrySet().stream()
                .map(line -> line(line.getKey(), line.getValue(), methods))
                .sorted(Comparator.comparingLong(
                                (Line line) -> -line.cost.counts().instructions())
                        .thenComparing(line -> line.cost.position()))
                .toList();
    }

    /** What {@link #lines} leaves out, the most expensive first, with its {@link MethodCost#ENTRIES}. */
    public List<LineCost> oneTimeLines() {
        return leftOut.entrySet().stream()
                .map(line -> line.getKey().with(line.getKey().description(), line.getValue()))
                .sorted(Comparator.comparingLong(
                                (LineCost line) -> -line.counts().instructions())
                        .thenComparing(line -> line.position() + line.description()))
                .toList();
    }

    private Optional<String> printing(Place place, Entry call) {
        return LogArguments.describePrinting(
                call.site.orElseThrow(), () -> logArguments.codeOf(place.className, place.method));
    }

    private Line line(Place place, Sum sum, Map<MethodKey, MethodCost> methods) {
        long inCalls =
                sum.calls.stream().mapToLong(call -> call.cost.instructions()).sum();
        Optional<Entry> top = sum.calls.stream()
                .filter(call -> call.cost.instructions() >= sum.instructions - inCalls)
                .max(Comparator.comparingLong((Entry call) -> call.cost.instructions())
                        .thenComparing(call -> call.site.orElseThrow().callee()));
        String description = "";
        long calls = sum.method.map(methods::get).map(MethodCost::calls).orElse(0L);
        if (top.isPresent()) {
            Entry call = top.get();
            SourceSite site = call.site.orElseThrow();
            Optional<String> printing = printing(place, call);
            description = printing.orElse(Actions.describeCall(site))
                    + (call.swallows() ? ", which swallows exceptions" : "");
            // one printed text takes several appends
            boolean prints = printing.isPresent() || Actions.prints(site);
            Entry counted = prints ? Collections.min(sum.calls, Comparator.comparingLong(each -> each.runs)) : call;
            calls = counted.cost.extra(MethodCost.ENTRIES) - counted.cost.extra(InclusiveCost.FIRST_USES);
        }
        return new Line(
                place.costing(description, new Counts(sum.instructions, sum.objects, 0)),
                calls,
                place.wholeMethod,
                sum.topRow,
                sum.inTopRow,
                Optional.of(sum.leads).filter(tests -> tests >= MIN_LEADS));
    }

    /**
     * The instructions of the rows that run a line, if each were as large as their median. A line that costs nothing
     * itself goes by its method. {@link Long#MAX_VALUE} if no row is known.
     */
    public long inOrdinaryRows(LineCost line) {
        return lines.entrySet().stream()
                .filter(each -> each.getKey().className.equals(line.className())
                        && LineCollector.steadyName(each.getKey().method).equals(line.method())
                        && !each.getValue().rows.isEmpty())
                .max(Comparator.comparing((Map.Entry<Place, Sum> each) -> each.getKey().line == line.line())
                        .thenComparingInt(each -> each.getValue().rows.size()))
                .map(each -> each.getValue().rows.stream().sorted().toList())
                .map(rows -> rows.size() * rows.get((rows.size() - 1) / 2))
                .orElse(Long.MAX_VALUE);
    }

    /** What each method cost with its callees, and each of its calls without the project's code, by stable key. */
    public Map<MethodKey, MethodCost> methods() {
        Map<MethodKey, MethodCost> methods = new HashMap<>();
        metered.entries()
                .filter(entry -> !entry.cost.equals(Counts.ZERO))
                .forEach(entry -> methods.merge(entry.method, entry.asMethodCost(), MethodCost::plus));
        return methods;
    }

    /** The cost of a method, with {@linkplain LogArgumentCosts that of the arguments of its loggers}. */
    public MethodCost withLogArguments(EditedMethod method, MethodCost cost) {
        return logArguments.addTo(method, cost);
    }
}
