package dev.postage.report.cost.methods;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Derives each {@link MethodCost} from call trees that were counted by line. Not thread-safe. */
public final class TreeMethods {
    // A warm-up hides the paths beyond the agent's limits, so a tree that comes close to them counts as cut off.
    private static final int MAX_DEPTH = 2_900;
    private static final int MAX_PATHS = 500_000;

    private static final Set<String> EVENTS = Set.of("sql.statements", "sql.rows", "http.calls", "socket.roundtrips");

    private final Function<String, Optional<byte[]>> classFiles;
    private final Map<String, Optional<LambdaOwners>> lambdas = new HashMap<>();

    /** @param classFiles by binary name; they show which method a lambda belongs to */
    public TreeMethods(Function<String, Optional<byte[]>> classFiles) {
        this.classFiles = classFiles;
    }

    /** The methods that were called, by their stable keys; empty if the tree may be cut off. */
    public Optional<Map<MethodKey, MethodCost>> in(CallTree tree) {
        int[] ends = subtreeEnds(tree.calls());
        if (mayBeCutOff(tree.calls())) {
            return Optional.empty();
        }
        List<Counts> inclusive = tree.map((_, self) -> new Counts(
                        self.instructions(),
                        self.blocks(),
                        0,
                        self.filter(EVENTS::contains).extra()))
                .inclusive();
        Map<MethodKey, MethodCost> costs = new HashMap<>();
        // by method and by site, where its outermost subtree ends: anything before that is recursion
        Map<Object, Integer> counted = new HashMap<>();
        for (int i = 0; i < ends.length; i++) {
            CallTree.Call call = tree.calls().get(i);
            Optional<SourceSite> site = SourceSite.in(call.method().descriptor());
            long entries = call.self().extra(MethodCost.ENTRIES);
            if (site.isEmpty() && entries == 0) {
                continue;
            }
            MethodKey owner = owner(call.method(), site.isPresent());
            MethodKey key = SourceNames.stable(owner);
            MethodCost sum = costs.computeIfAbsent(key, _ -> new MethodCost(Counts.ZERO, new HashMap<>()));
            if (counted.getOrDefault(key, 0) <= i) {
                counted.put(key, ends[i]);
                long deferred = owner.name().equals(call.method().name()) ? 0 : entries;
                costs.put(
                        key,
                        new MethodCost(sum.total().plus(inclusive.get(i)).plus(calls(entries, deferred)), sum.sites()));
            }
            if (site.isPresent() && !site.get().callee().isEmpty() && counted.getOrDefault(call.method(), 0) <= i) {
                counted.put(call.method(), ends[i]);
                long runs = call.self().instructions() / instructionsPerCall(site.get(), ends[i] == i + 1);
                sum.sites().merge(site.get(), inclusive.get(i).plus(calls(runs, 0)), Counts::plus);
            }
        }
        costs.values().removeIf(cost -> cost.calls() <= 0);
        return Optional.of(costs);
    }

    /** The one instruction of {@code Object}'s constructor is counted where it is called. */
    private static int instructionsPerCall(SourceSite site, boolean leaf) {
        return site.callee().equals("java.lang.Object#<init>")
                        || (leaf && site.callee().equals(SourceSite.SUPER))
                ? 2
                : 1;
    }

    private static Counts calls(long entries, long deferred) {
        return new Counts(
                0, 0, 0, new TreeMap<>(Map.of(MethodCost.ENTRIES, entries, InclusiveCost.DEFERRED, deferred)));
    }

    private MethodKey owner(MethodKey frame, boolean isSite) {
        String descriptor = isSite ? SourceSite.removeFrom(frame.descriptor()) : frame.descriptor();
        Optional<LambdaOwners> owners = Optional.empty();
        if (frame.name().contains("$") || LambdaOwners.isAspectJBody(frame.name())) {
            owners = lambdas.computeIfAbsent(
                    frame.className(), type -> classFiles.apply(type).map(LambdaOwners::new));
        }
        if (owners.isEmpty()) {
            return new MethodKey(frame.className(), frame.name(), descriptor);
        }
        String[] names = owners.get().of(frame.name(), descriptor).split("\\.", 2);
        return new MethodKey(frame.className(), names[0], names[1]);
    }

    /** For each call, the index after that of its last callee. */
    private static int[] subtreeEnds(List<CallTree.Call> calls) {
        int[] ends = new int[calls.size()];
        for (int i = ends.length - 1; i >= 0; i--) {
            ends[i] = Math.max(ends[i], i + 1);
            int caller = calls.get(i).caller();
            if (caller >= 0) {
                ends[caller] = Math.max(ends[caller], ends[i]);
            }
        }
        return ends;
    }

    private static boolean mayBeCutOff(List<CallTree.Call> calls) {
        int[] depths = new int[calls.size()];
        for (int i = 0; i < depths.length; i++) {
            CallTree.Call call = calls.get(i);
            depths[i] = call.caller() < 0 ? 1 : depths[call.caller()] + 1;
            if (depths[i] > MAX_DEPTH || call.method().equals(CallPaths.LIMIT_REACHED)) {
                return true;
            }
        }
        return calls.size() > MAX_PATHS;
    }
}
