package dev.postage.report.cost.waste;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.cost.lines.Actions;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.tree.MethodNode;

/**
 * Decides which of the calls that the agent has watched are work that is done twice, and what they cost in all.
 *
 * <p>A call is a repeat if one message makes it again with the same input, result and cost. That must hold for nearly
 * all calls that follow another of that method, or four in five in a loop, and for 5 % of all its calls. A query is a
 * repeat if it is a plain {@code select} with the same parameters, and no other statement, rollback or wait came in
 * between. Across messages, the findings are a constant input, a text that is parsed again, and a file that is opened
 * again.
 *
 * <p>A message is an outermost call of the user's code, so a call that only a test or a main loop repeats is no
 * finding. A call is ruled out if it has an effect, or involves state that the agent cannot see in full. A library's
 * own static state stays hidden all the same.
 */
public final class RepeatedWork {
    public static final RepeatedWork NONE = new RepeatedWork(List.of());

    /** The name in JSON, which never changes. */
    public static final String RULE = "repeated-work";

    /** The instructions that a repeat must cost. */
    private static final int MIN_COST = 150;

    /**
     * The minimum cost if a call is not always a repeat, since cheap calls often recur by accident, or if its input is
     * constant.
     */
    private static final int MIN_COST_IF_DOUBTFUL = 1_000;

    private static final List<String> EFFECTS = List.of(
            "file.writes",
            "file.syncs",
            "socket.writes",
            "socket.bytes.read",
            "socket.connections",
            "http.calls",
            "handoffs");

    private final Map<SourceSite, List<RepeatedCall>> findings;

    /** Adds up the calls of one or more JVMs. */
    public RepeatedWork(List<RepeatedCall> seen) {
        Collection<RepeatedCall> sums = seen.stream()
                .filter(call -> SourceSite.in(call.call()).isPresent())
                .collect(Collectors.toMap(
                        call -> call.kind() + call.call(), call -> call, RepeatedWork::sum, TreeMap::new))
                .values();
        List<RepeatedCall> real = sums.stream().filter(RepeatedWork::isReal).toList();
        Set<String> constant = real.stream()
                .filter(call -> call.kind() == RepeatedCall.Kind.CONSTANT)
                .map(RepeatedCall::call)
                .collect(Collectors.toSet());
        findings = real.stream()
                .filter(call ->
                        !isConstant(call) || call.other().equals(call.call()) || !constant.contains(call.other()))
                .collect(
                        Collectors.groupingBy(call -> SourceSite.in(call.call()).orElseThrow()));
    }

    private static boolean isConstant(RepeatedCall call) {
        return call.kind() != RepeatedCall.Kind.REPEAT && call.kind() != RepeatedCall.Kind.QUERY;
    }

    private static RepeatedCall sum(RepeatedCall one, RepeatedCall other) {
        return new RepeatedCall(
                one.kind(),
                one.call(),
                one.other(),
                one.calls() + other.calls(),
                one.chances() + other.chances(),
                one.times() + other.times(),
                one.instructions() + other.instructions());
    }

    private static boolean isReal(RepeatedCall call) {
        long each = call.instructions() / Math.max(1, call.times());
        boolean mostly = 5 * call.times() >= 4 * call.chances();
        boolean nearlyAlways = 20 * call.times() >= 19 * call.chances();
        // only tests run that method more than once
        boolean inMain = InclusiveCost.parse(call.call()).name().equals("main");
        return switch (call.kind()) {
            case QUERY -> mostly;
            case REPEAT ->
                20 * call.times() >= call.calls()
                        && (nearlyAlways || (mostly && call.other().equals(call.call())))
                        && each >= (call.times() > 2 && nearlyAlways ? MIN_COST : MIN_COST_IF_DOUBTFUL);
            case FILE -> call.times() > 2 && !inMain;
            case CONSTANT, SAME_TEXT ->
                !inMain && call.times() >= 2 && 2 * call.times() >= call.chances() && each >= MIN_COST_IF_DOUBTFUL;
            case SAMPLE -> false;
        };
    }

    /** Adds the repeated work in a program's steady cost to its other waste. It must take 1 % of the instructions. */
    public List<Waste> addTo(List<Waste> others, CallTree tree, Function<MethodKey, List<MethodNode>> code) {
        Map<SourceSite, Counts> sites = new HashMap<>();
        Map<SourceSite, MethodKey> methods = new HashMap<>();
        WasteMatchers all = new WasteMatchers(OwnCall.in(tree), tree.total(), 1, code);
        for (OwnCall call : all.withoutLogArguments().calls()) {
            Counts runs = MethodCost.event(MethodCost.ENTRIES, call.runs());
            sites.merge(call.site(), call.inclusive().plus(runs), Counts::plus);
            methods.put(call.site(), call.method());
        }
        long total = tree.total().instructions();
        Stream<Waste> repeats = findIn(
                        sites, site -> sites.get(site).instructions(), site -> code.apply(methods.get(site)))
                .filter(waste ->
                        !waste.hasKnownSaving() || 100 * waste.line().counts().instructions() >= total);
        return merge(others, repeats);
    }

    /** Adds the repeated work of a method in which either the repeat or the first call is on a changed line. */
    public List<Waste> addTo(List<Waste> others, ChangedLineWaste changed) {
        Map<SourceSite, Counts> sites = new HashMap<>(changed.cost().sites());
        sites.keySet().retainAll(changed.sitesWithoutLogArguments());
        sites.keySet()
                .removeIf(site -> findings.getOrDefault(site, List.of()).stream()
                        // whoever gets a new object may change it
                        .filter(call -> !isConstant(call)
                                || !site.callee().endsWith("<init>")
                                || !changed.method().kept().contains(site.callee()))
                        .flatMap(call -> Stream.of(call.call(), call.other()))
                        .flatMap(name -> placeOf(name).stream())
                        .noneMatch(line -> changed.method().hasChanged(line.className(), line.line())));
        List<MethodNode> code = changed.method().code();
        return merge(others, findIn(sites, _ -> changed.cost().total().instructions(), _ -> code));
    }

    /**
     * Adds a note to the findings that may overlap with others. A repeated call may lead to lines with advice of their
     * own, whose savings must not be added to its own.
     */
    public List<Waste> notingOverlap(List<Waste> all) {
        if (all.stream()
                .noneMatch(waste -> waste.hasKnownSaving() && !waste.rule().equals(RULE))) {
            return all;
        }
        return all.stream()
                .map(waste ->
                        mayReachAdvice(waste) ? waste.noting("That overlaps with any advice inside the call.") : waste)
                .toList();
    }

    /**
     * Whether a repeated call may lead to other advice. The JDK's own code gets no advice, but a stream runs the
     * project's functions.
     */
    private boolean mayReachAdvice(Waste waste) {
        LineCost line = waste.line();
        return waste.hasKnownSaving()
                && waste.rule().equals(RULE)
                && findings.keySet().stream()
                        .filter(site ->
                                site.line() == line.line() && site.file().equals(line.file()))
                        .anyMatch(site -> !site.callee().matches("java\\.(?!util\\.(stream|function)\\.).*"));
    }

    /**
     * Adds the repeats on lines that have no other advice. Other advice on the same line says more, and has the same
     * saving.
     */
    private List<Waste> merge(List<Waste> others, Stream<Waste> repeats) {
        Set<String> advised = others.stream()
                .filter(Waste::hasKnownSaving)
                .map(waste -> waste.line().position())
                .collect(Collectors.toSet());
        return Stream.concat(
                        others.stream(),
                        repeats.filter(waste -> !advised.contains(waste.line().position())))
                .toList();
    }

    /** @param most the most instructions that a call can have taken in all */
    private Stream<Waste> findIn(
            Map<SourceSite, Counts> sites,
            ToLongFunction<SourceSite> most,
            Function<SourceSite, List<MethodNode>> code) {
        return sites.keySet().stream()
                .sorted(Comparator.comparing(site -> site.appendTo("")))
                .flatMap(site -> findings.getOrDefault(site, List.of()).stream()
                        .filter(call -> call.kind() == RepeatedCall.Kind.QUERY || !hasEffect(sites.get(site)))
                        .filter(call -> !onlyOpens(call, sites.get(site)))
                        .filter(call -> call.kind() != RepeatedCall.Kind.SAME_TEXT
                                || CallInCode.at(code.apply(site), site).stream()
                                        .noneMatch(CallInCode::isStored))
                        .limit(1)
                        .map(call -> describe(call, sites.get(site), most.applyAsLong(site), code.apply(site))));
    }

    /**
     * Whether a call opens a file without reading it. A library that opens a file without reading it may be about to
     * write it.
     */
    private static boolean onlyOpens(RepeatedCall call, Counts cost) {
        return call.kind() == RepeatedCall.Kind.FILE && call.instructions() > 0 && cost.extra("file.reads") == 0;
    }

    private static boolean hasEffect(Counts cost) {
        return EFFECTS.stream().anyMatch(metric -> cost.extra(metric) > 0);
    }

    /** Scales the sample to all calls, which have this cost. */
    private static Waste describe(RepeatedCall call, Counts cost, long most, List<MethodNode> code) {
        long runs = cost.extra(MethodCost.ENTRIES);
        boolean constant = isConstant(call) && call.kind() != RepeatedCall.Kind.SAME_TEXT;
        double share = Math.min(1, (double) (constant ? call.chances() : call.times()) / Math.max(1, call.calls()))
                * (constant ? (runs - 1.0) / runs : 1);
        long saving = Math.min(Math.round(share * most), Math.round(share * runs * call.instructions() / call.times()));
        String action = Actions.describeCall(SourceSite.in(call.call()).orElseThrow());
        String first = call.other().equals(call.call())
                ? "this line"
                : placeOf(call.other()).map(LineCost::position).orElse("");
        String often = share > 0.95 ? "every time" : "in " + Math.max(1, Math.round(100 * share)) + " % of its calls";
        String problem = action
                + switch (call.kind()) {
                    case FILE -> ", which opens the same file each time";
                    case CONSTANT, SAMPLE -> ", whose input and result never varied";
                    case SAME_TEXT -> " with a text that it has parsed before, " + often;
                    case QUERY -> ", which repeats a query of " + first + " with the same parameters, " + often;
                    case REPEAT -> " again, with the same input and result as " + first + ", " + often;
                };
        return new Waste(
                RULE,
                placeOf(call.call()).orElseThrow().with(problem, new Counts(saving, 0, 0)),
                remedy(call, code),
                isConstant(call) && call.kind() != RepeatedCall.Kind.FILE);
    }

    /** A run only shows that values were equal, so the remedy has a condition unless the code shows why they were. */
    private static String remedy(RepeatedCall call, List<MethodNode> code) {
        SourceSite site = SourceSite.in(call.call()).orElseThrow();
        String result = SourceSite.removeFrom(call.call()).replaceFirst(".*\\)", "");
        boolean mutable = site.callee().endsWith("<init>") || CallInCode.namesMutable(result);
        String sharing = mutable ? " The result must be thread-safe and stay unchanged." : "";
        return switch (call.kind()) {
            case FILE -> "Unless the file can change, read it only once." + sharing;
            case QUERY -> "If they always match, and the data cannot change in between, run it only once.";
            case REPEAT ->
                CallInCode.alwaysRepeats(code, SourceSite.in(call.other()).orElse(site), site)
                        ? "Compute it once, and pass the result on."
                        : "If the inputs always match, not just in this run, make only the first call." + sharing;
            case SAME_TEXT -> "If a few texts recur in production too, parse each only once." + sharing;
            case CONSTANT, SAMPLE -> "If that holds in production too, make the call only once." + sharing;
        };
    }

    private static Optional<LineCost> placeOf(String call) {
        return SourceSite.in(call).map(site -> {
            MethodName method = InclusiveCost.parse(call);
            return LineCost.at(method.className(), LineCollector.steadyName(method.name()), site.file(), site.line());
        });
    }
}
