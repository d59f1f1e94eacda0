package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.result.Note;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.Suspects;
import dev.postage.report.verdict.overall.BackgroundRule;
import dev.postage.report.verdict.overall.BackgroundSuspects;
import dev.postage.report.verdict.suite.EditedTests;
import dev.postage.report.verdict.suite.SameTestVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Settles what the first runs of two commits leave open. An edited test is decided by its version at the base, and all
 * that is then about to fail is counted again.
 *
 * <p>For an old test, the base supplies the compiled tests, their helpers and their data, and the working tree supplies
 * the main code, the resources, the libraries and the build. An edited test that has grown runs with its whole module.
 * One that is only needed to check a method runs with its class. None of these runs is cached.
 *
 * @param first the verdict on each module's first run
 * @param mayRun false if the exit code is already certain, so that no further run could change it
 */
record OpenQuestions(SuiteComparison comparison, List<ModuleVerdict> first, Experiment experiment, boolean mayRun) {
    private static final int MAX_NAMED = 3;

    /**
     * @param verdicts by module
     * @param workloads what the changed methods cost in the tests and on other threads
     */
    record Settled(Map<String, JudgedSuite> verdicts, List<MethodWorkload> workloads) {}

    /** @param findings gets notes on what could not be settled */
    Settled settle(Findings findings) throws IOException, LimitException, InterruptedException {
        OldVersions old = oldVersions();
        BackgroundCosts background = new BackgroundCosts(comparison.edits());
        MethodWorkload onOtherThreads = background.workload(
                first, comparison.before().methodCosts(), comparison.now().suites());
        List<HotQuestion> hot = new HotComparison(comparison, experiment).questions(first, old, mayRun, findings);
        Recount.Questions asked = questions(old, hot, onOtherThreads);
        Recount.Questions answers = mayRun ? new Recount(comparison, experiment).settle(asked) : asked;
        HotSummary hotMethods = HotSummary.of(comparison, answers.ofHotMethods());
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>();
        for (RowQuestion question : answers.ofRows()) {
            String module = question.first().module();
            verdicts.put(
                    module,
                    question.ofOldTests()
                            ? new SameTestVerdict(
                                            hotMethods.verdictOn(question),
                                            old.trials().get(module).replaced())
                                    .applyTo(verdicts.get(module))
                            : hotMethods.verdictOn(question));
        }
        BackgroundSuspects suspects = answers.background();
        MethodWorkload compared = suspects.applyTo(onOtherThreads);
        verdicts.replaceAll((_, verdict) ->
                verdict.withBackground(background.compared(verdict.cost().code(), compared)));
        noteUnsettled(answers, suspects).ifPresent(findings::warn);
        noteOldVersions(old, verdicts, findings);
        if (!comparison.change().hot().all().isEmpty()) {
            findings.addAll(hotMethods.methods());
        }
        first.stream()
                .filter(module -> comparison.terms().inShard()
                        && module.verdict().isCompared()
                        && !new Suspects(module.changes()).unlinked().isEmpty())
                .forEach(module -> findings.modulesWithSuspects().add(module.module()));
        MethodWorkload tests = inTests(verdicts, old);
        boolean mayPass = mayRun
                && !hotMethods.fails()
                && verdicts.values().stream()
                        .allMatch(verdict -> verdict.suspects().isEmpty());
        return new Settled(
                verdicts,
                List.of(mayPass ? new GainCheck(comparison, experiment, first, old).applyTo(tests) : tests, compared));
    }

    private OldVersions oldVersions() throws IOException, LimitException, InterruptedException {
        OldVersions none = OldVersions.none(comparison.before(), Optional.empty());
        if (!mayRun) {
            return none;
        }
        Map<String, JudgedSuite> verdicts =
                first.stream().collect(Collectors.toMap(ModuleVerdict::module, ModuleVerdict::verdict));
        Predicate<MethodKey> unchecked = EditedTests.uncheckedIn(
                () -> inTests(verdicts, none), comparison.terms().inShard());
        Edits edits = comparison.edits();
        Predicate<Set<MethodKey>> matters = ran -> comparison.change().hot().areAffectedIn(ran, edits)
                || ran.stream().anyMatch(method -> edits.methods().containsKey(method) && unchecked.test(method));
        List<OldVersions.Request> requests = first.stream()
                .map(module -> new OldVersions.Request(
                        module,
                        EditedTests.toDecide(module.verdict(), module.judge().commit(), matters, module::changes)))
                .filter(request -> !request.rows().isEmpty() && experiment.hasOldTests(request.module()))
                .toList();
        return requests.isEmpty() ? none : OldVersions.of(requests, comparison, experiment);
    }

    private Recount.Questions questions(OldVersions old, List<HotQuestion> hot, MethodWorkload onOtherThreads) {
        List<RowQuestion> ofRows = new ArrayList<>();
        first.forEach(module -> ofRows.add(RowQuestion.about(
                module, Predicate.not(old.decidedIn(module.module())::contains), /* ofOldTests= */ false)));
        old.trials()
                .values()
                .forEach(trial -> ofRows.add(
                        RowQuestion.about(trial.old(), trial.replaced()::containsKey, /* ofOldTests= */ true)));
        // only the merge can tell whether a doubling is large enough to fail, and it cannot count again
        boolean anyDoubling = comparison.terms().strict() || comparison.terms().inShard();
        Set<MethodKey> methods = BackgroundRule.suspects(onOtherThreads, anyDoubling);
        List<ModuleVerdict> modules = new BackgroundCosts(comparison.edits()).running(methods, first);
        return new Recount.Questions(
                ofRows,
                hot,
                BackgroundSuspects.of(
                        methods, modules.stream().map(ModuleVerdict::verdict).toList(), anyDoubling),
                modules,
                mayRun ? Optional.empty() : Optional.of("a test or module fails, so nothing ran again"));
    }

    private MethodWorkload inTests(Map<String, JudgedSuite> verdicts, OldVersions old) {
        SavedMethodCosts saved = comparison.before().methodCosts();
        return new SavedMethodCosts(old.methods(), saved.rows(), saved.background())
                .comparedWith(
                        verdicts,
                        first.stream().collect(Collectors.toMap(ModuleVerdict::module, old::baseOf)),
                        comparison.edits());
    }

    private static Optional<String> noteUnsettled(Recount.Questions answers, BackgroundSuspects background) {
        List<String> names = Stream.of(
                        answers.ofRows().stream()
                                .flatMap(each -> each.open().stream())
                                .map(row -> row.cost().method()),
                        answers.ofHotMethods().stream().flatMap(HotQuestion::openMethods),
                        background.open().stream().sorted())
                .flatMap(some -> some)
                .map(TestCost::nameOf)
                .distinct()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("Could not be counted again at both commits, so chance was not ruled out: "
                        + PlainText.abridged(names, "; ", MAX_NAMED, "test") + ". Run the command again."
                        + answers.problem()
                                .map(reason -> " The last attempt failed: " + reason)
                                .orElse(""));
    }

    private void noteOldVersions(OldVersions old, Map<String, JudgedSuite> verdicts, Findings findings) {
        String base = comparison.base();
        old.problem()
                .ifPresent(reason ->
                        findings.explain("The tests of " + base + " could not run on the new code: " + reason));
        List<String> decided = shortNames(old.trials().keySet().stream()
                .flatMap(module -> old.decidedIn(module).stream())
                .sorted());
        if (!decided.isEmpty()) {
            boolean fails = old.trials().keySet().stream()
                    .anyMatch(module -> !verdicts.get(module).suspects().isEmpty());
            String text = "Tests were edited, so their version at " + base + " was counted on both sides: "
                    + PlainText.abridged(decided, "; ", MAX_NAMED, "test") + ".";
            findings.add(new Note(Note.Topic.OTHER, text, /* inBackground= */ !fails));
        }
        List<String> open = shortNames(verdicts.values().stream()
                .flatMap(verdict -> verdict.tests().stream())
                .filter(row -> mayRun && row.editedGrowth().isPresent())
                .map(row -> row.cost().method()));
        if (!open.isEmpty()) {
            findings.warn("The tests of " + base
                    + " cannot decide this, because they do not run on the new code, or miss its new work: "
                    + PlainText.abridged(open, "; ", 1, "test") + ".");
        }
    }

    private static List<String> shortNames(Stream<MethodKey> rows) {
        return rows.map(TestCost::nameOf).map(ShortNames::withoutPackage).toList();
    }
}
