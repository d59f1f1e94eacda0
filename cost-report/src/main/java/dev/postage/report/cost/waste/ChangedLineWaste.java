package dev.postage.report.cost.waste;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.code.loops.ListSearches;
import dev.postage.report.code.loops.Loops;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies the {@link WasteRule}s to the changed lines of one method. A call of the method takes the place of a message.
 *
 * @param growth how much more the method costs than before the change
 */
public record ChangedLineWaste(EditedMethod method, MethodCost cost, Counts growth) {
    /** The name in JSON of the finding that {@link #mocksInLoops} makes. */
    public static final String MOCK_IN_LOOP = "mock-in-loop";

    /** The instructions of a call that fails, such as that of {@code Long.parseLong} for a word. */
    private static final int EXCEPTION_COST = 1_000;

    private static final Pattern LOOK_UP =
            Pattern.compile("Class\\w*#(forName|getClass)|.*#(loadClass|findClass|getBundle|loadLibrary)");
    private static final MethodKey PATTERN = new MethodKey("java.util.regex.Pattern", "<init>", "");

    /** Returns the waste. */
    public List<Waste> find() {
        List<OwnCall> calls = cost.sites().keySet().stream()
                .sorted(Comparator.comparingInt(SourceSite::line).thenComparing(SourceSite::callee))
                .map(this::call)
                .toList();
        List<OwnCall> dropping = calls.stream()
                .filter(call -> !method.kept().contains(call.site().callee()))
                .toList();
        List<Waste> found = new ArrayList<>();
        for (WasteRule rule : WasteRule.values()) {
            Stream<Occurrence> matches = switch (rule) {
                case ROUTINE_EXCEPTION -> Stream.concat(caughtExceptions(calls), failedLookUps(calls));
                case REBUILT_OBJECT -> rule.occurrences(matchers(dropping));
                default -> rule.occurrences(matchers(calls));
            };
            matches.filter(each -> isNew(rule, each) && matters(rule, each))
                    .forEach(each -> found.add(each.asWaste(rule, cost.calls(), "call")));
        }
        return found;
    }

    private WasteMatchers matchers(List<OwnCall> calls) {
        return new WasteMatchers(calls, cost.total(), cost.calls(), _ -> method.code());
    }

    /** The calls that the advice on logging does not save already. */
    List<SourceSite> sitesWithoutLogArguments() {
        List<OwnCall> calls = cost.sites().keySet().stream().map(this::call).toList();
        return matchers(calls).withoutLogArguments().calls().stream()
                .map(OwnCall::site)
                .toList();
    }

    /** The lines that now call a mock for each item, which is how an N+1 query looks in a unit test. */
    public Stream<Waste> mocksInLoops(MethodCost before) {
        long added = before.calls() > 0
                ? growth.extra(InclusiveCost.MOCK_CALLS)
                : cost.total().extra(InclusiveCost.MOCK_CALLS);
        List<SourceSite> repeated = cost.sites().keySet().stream()
                .filter(site ->
                        added > 0 && cost.sites().get(site).extra(InclusiveCost.MOCK_CALLS) > 1 && isInLoop(site))
                .filter(site -> !Loops.takesBatches(method.code(), MethodCost.lineAndCallee(site)))
                .toList();
        return repeated.stream()
                .filter(site -> method.changedLines().contains(site.line()) || added > cost.calls())
                .max(Comparator.comparing(
                                (SourceSite site) -> method.changedLines().contains(site.line()))
                        .thenComparingInt(site -> -site.line()))
                .map(site -> new Waste(
                        MOCK_IN_LOOP,
                        call(site).place().with("calls a mock for each item of a loop", Counts.ZERO),
                        "If the real call is a query or a request, that is an N+1: fetch all items at once."))
                .stream();
    }

    /** One line may make the same call twice, and a loop may be empty in most tests. */
    private boolean isInLoop(SourceSite site) {
        Counts counts = cost.sites().get(site);
        long runs = counts.extra(MethodCost.ENTRIES);
        return runs > 2 * cost.calls()
                || (site.callee().startsWith("java.util.") && counts.extra(InclusiveCost.MOCK_CALLS) > runs)
                || cost.sites().entrySet().stream()
                        .anyMatch(next -> next.getKey().callee().endsWith("Iterator#next")
                                && next.getKey().line() <= site.line()
                                && runs != cost.calls()
                                && next.getValue().extra(MethodCost.ENTRIES) == runs);
    }

    /** The changed lines that search a list for each element, which small tests cannot show by their cost. */
    public Stream<Waste> listSearches() {
        List<SourceSite> searches =
                method.code().stream().flatMap(ListSearches::findIn).toList();
        String problem = "searches a list for each element, which takes quadratic time";
        return cost.sites().keySet().stream()
                .filter(site -> method.changedLines().contains(site.line())
                        && searches.contains(MethodCost.lineAndCallee(site)))
                .sorted(Comparator.comparingInt(SourceSite::line))
                .map(site -> call(site).place().with(problem, Counts.ZERO))
                .map(line ->
                        new Waste("list-search", line, "If it can be long, and only membership matters, use a set."));
    }

    /** Only totals are known below a call, whether it compiled a pattern, and perhaps what that took. */
    private OwnCall call(SourceSite site) {
        Counts counts = cost.sites().get(site);
        MethodKey key = method.change().key();
        long compiling = counts.extra(InclusiveCost.COMPILING);
        Counts part = compiling > 0 ? new Counts(compiling, 0, 0) : counts;
        List<OwnCall.Frame> frames = counts.extra(InclusiveCost.PATTERNS) > 0
                ? List.of(
                        new OwnCall.Frame(key, 1, counts.minus(part), counts),
                        new OwnCall.Frame(PATTERN, 2, part, part))
                : List.of(new OwnCall.Frame(key, 1, counts, counts));
        return new OwnCall(Optional.empty(), 0, key, site, counts.extra(MethodCost.ENTRIES), frames);
    }

    /** Tests provoke errors on purpose, so a swallowed exception must be repeated, or come with nearly every call. */
    private Stream<Occurrence> caughtExceptions(List<OwnCall> calls) {
        return calls.stream()
                .filter(call -> call.inclusive().extra("exceptions.frames") > 0 && !call.calls(LOOK_UP))
                .map(call -> new Occurrence(
                        call.place(),
                        "throws and catches an exception",
                        WasteMatchers.howToAvoid(call),
                        call.inclusive().extra(InclusiveCost.THROWN)
                                - cost.total().extra(InclusiveCost.THROWN),
                        withExceptions(call.inclusive())))
                .filter(each -> each.times() >= WasteMatchers.MIN_REPEATS || 10 * each.times() >= 9 * cost.calls());
    }

    /** The cost of a call of the project's own code leaves out its callee, and so the exceptions that it creates. */
    private Counts withExceptions(Counts call) {
        long thrown = call.extra(InclusiveCost.THROWN);
        long estimate = Math.min(EXCEPTION_COST * thrown, cost.total().instructions());
        return call.instructions() < WasteRule.MIN_COST * thrown ? new Counts(estimate, 0, 0) : call;
    }

    /** The agent counts the search as class loading, so its cost is unknown. */
    private static Stream<Occurrence> failedLookUps(List<OwnCall> calls) {
        String remedy = "Unless it can appear later, remember each name that is missing.";
        return calls.stream()
                .filter(call -> call.calls(LOOK_UP) && call.runs() >= WasteMatchers.MIN_REPEATS)
                .filter(call -> 10 * call.inclusive().extra(InclusiveCost.THROWN) >= 9 * call.runs())
                .map(call -> new Occurrence(call.place(), "makes a failing look-up", remedy, call.runs(), Counts.ZERO));
    }

    /** Whether the change has introduced a finding. A new loop may repeat an old line. */
    private boolean isNew(WasteRule rule, Occurrence waste) {
        return method.changedLines().contains(waste.place().line())
                || (rule == WasteRule.CALL_IN_LOOP && 2 * growth.extra("sql.statements") >= waste.times());
    }

    /**
     * Whether a finding is worth reporting. Tests take rare branches often, so half of the calls suffice. System calls
     * and exceptions cost more than their instructions.
     */
    private boolean matters(WasteRule rule, Occurrence waste) {
        boolean computes = rule == WasteRule.REBUILT_OBJECT || rule == WasteRule.UNUSED_LOG_MESSAGE;
        return (rule == WasteRule.ROUTINE_EXCEPTION ? 10 : 2) * waste.times() >= cost.calls()
                && (!computes || waste.cost().instructions() >= WasteRule.MIN_COST * waste.times());
    }
}
