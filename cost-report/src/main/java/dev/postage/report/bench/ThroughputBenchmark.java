package dev.postage.report.bench;

import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Measures throughput in three phases: trial runs that calibrate the run length, the rounds, and runs at a low fixed
 * rate that measure latency.
 */
final class ThroughputBenchmark {
    private static final long DELAY_SECONDS = 3;

    /** Messages per second in a latency run, unless that is more than a fifth of the slowest loop's rate. */
    private static final long DELAY_RATE = 2_000;

    private static final int HEADROOM_FACTOR = 5;

    private final Testbed testbed;
    private final Capabilities capabilities;
    private final BenchSettings settings;
    private final ThroughputRecorder ledger;
    private final ThroughputProgress progress;
    private final Set<String> warm = new HashSet<>();
    private int runs;

    /**
     * @param testbed makes the runs
     * @param capabilities what the consumer reported about the broker
     * @param ledger receives each result immediately
     */
    public ThroughputBenchmark(
            Testbed testbed,
            Capabilities capabilities,
            BenchSettings settings,
            ThroughputRecorder ledger,
            ThroughputProgress progress) {
        this.testbed = testbed;
        this.capabilities = capabilities;
        this.settings = settings;
        this.ledger = ledger;
        this.progress = progress;
    }

    /**
     * Measures these scenarios.
     *
     * @throws LaunchException if a program or the broker fails; what was measured before is in the ledger
     */
    public void measure(List<Capabilities.Scenario> scenarios) throws LaunchException, InterruptedException {
        long startNs = System.nanoTime();
        int loops = scenarios.stream().mapToInt(each -> each.loops().size()).sum();
        progress.expectRuns(loops * (2 + settings.rounds().orElse(BenchSettings.MIN_ROUNDS)));
        List<CalibratedScenario> trials = new ArrayList<>();
        for (Capabilities.Scenario scenario : scenarios) {
            ledger.announce(scenario.name(), scenario.queue(), scenario.bodyBytes(), scenario.loops());
            trials.add(probe(scenario));
        }
        double roundSeconds =
                trials.stream().mapToDouble(CalibratedScenario::roundSeconds).sum();
        double left =
                BenchSettings.TIME.toSeconds() - (System.nanoTime() - startNs) / 1e9 - loops * (DELAY_SECONDS + 1);
        int rounds = settings.rounds(roundSeconds, left);
        progress.expectRuns(runs + loops * (rounds + 1));
        for (int round = 1; round <= rounds; round++) {
            for (CalibratedScenario trial : trials) {
                round(trial, round);
            }
        }
        for (CalibratedScenario trial : trials) {
            delays(trial);
        }
        ledger.complete();
    }

    /**
     * Makes trial runs, which warm up each loop that has not run yet and show how many messages fill a run. The first
     * loop runs for every scenario.
     */
    private CalibratedScenario probe(Capabilities.Scenario scenario) throws LaunchException, InterruptedException {
        long messages = settings.probe();
        long head = Math.min(messages, capabilities.mostBacklog());
        double consumed = 0;
        double fed = 0;
        for (String loop : scenario.loops()) {
            if (warm.add(loop) || consumed == 0) {
                Testbed.Outcome outcome = run(scenario, loop, messages, head, "probe of ");
                consumed = Math.max(consumed, outcome.run().latePerSecond());
                fed = Math.max(fed, head * 1e9 / outcome.headNs());
            }
        }
        return CalibratedScenario.of(scenario, settings, consumed, fed, capabilities.mostBacklog());
    }

    private void round(CalibratedScenario trial, int round) throws LaunchException, InterruptedException {
        for (String loop : trial.order(round)) {
            Testbed.Outcome outcome =
                    run(trial.scenario(), loop, trial.messages(), trial.head(), "round " + round + ", ");
            ledger.add(trial.scenario().name(), loop, sample(round, outcome.run(), outcome.feed()));
        }
    }

    private static Sample sample(int round, Replies.Run run, Replies.Feed feed) {
        Sample.Feeding feeding =
                new Sample.Feeding(feed.messages(), feed.activeNs(), feed.lowestBacklog(), feed.emptyNs());
        return new Sample(round, run.whole(), feeding);
    }

    private Testbed.Outcome run(Capabilities.Scenario scenario, String loop, long messages, long head, String what)
            throws LaunchException, InterruptedException {
        begin(what + scenario.name() + " " + loop, messages);
        Testbed.Outcome outcome = testbed.run(plan(scenario, loop, messages, head));
        progress.endRun();
        return outcome;
    }

    private void delays(CalibratedScenario trial) throws LaunchException, InterruptedException {
        String name = trial.scenario().name();
        long perSecond = Math.max(1, Math.min(DELAY_RATE, ledger.slowestPerSecond(name) / HEADROOM_FACTOR));
        for (String loop : trial.scenario().loops()) {
            long messages = perSecond * DELAY_SECONDS;
            begin("delays, " + name + " " + loop, messages);
            ledger.add(name, loop, testbed.delay(plan(trial.scenario(), loop, messages, 0), perSecond));
            progress.endRun();
        }
    }

    private void begin(String what, long messages) {
        runs++;
        progress.beginRun(what, messages);
    }

    private Testbed.Plan plan(Capabilities.Scenario scenario, String loop, long messages, long head) {
        return new Testbed.Plan(
                scenario.queue(), loop, settings.prefetch(), messages, head, capabilities.mostBacklog());
    }
}
