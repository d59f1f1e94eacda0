package dev.postage.report.compare.suites;

import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.Note;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.Suspects;
import dev.postage.report.verdict.overall.BackgroundRule;
import dev.postage.report.verdict.overall.BackgroundSuspects;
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
 * Settles what the first runs of two commits leave open. Each rule may ask for runs, and only this class has them
 * made. None of them is cached.
 *
 * @param mayRun false if the exit code is already certain, so that no further run could change it
 */
record OpenQuestions(Experiment experiment, boolean mayRun) {
    private static final int MAX_NAMED = 3;

    /** The rules that find equal tests with equal data for both commits. */
    private static final List<RunRequest.Asker<Inquiry>> EQUAL_WORK = List.of(
            EqualData::seeded,
            EqualData::varying,
            OldVersions::inTheirClasses,
            OldVersions::inTheirModules,
            NewTests::onTheBase,
            NewTests::again,
            HotComparison::inBackground);

    /**
     * @param verdicts by module
     * @param workloads what the changed methods cost in the tests and on other threads
     * @param withSuspects the modules of a shard whose tests ran a change that may explain the growth of any of them
     */
    record Settled(
            Map<String, JudgedSuite> verdicts,
            List<MethodWorkload> workloads,
            List<HotMethod> hotMethods,
            Set<String> withSuspects,
            List<Note> notes) {}

    /** Finds equal work, recounts all that is then about to fail, and confirms the gains of a change that passes. */
    Settled settle(Inquiry firstRuns) throws IOException, LimitException, InterruptedException {
        Inquiry inquiry = answer(firstRuns, EQUAL_WORK);
        SuiteComparison comparison = inquiry.comparison();
        BackgroundCosts background = new BackgroundCosts(comparison.edits());
        MethodWorkload onOtherThreads = background.workload(
                inquiry.first(),
                comparison.before().methodCosts(),
                comparison.now().suites());

        Recount.Questions answers = answer(questions(inquiry, onOtherThreads), new Recount(inquiry).rounds());
        HotSummary hot = HotSummary.of(comparison, answers.ofHotMethods());
        MethodWorkload inBackground = answers.background().applyTo(onOtherThreads);
        Map<String, JudgedSuite> verdicts = verdicts(inquiry, answers, hot);
        verdicts.replaceAll((_, verdict) ->
                verdict.withBackground(background.compared(verdict.cost().code(), inBackground)));

        MethodWorkload inTests = inquiry.inTests(verdicts);
        if (!hot.fails()
                && verdicts.values().stream()
                        .allMatch(verdict -> verdict.suspects().isEmpty())) {
            inTests = answer(inTests, List.of(new GainCheck(inquiry)::ask));
        }
        return new Settled(
                verdicts,
                List.of(inTests, inBackground),
                comparison.change().hot().all().isEmpty() ? List.of() : hot.methods(),
                modulesWithSuspects(inquiry),
                notes(inquiry, answers, verdicts));
    }

    private <S> S answer(S start, List<RunRequest.Asker<S>> rules)
            throws IOException, LimitException, InterruptedException {
        S known = start;
        for (RunRequest.Asker<S> rule : rules) {
            Optional<RunRequest<S>> request = mayRun ? rule.ask(known) : Optional.empty();
            if (request.isPresent()) {
                known = request.get()
                        .conclusion()
                        .from(experiment.make(request.get().runs()));
            }
        }
        return known;
    }

    private Recount.Questions questions(Inquiry inquiry, MethodWorkload onOtherThreads) {
        SuiteComparison comparison = inquiry.comparison();
        OldVersions old = inquiry.old();
        List<RowQuestion> ofRows = new ArrayList<>();
        for (ModuleVerdict module : inquiry.first()) {
            Set<MethodKey> decided = old.decidedIn(module.module());
            ofRows.add(RowQuestion.about(module, Predicate.not(decided::contains), /* ofOldTests= */ false));
        }
        for (OldVersions.Trial trial : old.trials().values()) {
            ofRows.add(RowQuestion.about(trial.old(), trial.replaced()::containsKey, /* ofOldTests= */ true));
        }
        // only the merge can tell whether a doubling is large enough to fail, and it cannot count again
        boolean anyDoubling = comparison.terms().strict() || comparison.terms().inShard();
        Set<MethodKey> methods = BackgroundRule.suspects(onOtherThreads, anyDoubling);
        List<ModuleVerdict> modules = new BackgroundCosts(comparison.edits()).running(methods, inquiry.first());
        return new Recount.Questions(
                ofRows,
                HotComparison.questions(inquiry),
                BackgroundSuspects.of(
                        methods, modules.stream().map(ModuleVerdict::verdict).toList(), anyDoubling),
                modules,
                mayRun ? Optional.empty() : Optional.of("a test or module fails, so nothing ran again"));
    }

    private static Map<String, JudgedSuite> verdicts(Inquiry inquiry, Recount.Questions answers, HotSummary hot)
            throws IOException, LimitException {
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>();
        for (RowQuestion question : answers.ofRows()) {
            String module = question.first().module();
            JudgedSuite verdict = hot.verdictOn(question);
            if (question.ofOldTests()) {
                verdict = new SameTestVerdict(
                                verdict, inquiry.old().trials().get(module).replaced())
                        .applyTo(verdicts.get(module));
            }
            verdicts.put(module, verdict);
        }
        for (Map.Entry<String, JudgedSuite> module : verdicts.entrySet()) {
            module.setValue(inquiry.newTests().applyTo(module.getKey(), module.getValue()));
        }
        return verdicts;
    }

    private static Set<String> modulesWithSuspects(Inquiry inquiry) {
        return inquiry.first().stream()
                .filter(module -> inquiry.comparison().terms().inShard()
                        && module.verdict().isCompared()
                        && !new Suspects(module.changes()).unlinked().isEmpty())
                .map(ModuleVerdict::module)
                .collect(Collectors.toSet());
    }

    private List<Note> notes(Inquiry inquiry, Recount.Questions answers, Map<String, JudgedSuite> verdicts) {
        List<Note> notes = new ArrayList<>(inquiry.notes());
        noteUnsettled(answers).ifPresent(notes::add);
        String base = inquiry.comparison().base();
        OldVersions old = inquiry.old();
        noteOn(
                        "Tests were edited, so their version at " + base + " was counted on both sides",
                        old.trials().keySet().stream().flatMap(module -> old.decidedIn(module).stream()),
                        old.trials().keySet().stream().map(verdicts::get))
                .ifPresent(notes::add);
        Map<String, NewTests.Trial> added = inquiry.newTests().trials();
        noteOn(
                        "Only new tests run a changed method, so they were counted on " + base + " too",
                        added.values().stream().flatMap(trial -> trial.replaced().keySet().stream()),
                        added.keySet().stream().map(verdicts::get))
                .ifPresent(notes::add);
        List<String> open = shortNames(verdicts.values().stream()
                .flatMap(verdict -> verdict.tests().stream())
                .filter(row -> mayRun && row.editedGrowth().isPresent())
                .map(row -> row.cost().method()));
        if (!open.isEmpty()) {
            notes.add(Note.warning("The tests of " + base
                    + " cannot decide this, because they do not run on the new code, or miss its new work: "
                    + PlainText.abridged(open, "; ", 1, "test") + "."));
        }
        return notes;
    }

    /** A note on rows that another version has decided. It only matters to the reader if their modules fail. */
    private static Optional<Note> noteOn(String sentence, Stream<MethodKey> rows, Stream<JudgedSuite> modules) {
        List<String> names = shortNames(rows.sorted());
        boolean passes = modules.allMatch(verdict -> verdict.suspects().isEmpty());
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String text = sentence + ": " + PlainText.abridged(names, "; ", MAX_NAMED, "test") + ".";
        return Optional.of(new Note(Note.Topic.OTHER, text, /* inBackground= */ passes));
    }

    private static Optional<Note> noteUnsettled(Recount.Questions answers) {
        List<String> names = Stream.of(
                        answers.ofRows().stream()
                                .flatMap(each -> each.open().stream())
                                .map(row -> row.cost().method()),
                        answers.ofHotMethods().stream().flatMap(HotQuestion::openMethods),
                        answers.background().open().stream().sorted())
                .flatMap(some -> some)
                .map(TestCost::nameOf)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Note.warning("Could not be counted again at both commits, so chance was not ruled out: "
                + PlainText.abridged(names, "; ", MAX_NAMED, "test") + ". Run the command again."
                + answers.problem()
                        .map(reason -> " The last attempt failed: " + reason)
                        .orElse("")));
    }

    private static List<String> shortNames(Stream<MethodKey> rows) {
        return rows.map(TestCost::nameOf).map(ShortNames::withoutPackage).toList();
    }
}
