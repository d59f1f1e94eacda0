package dev.postage.report.cost.lines;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Charges each call path of a tree to the last source line on it.
 *
 * <p>A line thus pays for its calls into the JDK, libraries and proxies, but not for callbacks into the program's own
 * code. The code of a Kotlin inline function is charged to the line that calls it.
 */
public final class LineCollector {
    /** The bodies of lambdas, as javac and Kotlin name them. */
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+)\\$[0-9]+|(.+?)\\$lambda[$-].*");

    static final String LOCKS = "locks";

    private final Map<LineCost, Sums> lines = new LinkedHashMap<>();

    /** What a line has been charged so far. */
    private static final class Sums {
        private final MethodKey method;
        private final String digest;
        private final SortedMap<String, Counts> actions = new TreeMap<>();
        private final Map<MethodKey, MeasuredLine.Call> callees = new TreeMap<>();
        private Counts own = Counts.ZERO;

        private Sums(MethodKey method, String digest) {
            this.method = method;
            this.digest = digest;
        }
    }

    /** The last line of a path, and what it is doing there. */
    private record Payer(Sums line, String action) {
        void charge(Counts counts) {
            line.actions.merge(action, counts, Counts::plus);
        }
    }

    private LineCollector() {}

    /**
     * The lines of a tree, in the order of their files. Paths without a line are left out.
     *
     * @param tree counted with the agent's option {@code lines}
     */
    public static List<MeasuredLine> linesOf(CallTree tree) {
        LineCollector collector = new LineCollector();
        List<Counts> inclusive = tree.inclusive();
        List<Optional<Payer>> payers = new ArrayList<>();
        for (CallTree.Call call : tree.calls()) {
            Optional<Payer> caller = call.caller() < 0 ? Optional.empty() : payers.get(call.caller());
            payers.add(collector.add(call, caller, inclusive.get(payers.size())));
        }
        return collector.lines();
    }

    private Optional<Payer> add(CallTree.Call call, Optional<Payer> caller, Counts inclusive) {
        Optional<SourceSite> site = SourceSite.in(call.method().descriptor());
        if (site.isEmpty()) {
            caller.map(payer -> payerOf(call.method(), payer)).ifPresent(payer -> payer.charge(call.self()));
            return caller;
        }
        Sums line = line(call.method(), site.get());
        Payer payer = new Payer(line, Actions.of(site.get()));
        addOwn(payer, call.self());
        caller.filter(above -> !above.line.method.equals(line.method))
                .ifPresent(above -> above.line.callees.merge(
                        line.method,
                        new MeasuredLine.Call(above.action, inclusive.instructions()),
                        (one, other) ->
                                new MeasuredLine.Call(one.action(), one.instructions() + other.instructions())));
        return Optional.of(payer);
    }

    /** Outside a call, a line only allocates, or makes the JVM load a class. */
    private static Payer payerOf(MethodKey method, Payer caller) {
        if (!caller.action.equals(Actions.NONE)) {
            return caller;
        }
        return new Payer(
                caller.line,
                method.namesType()
                        ? Actions.allocation(method.className().replaceFirst("new ", ""))
                        : SourceNames.withoutPackage(method.className()) + "." + method.name());
    }

    /** Native calls, SQL statements and the like are counted at the site itself. */
    private static void addOwn(Payer site, Counts self) {
        Counts further = TimeEstimate.removedFrom(self).minus(new Counts(self.instructions(), 0, 0));
        Counts own = further.equals(Counts.ZERO) ? self : new Counts(self.instructions(), 0, 0);
        site.line.own = site.line.own.plus(own);
        String withoutCall = further.extra(LOCKS) == 0 ? Actions.OTHER : Actions.MONITOR;
        new Payer(site.line, site.action.equals(Actions.NONE) ? withoutCall : site.action).charge(self.minus(own));
    }

    private Sums line(MethodKey method, SourceSite site) {
        LineCost place = LineCost.at(method.className(), method.name(), site.file(), site.line());
        MethodKey whole = new MethodKey(method.className(), method.name(), SourceSite.removeFrom(method.descriptor()));
        return lines.computeIfAbsent(place, _ -> new Sums(whole, site.digest()));
    }

    private List<MeasuredLine> lines() {
        return lines.entrySet().stream()
                // in the difference of two runs, a line of the startup may have run less often
                .filter(line -> line.getValue().own.instructions() > 0)
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparing(LineCost::className).thenComparingInt(LineCost::line)))
                .map(line -> measured(line.getKey(), line.getValue()))
                .toList();
    }

    private static MeasuredLine measured(LineCost place, Sums sums) {
        sums.actions.values().removeIf(counts -> !counts.any(value -> value > 0));
        String name = RecordedLine.nameOf(place.className(), place.method());
        String method = place.method().equals("<clinit>") ? place.method() : steadyName(place.method());
        LineCost own = LineCost.at(place.className(), method, place.file(), place.line())
                .with("", sums.own);
        RecordedLine recorded = new RecordedLine(name, sums.digest, sums.own.instructions(), sums.actions);
        return new MeasuredLine(own, sums.method, recorded, sums.callees);
    }

    /** The name of a method in the source code; for a lambda, that of the method that contains it. */
    public static String sourceName(String method) {
        String name = LAMBDA.matcher(SourceNames.withoutAspectJSuffix(method)).replaceFirst("$1$2");
        return switch (name) {
            case "new" -> "<init>";
            case "static" -> "<clinit>";
            default -> name;
        };
    }

    /** The source name of a method for work that repeats. In a static initialiser, only a lambda can do such work. */
    public static String steadyName(String method) {
        return sourceName(method).replace("<clinit>", "lambda$static");
    }
}
