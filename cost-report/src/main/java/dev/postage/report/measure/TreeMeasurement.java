package dev.postage.report.measure;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.SteadyMessages;
import java.util.List;
import java.util.Optional;

/**
 * Measures a call tree: the difference between the trees of two runs, or the tree of one whole run.
 *
 * @param runs counts by call path
 * @param shape which paths are kept
 */
record TreeMeasurement(NotifyingRunner runs, TreeShape shape) {
    /**
     * Uses the same runs as the steady cost, N and 2N, so that the tree adds up to it.
     *
     * @param messages N
     * @throws LaunchException if a run fails
     */
    RecordedTree of(long messages) throws LaunchException, InterruptedException {
        if (shape.wholeRun()) {
            Run run = runs.run(messages, Start.FRESH);
            runs.listener().note("JVM start-up is included.");
            return recorded(messages, run, run.activity().paths().whole(shape.byThread()), false);
        }
        Optional<RecordedTree> ofLoop =
                runs.plan().mayGuessLoop() && !shape.byThread() ? ofLoop(messages) : Optional.empty();
        if (ofLoop.isPresent()) {
            return ofLoop.get();
        }
        CallTree smaller = runs.run(messages, Start.FRESH).activity().paths().measured(shape.byThread());
        return difference(messages, smaller, runs.run(2 * messages, Start.FRESH));
    }

    /**
     * The tree of the messages of one kind.
     *
     * @param counted a run of 2N messages, which shows their kinds
     * @throws LaunchException if a run fails, or if there is no such kind
     */
    RecordedTree ofKind(Run counted, String kind) throws LaunchException, InterruptedException {
        Optional<SteadyMessages> messages = counted.activity().messages();
        List<Integer> chosen =
                messages.map(all -> all.ofKind(Optional.of(kind))).orElse(List.of());
        if (chosen.isEmpty()) {
            List<String> kinds = messages.stream()
                    .flatMap(all -> all.kinds().stream())
                    .distinct()
                    .sorted()
                    .toList();
            throw new LaunchException("no message of " + runs.plan().name() + " is of the kind '" + kind + "'. "
                    + (kinds.isEmpty() ? "Its messages have no kinds" : "Use one of: " + String.join(", ", kinds)));
        }
        Run run = runs.runByLine(
                counted.n(), List.of(), counted.n() / 2, messages.orElseThrow().select(chosen));
        if (!runs.plan().hasDeliveryPoint() && run.activity().iterations().isEmpty()) {
            throw new LaunchException(
                    "the graph of one kind needs a delivery point. Name the handler with --delivery or 'delivery'");
        }
        CallTree tree = run.activity().paths().betweenMarks(shape.byThread()).without(CallPaths.LIMIT_REACHED);
        return recorded(chosen.size(), run, tree, run.scope().work().isKnown());
    }

    /**
     * Records only the paths of the message loop, because those of a library's startup take most of the time. Empty
     * unless they hold the whole difference of the two runs, method by method.
     */
    private Optional<RecordedTree> ofLoop(long messages) throws LaunchException, InterruptedException {
        Run smaller = runs.runByLine(messages, List.of(), messages / 2);
        if (smaller.activity().iterations().isEmpty()) {
            return Optional.empty();
        }
        Run larger = runs.runByLine(2 * messages, List.of(), messages);
        CallTree tree = larger.activity().paths().betweenMarks(false).without(CallPaths.LIMIT_REACHED);
        if (!larger.whole().minus(smaller.whole()).agreesWith(tree.byMethod())) {
            return Optional.empty();
        }
        return Optional.of(
                recorded(messages, larger, tree, larger.scope().work().isKnown()));
    }

    /**
     * The same difference, with both runs made at once.
     *
     * @param others a second runner of the same scenario
     * @throws LaunchException if a run fails, once the other has ended
     */
    RecordedTree inParallelWith(NotifyingRunner others, long messages) throws LaunchException, InterruptedException {
        List<Outcome> both =
                new WorkerPool<>(List.of(runs, others)).each(List.of(messages, 2 * messages), TreeMeasurement::outcome);
        CallTree smaller = both.get(0).run().activity().paths().measured(shape.byThread());
        return difference(messages, smaller, both.get(1).run());
    }

    /** Carries a run or its failure from a worker thread to the caller. */
    @FunctionalInterface
    private interface Outcome {
        Run run() throws LaunchException;
    }

    private static Outcome outcome(NotifyingRunner worker, long messages) throws InterruptedException {
        try {
            Run run = worker.run(messages, Start.FRESH);
            return () -> run;
        } catch (LaunchException e) {
            return () -> {
                throw e;
            };
        }
    }

    private RecordedTree difference(long messages, CallTree smaller, Run larger) {
        CallTree difference =
                larger.activity().paths().measured(shape.byThread()).minus(smaller);
        return recorded(messages, larger, difference, larger.scope().work().isKnown());
    }

    private RecordedTree recorded(long messages, Run run, CallTree tree, boolean timed) {
        return new TreeRecorder(runs.plan().name(), shape, runs.listener()).recorded(messages, run, tree, timed);
    }
}
