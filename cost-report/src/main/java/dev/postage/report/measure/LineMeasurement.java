package dev.postage.report.measure;

import dev.postage.agent.counts.RepeatedCall;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.SourceMatcher;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.MessageCosts;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.lines.CallSites;
import dev.postage.report.cost.lines.LineCollector;
import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.methods.TreeMethods;
import dev.postage.report.cost.size.SizeSample;
import dev.postage.report.cost.waste.RepeatedWork;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LoopIterations;
import dev.postage.report.runs.MethodEntries;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.SteadyMessages.Selection;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures a steady cost again, by source line. That takes one JVM, whose earlier messages are a warm-up, if the
 * program has a delivery point or the agent finds its message loop. Otherwise it takes the difference of two. Expensive
 * messages get an {@link Extrapolation}.
 *
 * @param runs counts by call path
 * @param owners the rules that attribute classes to owners
 * @param watched receives the calls that the runs have watched
 */
record LineMeasurement(NotifyingRunner runs, Owners owners, List<RepeatedCall> watched) {
    private static final String UNNAMED_PACKAGE = "-";

    LineMeasurement(NotifyingRunner runs, Owners owners) {
        this(runs, owners, new ArrayList<>());
    }

    /** The packages and classes of the program's own code. */
    static List<String> ownCode(RunSet runs) {
        return Stream.concat(
                        Stream.of(UNNAMED_PACKAGE),
                        OwnCode.of(runs.fingerprint()).prefixes().stream().sorted())
                .toList();
    }

    /**
     * Measures the cost by line. A failed run is returned as a result, because the verdict is valid without the lines.
     *
     * @param classes the packages and classes whose lines are charged
     */
    LineCosts of(Cost cost, List<String> classes) throws InterruptedException {
        try {
            SourceMatcher sources = sourceMatcher(cost);
            CallTree withEntries =
                    tree(cost, cost.figures().messages(), cost.figures().steady(), classes);
            warnIfRough(cost, withEntries);
            return lines(withEntries, cost, classes, sources).withSmallerSizes(smallerSizes(cost, classes));
        } catch (LaunchException e) {
            runs.listener().warning("The source lines could not be measured: " + e.getMessage());
            return LineCosts.failed(e.getMessage());
        }
    }

    /** See {@link Engine#linesAfterEdit}. A cost whose lines would take minutes gets none. */
    LineCosts afterEdit(Cost earlier, int divisor) throws LaunchException, InterruptedException {
        Extrapolation whole = Extrapolation.of(earlier);
        if (whole.isFarOver()) {
            return LineCosts.failed("the messages are too expensive");
        }
        List<String> classes = ownCode(earlier.runs());
        SourceMatcher sources = sourceMatcher(earlier);
        long larger = earlier.runs().upper().n() / divisor;
        long deliveries = whole.deliveries() / divisor;
        if (!hasLoop(earlier, larger, deliveries)) {
            return lines(difference(larger - deliveries, larger, classes), earlier, classes, sources);
        }
        Run run = runs.withOneDate(() -> runs.runByLine(larger, classes, deliveries));
        if (run.activity().iterations().isEmpty()) {
            return LineCosts.failed("the message loop is gone");
        }
        watched.addAll(run.scope().repeats());
        return lines(afterWarmUp(run), earlier, classes, sources);
    }

    private LineCosts lines(CallTree withEntries, Cost cost, List<String> classes, SourceMatcher sources) {
        Program program = runs.plan().program();
        ClassFiles files =
                new ClassFiles(program.classPath(), cost.runs().fingerprint().javaRelease());
        CallTree tree = MethodEntries.removedFrom(withEntries);
        LineCosts lines = LineCosts.of(tree, owners.with(OwnCode.of(cost.runs().fingerprint())))
                .withSources(sources::of)
                .withMethods(new TreeMethods(files::find).in(withEntries))
                .withCalls(CallSites.of(tree, classes), CallSites.NONE);
        return new WasteSearch(files, program).addTo(lines, tree, cost, new RepeatedWork(watched));
    }

    private SourceMatcher sourceMatcher(Cost cost) {
        return new SourceMatcher(
                runs.plan().program().classPath(), cost.runs().fingerprint().javaRelease());
    }

    /** Adds the lines of the cold start to those that the cost has. If the run fails, it has only those. */
    LineCosts withCold(Cost cost, List<String> classes) throws InterruptedException {
        try {
            long cold = cost.runs().cold().n();
            CallTree tree = runs.withOneDate(
                    () -> runs.runByLine(cold, classes, 0).activity().paths().whole(false));
            CallTree counted = MethodEntries.removedFrom(tree).map((_, counts) -> TimeEstimate.withoutWork(counts));
            return cost.lines()
                    .withCold(counted)
                    .withCalls(cost.lines().calls().steady(), CallSites.of(counted, classes));
        } catch (LaunchException e) {
            runs.listener().warning("The source lines of the cold start could not be measured: " + e.getMessage());
            return cost.lines();
        }
    }

    /** Adds the lines of some messages to those that the cost has. If the run fails, it has only those. */
    LineCosts withSome(Cost cost, List<String> classes, Selection only) throws InterruptedException {
        try {
            long larger = cost.runs().upper().n();
            Run run = runs.withOneDate(() -> runs.runByLine(larger, classes, larger / 2, only));
            boolean marked = runs.plan().hasDeliveryPoint()
                    || run.activity().iterations().isPresent();
            return marked ? cost.lines().withSomeMessages(MethodEntries.removedFrom(afterWarmUp(run))) : cost.lines();
        } catch (LaunchException e) {
            runs.listener().warning("The source lines of single messages could not be measured: " + e.getMessage());
            return cost.lines();
        }
    }

    private void warnIfRough(Cost cost, CallTree tree) {
        Extrapolation whole = Extrapolation.of(cost);
        List<String> rough = cost.metrics().stream()
                .filter(metric -> whole.isFarOver() && !whole.isMatchedBy(tree.total(), List.of(metric)))
                .map(MetricId::displayName)
                .toList();
        if (!rough.isEmpty()) {
            runs.listener()
                    .warning("The source lines of " + runs.plan().name() + " are rough in " + String.join(", ", rough)
                            + ", because counting all its messages by line would take minutes");
        }
    }

    private Map<Long, List<MeasuredLine>> smallerSizes(Cost cost, List<String> classes)
            throws LaunchException, InterruptedException {
        Map<Long, List<MeasuredLine>> lines = new HashMap<>();
        for (SizeSample sample : cost.diagnosis().sizes().samples()) {
            if (runs.plan().sizes().smaller().contains(sample.size())) {
                NotifyingRunner sized = runs.of(runs.plan().atSize(sample.size()));
                CallTree tree =
                        new LineMeasurement(sized, owners).tree(cost, sample.messages(), sample.total(), classes);
                lines.put(sample.size(), LineCollector.linesOf(MethodEntries.removedFrom(tree)));
            }
        }
        return lines;
    }

    /**
     * @param messages the number of messages of the cost, or of a size that needed only a short run
     * @param steady what they cost
     */
    private CallTree tree(Cost cost, long messages, Counts steady, List<String> classes)
            throws LaunchException, InterruptedException {
        long deliveries = messages / cost.runs().fingerprint().operationsPerDelivery();
        Extrapolation whole = new Extrapolation(steady, deliveries);
        // the largest size decides, because the runs of all sizes add up
        boolean takesMinutes = Extrapolation.of(cost).isFarOver();
        // a few messages of a mix would miss the lines of the rare ones
        boolean mixed = cost.messages().filter(MessageCosts::areMixed).isPresent();
        for (long few : mixed && !takesMinutes ? List.<Long>of() : whole.shorterLengths()) {
            CallTree scaled;
            try {
                scaled = difference(few, 2 * few, classes).map((_, counts) -> whole.scaled(counts, few));
            } catch (LaunchException _) {
                // the program may only have input for the usual numbers
                continue;
            }
            if (whole.isMatchedBy(scaled.total(), cost.metrics())
                    || (takesMinutes && whole.isMatchedInEffortBy(scaled.total()))) {
                return scaled;
            }
        }
        long larger =
                messages == cost.figures().messages() ? cost.runs().upper().n() : 2 * deliveries;
        if (hasLoop(cost, larger, deliveries)) {
            Run run = runs.withOneDate(() -> runs.runByLine(larger, classes, deliveries));
            CallTree tree = afterWarmUp(run);
            if (whole.isMatchedBy(tree.total(), cost.metrics())) {
                watched.addAll(run.scope().repeats());
                return tree;
            }
        }
        return difference(larger - deliveries, larger, classes);
    }

    /** Whether the later half of the iterations can stand for the steady messages. */
    private static boolean hasLoop(Cost cost, long larger, long deliveries) {
        Optional<LoopIterations> iterations = cost.runs().upper().activity().iterations();
        return iterations.isPresent()
                && iterations.get().match(cost.runs().steady(), cost.runs().messages())
                && cost.repeatable()
                && larger == 2 * deliveries;
    }

    private static CallTree afterWarmUp(Run run) {
        return priced(run, run.activity().paths().betweenMarks(false).without(CallPaths.LIMIT_REACHED));
    }

    private CallTree difference(long smaller, long larger, List<String> classes)
            throws LaunchException, InterruptedException {
        return runs.withOneDate(() -> between(smaller, larger, classes));
    }

    private CallTree between(long smaller, long larger, List<String> classes)
            throws LaunchException, InterruptedException {
        if (runs.plan().hasDeliveryPoint()) {
            Run run = runs.runByLine(larger, classes, smaller);
            watched.addAll(run.scope().repeats());
            return afterWarmUp(run);
        }
        CallTree fewer = runs.runByLine(smaller, classes, 0).activity().paths().measured(false);
        Run run = runs.runByLine(larger, classes, 0);
        watched.addAll(run.scope().repeats());
        return priced(run, run.activity().paths().measured(false).minus(fewer));
    }

    static CallTree priced(Run run, CallTree tree) {
        return run.scope().work().isKnown()
                ? run.scope().work().priced(tree)
                : tree.map((_, counts) -> TimeEstimate.withoutWork(counts));
    }
}
