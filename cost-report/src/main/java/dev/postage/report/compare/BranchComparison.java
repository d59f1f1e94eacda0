package dev.postage.report.compare;

import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.CommitOptions;
import dev.postage.report.compare.builds.InPlaceBuild;
import dev.postage.report.compare.builds.Steps;
import dev.postage.report.compare.cache.SuiteCache;
import dev.postage.report.compare.git.BaseChoice;
import dev.postage.report.compare.git.BuildEvent;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.git.WorkingCopy;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.suites.ChangedFiles;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.document.Account;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ShardResult;
import dev.postage.report.document.Upgrade;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.TempFolder;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.verdict.LimitException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares a working tree with its base, from choosing that commit to settling the exit code.
 *
 * @param directory a folder in the user's repository
 * @param outputs the files that the command writes, which are no part of the user's change
 * @param chosenBase is told how the base was chosen, before anything is built
 * @param steps is told what is being built or tested
 * @param verdicts is told each verdict that is known before the end
 */
public record BranchComparison(
        Path directory,
        Map<String, String> environment,
        List<Path> outputs,
        Cleanup cleanup,
        Consumer<String> chosenBase,
        Steps steps,
        Findings.Verdicts verdicts) {

    /**
     * Returns the final report, in which the costs that commit messages accept are waived. If the thread is interrupted, it
     * has the verdicts up to then, and a failure that names what is missing.
     *
     * @param setupHelp a command that explains how to write a first scenario
     * @throws ConfigurationException if a {@code postage.yaml} is invalid
     * @throws LimitException if a limit cannot apply
     * @throws LaunchException if there is no base, or a side cannot be built or measured
     */
    public ReportDocument compare(BaseChoice choice, CommitOptions options, SideMeter meter, String setupHelp)
            throws ConfigurationException, LimitException, LaunchException, IOException, InterruptedException {
        Findings findings = new Findings(verdicts, List.of("comparison"));
        try {
            return findings.unlessStopped(
                    options.inPlace()
                            ? compareInPlace(choice, options, meter, findings, setupHelp)
                            : prepared(choice, options, meter, findings, Optional.empty())
                                    .compare(meter, setupHelp));
        } catch (Exception e) {
            if (Findings.isStop(e)) {
                return findings.stopped();
            }
            throw e;
        }
    }

    /** Whatever keeps Postage from comparing, the user gets their build, and only that can end with a failure. */
    private ReportDocument compareInPlace(
            BaseChoice choice, CommitOptions options, SideMeter meter, Findings findings, String setupHelp)
            throws ConfigurationException, LimitException, LaunchException, IOException, InterruptedException {
        InPlaceBuild own = new InPlaceBuild(directory, options.buildArguments(), environment, steps, cleanup);
        try {
            return prepared(choice, options, meter, findings, Optional.of(own)).compare(meter, setupHelp);
        } catch (LaunchException | IOException | RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            own.finish();
            throw LaunchException.notComparable("your build passed, but its cost was not checked: "
                    + (e instanceof LaunchException ? e.getMessage() : e.toString()));
        }
    }

    private CommitComparison prepared(
            BaseChoice choice, CommitOptions options, SideMeter meter, Findings findings, Optional<InPlaceBuild> own)
            throws LimitException, LaunchException, IOException, InterruptedException {
        steps.detail("reading the repository");
        Path folder = TempFolder.make(cleanup).toRealPath();
        WorkingCopy repository = new WorkingCopy(directory, folder, cleanup);
        repository.include(options.included());
        Commit now = new Commit("the working tree", repository.snapshot(excluded(folder), meter.engines()::note));
        BaseChoice.Base chosen = choice.choose(repository, now.hash());
        chosenBase.accept(chosen.description());
        Commit base = new Commit(chosen.name(), chosen.hash());
        if (repository.changedFiles(base.hash(), now.hash()).isEmpty() && own.isEmpty()) {
            meter.engines()
                    .note("nothing has changed since " + base.name()
                            + ", so this run only fills the cache. Ctrl-C stops it");
        }
        CommitMessages accepting = CommitMessages.of(repository.messagesSince(base.hash()));
        accepting.warnings().forEach(meter.engines()::note);
        SuiteCache cache = new SuiteCache(repository, environment, meter.engines()::note);
        Checkout checkout = new Checkout(repository, folder, options, cleanup, steps);
        ChangedFiles changes = new ChangedFiles(repository.changedFiles(base.hash(), now.hash()));
        // the working tree is a base once it is committed, but a pull request's is counted again after its merge
        boolean becomesBase = new BuildEvent(environment).pullRequest().isEmpty();
        CommitComparison comparison = new CommitComparison(
                new TestComparison(checkout, base, now, changes, options, cache, folder, own, becomesBase), findings);
        if (options.shard().isPresent()) {
            ShardResult.Request request = Shards.request(repository, base, now, options);
            findings.settleWith(report -> comparison.settleShard(withNotes(chosen.notes(), report), request));
        } else {
            findings.settleWith(report -> new Account(withNotes(chosen.notes(), accepting.applyTo(report)))
                    .settled(options.requireChecked()));
        }
        return comparison;
    }

    private List<Path> excluded(Path scratch) throws IOException {
        List<Path> all = new ArrayList<>(outputs);
        new ResultCache(environment).root().ifPresent(all::add);
        List<Path> real = new ArrayList<>(List.of(scratch));
        for (Path path : all) {
            real.add(path.toFile().getCanonicalFile().toPath());
        }
        return real;
    }

    /** The notes on the base come first, because a failure has room for only a few notes. */
    private static ReportDocument withNotes(List<String> notes, ReportDocument report) {
        Upgrade upgrade = report.upgrade().orElseThrow();
        List<String> all = new ArrayList<>(notes);
        all.addAll(upgrade.notes());
        return report.of(upgrade.withNotes(all, upgrade.background()));
    }
}
