package dev.postage.report.compare.suites;

import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import dev.postage.report.verdict.overall.BackgroundSuspects;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Counts all that is about to fail once more, on both sides. Each round asks for one pair of runs for all the questions
 * that it can answer, and each row takes its result from the first round that settles it.
 *
 * <p>A row fails only if it again grows by more than its limit allowed in the first runs. A test that went from 10,000
 * to 15,000 instructions was allowed 3,000 more, so its second runs must differ by more than 3,000.
 *
 * <p>Files outside the checkout survive between runs, so a test may find its earlier result and skip the changed
 * method. Such a run is ignored. If a row cannot be counted again, growth in changed code still fails, and growth
 * elsewhere gives exit code 4.
 */
record Recount(Inquiry inquiry) {
    /** From the cheapest to the last resort. */
    private enum Round {
        /** The suspects' classes. That can confirm growth but not clear it, since other tests may prepare it. */
        CLASSES,

        /** The base's tests, so that adding, editing or deleting a test moves no work to another. */
        OLD_TESTS,

        /** Only the tests that both commits share, if the base's tests cannot run on the new code. */
        SHARED_TESTS,

        ALL_TESTS
    }

    /** Something in one module that is about to fail. It only gets to see the runs that are fit to settle it. */
    sealed interface Question<Q extends Question<Q>> permits RowQuestion, HotQuestion {
        ModuleVerdict first();

        /** Whether the question is about the base's tests on the new code. */
        boolean ofOldTests();

        /** The rows that have yet to be settled. */
        List<JudgedTest> open();

        boolean isOpenInBackground();

        Q after(Answer answer) throws IOException, LimitException;
    }

    /**
     * A second run of a module at both commits, without any test that the first runs lacked.
     *
     * @param later the module on the new code
     * @param rows the open rows that did the same work again
     * @param whole false if only some classes ran, which can confirm growth but not clear it
     */
    record Answer(Runs.Counted counted, SuiteCost later, Rerun.OfBothCommits rows, boolean whole) {}

    /**
     * All that is asked, with the answers so far.
     *
     * @param inBackground the modules in which the background's suspects ran
     * @param problem why the latest round that failed did so
     */
    record Questions(
            List<RowQuestion> ofRows,
            List<HotQuestion> ofHotMethods,
            BackgroundSuspects background,
            List<ModuleVerdict> inBackground,
            Optional<String> problem) {
        private Stream<Question<?>> all() {
            return Stream.concat(ofRows.stream(), ofHotMethods.stream());
        }
    }

    /** @param runsAnyway whether another question needs the round, so that joining it takes no further build */
    private record Plan(Round round, boolean oldTests, boolean runsAnyway) {}

    /** The rounds, in their order. */
    List<RunRequest.Asker<Questions>> rounds() {
        List<RunRequest.Asker<Questions>> rounds = new ArrayList<>();
        for (Round round : Round.values()) {
            rounds.add(questions -> ask(round, questions));
        }
        return rounds;
    }

    private Optional<RunRequest<Questions>> ask(Round round, Questions questions) {
        Plan plan = plan(round, questions);
        List<ModuleVerdict> inBackground = isDue(plan, questions.background())
                ? questions.inBackground().stream()
                        .filter(each -> !plan.oldTests() || inquiry.hasOldTests(each))
                        .toList()
                : List.of();
        List<ModuleVerdict> modules = Stream.concat(
                        questions.all().filter(each -> isDue(plan, each)).map(Question::first), inBackground.stream())
                .toList();
        if (modules.isEmpty() || (round == Round.CLASSES && savesNothing(plan, questions))) {
            return Optional.empty();
        }
        List<JudgedTest> rows =
                questions.all().flatMap(each -> due(plan, each).stream()).toList();
        return RunRequest.of(
                runs(plan, modules, rows),
                result -> new Questions(
                        answered(questions.ofRows(), plan, result),
                        answered(questions.ofHotMethods(), plan, result),
                        answered(questions.background(), inBackground, result),
                        questions.inBackground(),
                        result.problem().or(questions::problem)));
    }

    private BackgroundSuspects answered(BackgroundSuspects suspects, List<ModuleVerdict> modules, Runs.Counted result) {
        if (modules.isEmpty()
                || result.problem().isPresent()
                || modules.stream().anyMatch(each -> each.verdict().isCompared() && !inquiry.isFit(result, each))) {
            return suspects;
        }
        BackgroundCosts costs = new BackgroundCosts(inquiry.comparison().edits());
        return suspects.after(costs.workload(modules, SavedMethodCosts.of(result.earlier()), result.later()));
    }

    private Plan plan(Round round, Questions questions) {
        Plan withOldTests = new Plan(round, /* oldTests= */ true, /* runsAnyway= */ false);
        boolean oldTests = round == Round.OLD_TESTS
                || (round == Round.CLASSES
                        && questions.all().anyMatch(each -> each.ofOldTests() && isDue(withOldTests, each)));
        Plan alone = new Plan(round, oldTests, /* runsAnyway= */ false);
        return new Plan(round, oldTests, questions.all().anyMatch(each -> isDue(alone, each)));
    }

    /** Whether whole modules have to run in any case: for the background, or if only hot methods ask, for those. */
    private boolean savesNothing(Plan plan, Questions questions) {
        return !questions.background().open().isEmpty()
                || (questions.ofRows().stream().noneMatch(each -> isDue(plan, each))
                        && questions
                                .all()
                                .anyMatch(each -> each.isOpenInBackground()
                                        || due(plan, each).size() < each.open().size()));
    }

    private boolean isDue(Plan plan, Question<?> question) {
        return !due(plan, question).isEmpty()
                || (question.isOpenInBackground() && plan.round() != Round.CLASSES && suits(plan, question, List.of()));
    }

    private List<JudgedTest> due(Plan plan, Question<?> question) {
        List<JudgedTest> open = question.open().stream()
                .filter(row -> plan.round() != Round.CLASSES
                        || canRunAlone(row, question.first().verdict()))
                .toList();
        if (!open.isEmpty() && plan.oldTests() && !question.ofOldTests()) {
            // the base's class files have the old constants
            SuiteChanges changes = question.first().changes();
            open = open.stream()
                    .filter(row -> !changes.isRecompiled(OwnGrowth.of(row)))
                    .toList();
        }
        return open.isEmpty() || suits(plan, question, open) ? open : List.of();
    }

    /** Whether the round runs the version of the tests that a question about these rows needs. */
    private boolean suits(Plan plan, Question<?> question, List<JudgedTest> rows) {
        List<ModuleVerdict> module = List.of(question.first());
        if (plan.oldTests() ? !inquiry.hasOldTests(question.first()) : question.ofOldTests()) {
            return false;
        }
        return switch (plan.round()) {
            case CLASSES, ALL_TESTS -> true;
            case OLD_TESTS, SHARED_TESTS ->
                question.ofOldTests()
                        || !unshared(module, rows).isEmpty()
                        || (plan.runsAnyway() && unshared(module, List.of()).isEmpty());
        };
    }

    /**
     * Growth outside the changed code is more often noise, and confirming it in two ways would double the odds of a
     * false failure.
     */
    private static boolean canRunAlone(JudgedTest row, JudgedSuite verdict) {
        return isInTestClass(row.cost())
                && verdict.causes().stream()
                        .noneMatch(
                                cause -> cause.unmeasured().contains(row.cost().method()));
    }

    private static boolean isInTestClass(TestCost row) {
        return row.row().kind() == RowKind.TEST || row.isSetUp();
    }

    /** The classes that run these rows; empty if whole modules must. */
    static Set<String> classesOf(List<TestCost> rows) {
        return rows.stream().allMatch(Recount::isInTestClass)
                ? ReportedTest.classesOf(rows.stream()
                        .map(row -> new ReportedTest("", row.method().className(), ""))
                        .toList())
                : Set.of();
    }

    /**
     * Whether the background suspects can be counted again in this round. Any test may feed the background, so it needs
     * the same tests of whole modules on both sides.
     */
    private static boolean isDue(Plan plan, BackgroundSuspects background) {
        return !background.open().isEmpty()
                && (background.sameTests()
                        ? plan.round() == Round.ALL_TESTS || (plan.runsAnyway() && plan.round() != Round.CLASSES)
                        : plan.round() == Round.OLD_TESTS);
    }

    private Runs runs(Plan plan, List<ModuleVerdict> modules, List<JudgedTest> rows) {
        Set<String> classes = plan.round() == Round.CLASSES
                ? classesOf(rows.stream().map(JudgedTest::cost).toList())
                : Set.of();
        String why = classes.isEmpty() ? "to confirm a higher cost among all tests" : "to confirm a higher cost";
        Runs runs = new Runs(why, plan.oldTests() ? Runs.Tests.OLD : Runs.Tests.OWN, modules, classes);
        return plan.oldTests() || plan.round() == Round.ALL_TESTS
                ? runs
                : runs.without(unshared(modules, rows).stream());
    }

    private Set<String> unshared(List<ModuleVerdict> modules, List<JudgedTest> suspects) {
        Set<String> tests = new TreeSet<>();
        modules.forEach(
                module -> tests.addAll(module.unsharedTests(inquiry.comparison().before())));
        suspects.forEach(row -> tests.remove(TestCost.nameOf(row.cost().method())));
        return tests;
    }

    private <Q extends Question<Q>> List<Q> answered(List<Q> questions, Plan plan, Runs.Counted result)
            throws IOException, LimitException {
        List<Q> answered = new ArrayList<>();
        for (Q question : questions) {
            answered.add(
                    isDue(plan, question) && inquiry.isFit(result, question.first())
                            ? question.after(answer(question, plan, result))
                            : question);
        }
        return answered;
    }

    private Answer answer(Question<?> question, Plan plan, Runs.Counted result) {
        ModuleVerdict first = question.first();
        return new Answer(
                result,
                result.later().get(first.module()),
                inquiry.rerun(first, due(plan, question), result),
                plan.round() != Round.CLASSES);
    }
}
