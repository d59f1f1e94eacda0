package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Compares what the hot methods cost in the first runs, and turns that into questions for the {@link Recount}. */
final class HotComparison {
    private HotComparison() {}

    /** Any test may feed the background threads, so the base's must run if today's differ. */
    static Optional<RunRequest<Inquiry>> inBackground(Inquiry known) {
        SuiteComparison comparison = known.comparison();
        List<ModuleVerdict> modules = known.first().stream()
                .filter(module -> !comparison.change().hot().all().isEmpty()
                        && module.verdict().isCompared())
                .filter(module -> known.hasOldTests(module)
                        && !module.unsharedTests(comparison.before()).isEmpty()
                        && isAffectedInBackground(module, comparison))
                .toList();
        if (modules.isEmpty()) {
            return Optional.empty();
        }
        Runs runs = new Runs("to check hot methods with equal tests", Runs.Tests.OLD_ON_NEW_CODE, modules, Set.of());
        return RunRequest.of(runs, result -> {
            Map<String, SuiteCost> usable = new HashMap<>(result.later());
            usable.entrySet().removeIf(run -> !known.hasNoOtherTests(run.getKey(), run.getValue()));
            return known.withBackground(usable).noting(OldVersions.noteOn(result.problem(), comparison));
        });
    }

    static List<HotQuestion> questions(Inquiry known) {
        SuiteComparison comparison = known.comparison();
        List<HotQuestion> questions = new ArrayList<>();
        if (comparison.change().hot().all().isEmpty()) {
            return questions;
        }
        for (ModuleVerdict module : known.first()) {
            HotSamples reader = new HotSamples(comparison, module);
            Set<MethodKey> decided = known.old().decidedIn(module.module());
            questions.add(reader.aboutRows(module, Predicate.not(decided::contains), /* ofOldTests= */ false));
            OldVersions.Trial trial = known.old().trials().get(module.module());
            if (trial != null) {
                questions.add(reader.aboutRows(trial.old(), trial.replaced()::containsKey, /* ofOldTests= */ true));
            }
            if (known.background().containsKey(module.module())) {
                questions.add(reader.aboutBackground(known.background().get(module.module()), /* ofOldTests= */ true));
            } else if (module.verdict().isCompared()
                    && module.unsharedTests(comparison.before()).isEmpty()) {
                questions.add(reader.aboutBackground(module.verdict().cost(), /* ofOldTests= */ false));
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

    private static boolean isAffectedInBackground(ModuleVerdict module, SuiteComparison comparison) {
        SavedMethodCosts base = comparison.before().methodCosts();
        Set<MethodKey> ran =
                base.backgroundOf(module.origin(), comparison.edits()).keySet();
        return comparison.change().hot().areAffectedIn(ran, comparison.edits());
    }
}
