package dev.postage.report.cost.suite;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.code.CompiledClass;
import dev.postage.report.cost.code.EditedMethod;
import dev.postage.report.cost.code.LazyInitialisers;
import dev.postage.report.cost.code.LogArguments;
import dev.postage.report.cost.code.MethodCode;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodNode;

/**
 * Adds up what the lines of the main code cost in all rows of a suite that was counted with the agent option
 * {@code methods=lines}. A line pays for the JDK and library code that it calls. Only calls have lines, so a method's
 * own instructions are one entry. One-time work is left out.
 */
public final class TestedLines {

    private static final MethodKey BACKGROUND = new MethodKey("", MethodWorkload.BACKGROUND, "");

    /** A line leads in a test if it has one part in this many of the instructions, and {@link #MIN_LEADING_COST}. */
    private static final int LEADING_SHARE = 5;

    private static final int MIN_LEADING_COST = 200;
    private static final int MIN_LEADS = 3;

    /** By row, the one-time work: entries, and the names of methods whose own instructions are left out. */
    private final Map<MethodKey, Set<Object>> oneTime = new HashMap<>();

    private final Map<String, List<Entry>> byName;
    private final List<RepeatedCall> samples;
    private final Map<String, CompiledClass> classes = new HashMap<>();
    private final Map<MethodKey, MethodCode> main = new HashMap<>();
    private final Set<String> mainClasses = new HashSet<>();
    private final Map<MethodName, Entry> entries = new HashMap<>();
    private final Map<Place, Sum> lines = new HashMap<>();
    private final Map<MethodKey, Sum> ownInstructions = new HashMap<>();

    /** @param wholeMethod whether it stands for the own instructions of a method with several lines */
    private record Place(String className, String method, String file, int line, boolean wholeMethod) {}

    /** A method or one of its calls, with the sum of what the agent recorded for it. */
    private static final class Entry {
        final MethodKey method;
        final String name;
        final Optional<SourceSite> site;
        final Map<MethodKey, Long> rows = new LinkedHashMap<>();
        long runs;
        Sum line;
        Counts cost = Counts.ZERO;

        Entry(InclusiveCost raw) {
            method = MethodCost.keyOf(raw);
            name = method.qualifiedName();
            site = SourceSite.in(raw.method().descriptor());
        }

        void note(MethodKey row, InclusiveCost raw) {
            rows.merge(row, raw.instructions(), Long::sum);
            runs += raw.entries();
        }
    }

    private static final class Sum {
        final List<Entry> calls = new ArrayList<>();
        Optional<MethodKey> method = Optional.empty();
        long instructions;
        long objects;
        int leads;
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
        samples = suite.watched().stream()
                .filter(call -> call.kind() == RepeatedCall.Kind.SAMPLE)
                .toList();
        suite.code().files().loaded().forEach(type -> classes.put(type.name(), type));
        suite.code().methods().stream()
                .filter(method -> !method.ofTests() && !method.key().name().equals(MethodCode.LIBRARY))
                .forEach(method -> main.put(method.key(), method));
        main.keySet().forEach(method -> mainClasses.add(method.className()));
        suite.tests().forEach(row -> row.inclusive().forEach(raw -> entryOf(raw).note(row.method(), raw)));
        suite.background().forEach(raw -> entryOf(raw).note(BACKGROUND, raw));
        byName = entries.values().stream().collect(Collectors.groupingBy(entry -> entry.name));
        LazyInitialisers lazy = new LazyInitialisers(suite.code().files().loaded(), byName.keySet());
        lazy.blocks().forEach(block -> leaveOutIfOneTime(block, suite.jvms()));
        // a request inside a test has no costs of methods, because its work is in the test's
        suite.tests().stream()
                .filter(row -> !row.inclusive().isEmpty())
                .forEach(row -> add(
                        row.method(),
                        row.inclusive(),
                        row.details().orElseThrow().uses()));
        addBackground(suite.background());
    }

    /** Whether the counts have the costs of calls, which shows that they were made by line. */
    public static boolean areIn(SuiteCost suite) {
        return Stream.concat(
                        suite.tests().stream().flatMap(row -> row.inclusive().stream()), suite.background().stream())
                .anyMatch(raw -> SourceSite.in(raw.method().descriptor()).isPresent());
    }

    private Entry entryOf(InclusiveCost raw) {
        return entries.computeIfAbsent(raw.method(), any -> new Entry(raw));
    }

    /** It must have run at most once in each JVM. If it makes no calls, it ran where its method cost most. */
    private void leaveOutIfOneTime(LazyInitialisers.Block block, int jvms) {
        List<Entry> all = byName.getOrDefault(block.method(), List.of());
        List<Entry> calls = callsAt(block.sites(), all).toList();
        Stream<Long> runs = callsAt(block.outsideLoops(), all).map(call -> call.runs);
        // a callee may have other callers, so the rarest call shows how often and where the block ran
        Optional<Entry> rarest = calls.stream().min(Comparator.comparingInt(call -> call.rows.size()));
        boolean ranOnce = runs.min(Long::compare).map(least -> least <= jvms).orElse(block.settles());
        if (!ranOnce || rarest.stream().anyMatch(call -> call.rows.size() > jvms)) {
            return;
        }
        // these were also called from elsewhere
        List<Entry> shared = callsAt(block.outsideLoops(), all)
                .filter(call -> call.runs > jvms)
                .toList();
        List<Entry> own = calls.stream()
                .filter(call -> call.site.isPresent() || !shared.contains(call))
                .toList();
        rarest.map(List::of).orElse(all).stream()
                .flatMap(entry -> entry.rows.entrySet().stream())
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .distinct()
                .limit(jvms)
                .forEach(row -> leaveOut(block, own, row));
    }

    /** A callee that cost much more than the block did most of its work for other callers, and stays. */
    private void leaveOut(LazyInitialisers.Block block, List<Entry> calls, MethodKey row) {
        Set<Object> once = oneTime.computeIfAbsent(row, any -> new HashSet<>());
        once.addAll(calls);
        once.addAll(block.hasAllLoops() ? Set.of(block.method()) : Set.of());
        // the cost of a library's call leaves out the functions that it is given
        boolean passesFunction =
                block.sites().stream().anyMatch(site -> site.callee().equals(SourceSite.LAMBDA));
        long cost = costIn(row, passesFunction ? methodsNamed(block.method()) : calls.stream());
        for (String callee : calls.isEmpty() ? Set.<String>of() : block.reached()) {
            if (methodsNamed(callee).allMatch(method -> method.rows.getOrDefault(row, 0L) <= 2 * cost)) {
                once.add(callee);
                once.addAll(byName.getOrDefault(callee, List.of()));
            }
        }
    }

    private static long costIn(MethodKey row, Stream<Entry> some) {
        return some.distinct()
                .mapToLong(entry -> entry.rows.getOrDefault(row, 0L))
                .sum();
    }

    /** A call of the project's own method has no entry, so that method stands for it. */
    private Stream<Entry> callsAt(Set<SourceSite> sites, List<Entry> method) {
        Predicate<Entry> wanted =
                call -> call.site.stream().map(MethodCost::lineAndCallee).anyMatch(sites::contains);
        return Stream.concat(method.stream().filter(wanted), sites.stream().flatMap(this::calleesAt));
    }

    private void addBackground(List<InclusiveCost> costs) {
        List<TestDetails.Use> own = costs.stream()
                .filter(raw -> raw.events().containsKey(InclusiveCost.OWN))
                .map(raw -> new TestDetails.Use(
                        new MethodKey(
                                raw.method().className(),
                                raw.method().name(),
                                raw.method().descriptor()),
                        new Counts(raw.events().get(InclusiveCost.OWN), 0, 0),
                        false))
                .toList();
        add(BACKGROUND, costs, own);
    }

    private void add(MethodKey row, List<InclusiveCost> costs, List<TestDetails.Use> uses) {
        Set<Object> once = oneTime.getOrDefault(row, Set.of());
        Set<Sum> touched = new HashSet<>();
        for (InclusiveCost raw : costs) {
            Entry entry = entryOf(raw);
            if (mainClasses.contains(raw.method().className()) && !once.contains(entry)) {
                entry.cost = entry.cost.plus(MethodCost.countsOf(raw));
                if (entry.site.isPresent()) {
                    charge(lineOf(entry, raw.method()), raw.instructions(), raw.blocks(), touched);
                }
            }
        }
        for (TestDetails.Use use : uses) {
            if (main.containsKey(use.code()) && (once.isEmpty() || !once.contains(ownerOf(use.code())))) {
                Sum sum = ownInstructions.computeIfAbsent(use.code(), this::lineOf);
                charge(sum, use.cost().instructions(), use.cost().blocks(), touched);
            }
        }
        long total = touched.stream().mapToLong(sum -> sum.inRow).sum();
        for (Sum sum : touched) {
            sum.leads += sum.inRow >= Math.max(MIN_LEADING_COST, total / LEADING_SHARE) ? 1 : 0;
            if (sum.inRow > sum.inTopRow) {
                sum.inTopRow = sum.inRow;
                sum.topRow = TestCost.nameOf(row);
            }
            sum.inRow = 0;
        }
    }

    private static String ownerOf(MethodKey method) {
        return SourceNames.stable(method.className()) + "#" + LineCollector.sourceName(method.name());
    }

    private static void charge(Sum sum, long instructions, long objects, Set<Sum> touched) {
        sum.instructions += instructions;
        sum.objects += objects;
        sum.inRow += instructions;
        touched.add(sum);
    }

    private Sum lineOf(Entry call, MethodName method) {
        if (call.line == null) {
            SourceSite site = call.site.orElseThrow();
            call.line = lines.computeIfAbsent(
                    new Place(method.className(), method.name(), site.file(), site.line(), false), any -> new Sum());
            call.line.calls.add(call);
        }
        return call.line;
    }

    private Sum lineOf(MethodKey method) {
        MethodCode code = main.get(method);
        int first = code.lines().isEmpty() ? 0 : code.lines().get(0).number();
        Sum sum = lines.computeIfAbsent(
                new Place(
                        method.className(),
                        LineCollector.sourceName(method.name()),
                        code.sourceFile(),
                        first,
                        code.lines().size() > 1),
                any -> new Sum());
        sum.method = Optional.of(SourceNames.stable(method));
        return sum;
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

    private static Line line(Place place, Sum sum, Map<MethodKey, MethodCost> methods) {
        long inCalls =
                sum.calls.stream().mapToLong(call -> call.cost.instructions()).sum();
        Optional<Entry> top = sum.calls.stream()
                .filter(call -> call.cost.instructions() >= sum.instructions - inCalls)
                .max(Comparator.comparingLong((Entry call) -> call.cost.instructions())
                        .thenComparing(call -> call.site.orElseThrow().callee()));
        return new Line(
                new LineCost(
                        place.className,
                        LineCollector.steadyName(place.method),
                        place.file,
                        place.line,
                        top.flatMap(call -> call.site)
                                .map(Actions::describeCall)
                                .orElse(""),
                        new Counts(sum.instructions, sum.objects, 0),
                        Optional.empty()),
                top.map(call -> call.cost.extra(MethodCost.ENTRIES) - call.cost.extra(InclusiveCost.FIRST_USES))
                        .or(() -> sum.method.map(methods::get).map(MethodCost::calls))
                        .orElse(0L),
                place.wholeMethod,
                sum.topRow,
                sum.inTopRow,
                Optional.of(sum.leads).filter(tests -> tests >= MIN_LEADS));
    }

    /** What each method cost with its callees, and each of its calls without the project's code, by stable key. */
    public Map<MethodKey, MethodCost> methods() {
        Map<MethodKey, MethodCost> methods = new HashMap<>();
        entries.values().stream()
                .filter(entry -> !entry.cost.equals(Counts.ZERO))
                .forEach(entry -> methods.merge(
                        entry.method,
                        entry.site
                                .map(site -> new MethodCost(Counts.ZERO, Map.of(site, entry.cost)))
                                .orElseGet(() -> new MethodCost(entry.cost, Map.of())),
                        MethodCost::plus));
        return methods;
    }

    /** Adds the project's own calls in the arguments of loggers, which the agent leaves out, at their mean cost. */
    public MethodCost withLogArguments(EditedMethod method, MethodCost cost) {
        Map<SourceSite, Counts> added = new HashMap<>();
        cost.sites().forEach((log, counts) -> {
            List<MethodNode> code = log.callee().contains("Log") ? method.code() : List.of();
            for (SourceSite site : LogArguments.find(code, MethodCost.lineAndCallee(log)::equals, each -> each)) {
                Counts callee = calleesAt(site).map(entry -> entry.cost).reduce(Counts.ZERO, Counts::plus);
                long calls = counts.extra(MethodCost.ENTRIES);
                long mean = callee.instructions() / Math.max(1, Math.max(calls, callee.extra(MethodCost.ENTRIES)));
                if (classes.containsKey(classOf(site)) && !changesState(site)) {
                    // other callers may pass other input
                    long each = callee.extra(MethodCost.ENTRIES) == calls
                            ? mean
                            : sampledCost(method.key(), site).orElse(mean);
                    added.put(
                            site,
                            MethodCost.event(
                                    MethodCost.IN_CALLEE,
                                    Math.min(calls * each, cost.total().instructions())));
                }
            }
        });
        added.values().removeIf(counts -> counts.extra(MethodCost.IN_CALLEE) == 0);
        return cost.plus(new MethodCost(Counts.ZERO, added));
    }

    private Optional<Long> sampledCost(MethodKey caller, SourceSite site) {
        return samples.stream()
                .filter(sample -> sample.call().startsWith(caller.className().replace('.', '/') + "."))
                .filter(sample -> SourceSite.in(sample.call())
                        .map(MethodCost::lineAndCallee)
                        .equals(Optional.of(site)))
                .max(Comparator.comparingLong(RepeatedCall::times))
                .map(sample -> sample.instructions() / Math.max(1, sample.times()));
    }

    private boolean changesState(SourceSite call) {
        return LogArguments.changesState(
                classes.get(classOf(call)), call.callee().split("#", 2)[1]);
    }

    private static String classOf(SourceSite call) {
        return call.callee().split("#", 2)[0];
    }

    private Stream<Entry> calleesAt(SourceSite site) {
        return methodsNamed(site.callee());
    }

    private Stream<Entry> methodsNamed(String name) {
        return byName.getOrDefault(name, List.of()).stream().filter(entry -> entry.site.isEmpty());
    }
}
