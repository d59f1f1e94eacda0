package dev.postage.report.compare;

import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.InPlaceBuild;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.git.BaseChoice;
import dev.postage.report.compare.git.BuildEvent;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.sides.EarlyVerdicts;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.suites.ChangedFiles;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.result.Result;
import dev.postage.report.result.ShardResult;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares a working tree with its base, from choosing that commit to settling the exit code.
 *
 * @param meter measures scenarios and benchmarks, in a session whose working directory is in the user's repository
 * @param outputs the files that the command writes, which are not part of the user's change
 */
record BranchComparison(SideMeter meter, CommitOptions options, List<Path> outputs) {

    /**
     * Returns the final report, in which the costs that commit messages accept are waived. If the thread is interrupted, it
     * has the verdicts up to then, and a failure that names what is missing.
     *
     * @param setupHelp a command that explains how to write a first scenario
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     * @throws LimitException if a limit cannot apply
     * @throws LaunchException if there is no base, or a side cannot be built or measured
     */
    Result compare(BaseChoice choice, String setupHelp)
            throws ConfigurationException, LimitException, LaunchException, IOException, InterruptedException {
        Findings findings = new Findings(new EarlyVerdicts(console()), List.of("comparison"));
        try {
            return findings.unlessStopped(
                    options.build().inPlace()
                            ? compareInPlace(choice, findings, setupHelp)
                            : prepared(choice, findings, Optional.empty()).compare(meter, setupHelp));
        } catch (Exception e) {
            if (Findings.isStop(e)) {
                return findings.stopped();
            }
            throw e;
        }
    }

    /**
     * Compares in the user's own build. That build runs even if Postage cannot compare, and only it can end with a
     * failure.
     */
    private Result compareInPlace(BaseChoice choice, Findings findings, String setupHelp)
            throws ConfigurationException, LimitException, LaunchException, IOException, InterruptedException {
        InPlaceBuild own = new InPlaceBuild(
                console().directory(),
                options.build().arguments(),
                console().environment(),
                console().progress(),
                meter.session().cleanup());
        try {
            return prepared(choice, findings, Optional.of(own)).compare(meter, setupHelp);
        } catch (LaunchException | IOException | RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            own.finish();
            throw LaunchException.notComparable("your build passed, but its cost was not checked: "
                    + (e instanceof LaunchException ? e.getMessage() : e.toString()));
        }
    }

    private CommitComparison prepared(BaseChoice choice, Findings findings, Optional<InPlaceBuild> own)
            throws LimitException, LaunchException, IOException, InterruptedException {
        Console console = console();
        Cleanup cleanup = meter.session().cleanup();
        console.progress().detail("reading the repository");
        Path folder = TempFolder.make(cleanup).toRealPath();
        WorkingCopy repository = new WorkingCopy(console.directory(), folder, cleanup);
        repository.include(options.build().included());
        Commit now = new Commit("the working tree", repository.snapshot(excluded(folder), console::note));
        BaseChoice.Base chosen = choice.choose(repository, now.hash());
        console.say("Comparing the working tree with " + chosen.description());
        Commit base = new Commit(chosen.name(), chosen.hash());
        if (repository.changedFiles(base.hash(), now.hash()).isEmpty() && own.isEmpty()) {
            console.note(
                    "nothing has changed since " + base.name() + ", so this run only fills the cache. Ctrl-C stops it");
        }
        CommitMessages accepting = CommitMessages.of(repository.messagesSince(base.hash()));
        accepting.warnings().forEach(console::note);
        SuiteCache cache = new SuiteCache(repository, console.environment(), console::note);
        Checkout checkout = new Checkout(repository, folder, options, cleanup, console.progress());
        ChangedFiles changes = new ChangedFiles(repository.changedFiles(base.hash(), now.hash()));
        // the working tree is a base once it is committed, but a pull request's is counted again after its merge
        boolean becomesBase =
                new BuildEvent(console.environment()).pullRequest().isEmpty();
        // limits, the strict gate and hot methods also judge small growth in code that has not changed
        boolean judgesOnlyChange = options.checks().limits().isEmpty()
                && !options.checks().strict()
                && options.checks().hot().isEmpty()
                && !HotMethodSelection.anyDirectiveIn(repository, now)
                && !HotMethodSelection.anyDirectiveIn(repository, base);
        TestComparison.Branch branch = new TestComparison.Branch(base, now, changes, becomesBase, judgesOnlyChange);
        CommitComparison comparison =
                new CommitComparison(new TestComparison(checkout, branch, options, cache, folder, own), findings);
        // the notes on the base come first, because a failure has room for only a few notes
        List<String> first = chosen.notes();
        if (options.shard().isPresent()) {
            ShardResult.Request request = Shards.request(repository, base, now, options);
            findings.settleWith(draft -> comparison.settleShard(draft.afterWarnings(first), request));
        } else {
            findings.settleWith(draft -> accepting
                    .applyTo(draft)
                    .afterWarnings(first)
                    .finishCheck(options.checks().requireChecked()));
        }
        return comparison;
    }

    private List<Path> excluded(Path scratch) throws IOException {
        List<Path> all = new ArrayList<>(outputs);
        new ResultCache(console().environment()).root().ifPresent(all::add);
        List<Path> real = new ArrayList<>(List.of(scratch));
        for (Path path : all) {
            real.add(path.toFile().getCanonicalFile().toPath());
        }
        return real;
    }

    private Console console() {
        return meter.session().console();
    }
}
