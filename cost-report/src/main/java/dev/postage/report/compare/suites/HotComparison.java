package dev.postage.report.compare.suites;

import dev.postage.report.compare.sides.Findings;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Compares what the hot methods cost in the first runs, and turns that into questions for the {@link Recount}. */
record HotComparison(SuiteComparison comparison, Experiment experiment) {

    /**
     * @param modules the verdicts on the first runs
     * @param mayRun false if no further run could change the exit code
     * @param findings gets a note if the base's tests cannot run
     */
    List<HotQuestion> questions(List<ModuleVerdict> modules, OldVersions old, boolean mayRun, Findings findings)
            throws InterruptedException {
        List<HotQuestion> questions = new ArrayList<>();
        if (comparison.change().hot().all().isEmpty()) {
            return questions;
        }
        for (ModuleVerdict module : modules) {
            HotSamples reader = new HotSamples(comparison, module, experiment.ported());
            questions.add(reader.aboutRows(
                    module, Predicate.not(old.decidedIn(module.module())::contains), /* ofOldTests= */ false));
            OldVersions.Trial trial = old.trials().get(module.module());
            if (trial != null) {
                questions.add(reader.aboutRows(trial.old(), trial.replaced()::containsKey, /* ofOldTests= */ true));
            }
            if (!module.verdict().isCompared()) {
                continue;
            }
            // any test may feed the background threads, so the base's must run if today's differ
            if (module.unsharedTests(comparison.before()).isEmpty()) {
                questions.add(reader.aboutBackground(module.verdict().cost(), /* ofOldTests= */ false));
            } else if (mayRun && isAffectedInBackground(module) && experiment.hasOldTests(module)) {
                runOldTests(module, findings)
                        .ifPresent(later -> questions.add(reader.aboutBackground(later, /* ofOldTests= */ true)));
            }
        }
        // the merge may find that nothing pays for a trade, and it cannot count again
        return comparison.terms().inShard() ? questions : traded(questions, comparison);
    }

    /** Lets a method's savings in some tests pay for its growth in others. A shard assumes that they do. */
    static List<HotQuestion> traded(List<HotQuestion> questions, SuiteComparison comparison) {
        if (comparison.terms().strict()) {
            return questions;
        }
        Map<MethodKey, Long> addedPs = new HashMap<>();
        questions.forEach(question -> question.samples()
                .forEach((place, sample) -> addedPs.merge(place.method(), sample.addedPs(), Long::sum)));
        if (comparison.terms().inShard()) {
            addedPs.replaceAll((_, _) -> 0L);
        }
        return questions.stream().map(question -> question.traded(addedPs)).toList();
    }

    private boolean isAffectedInBackground(ModuleVerdict module) {
        SavedMethodCosts base = comparison.before().methodCosts();
        Set<MethodKey> ran =
                base.backgroundOf(module.origin(), comparison.edits()).keySet();
        return comparison.change().hot().areAffectedIn(ran, comparison.edits());
    }

    private Optional<SuiteCost> runOldTests(ModuleVerdict module, Findings findings) throws InterruptedException {
        try {
            Experiment.Tests all =
                    new Experiment.Tests("to check hot methods with equal tests", List.of(module), Set.of(), Set.of());
            return Optional.ofNullable(experiment.runOnNewCode(all).get(module.module()))
                    .filter(run -> experiment.hasNoOtherTests(module.module(), run));
        } catch (LaunchException | IOException e) {
            findings.explain("The tests of " + comparison.base() + " could not run on the new code: "
                    + e.getMessage().replace('\n', ' '));
            return Optional.empty();
        }
    }
}
