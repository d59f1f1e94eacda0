package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.account.BackgroundSuspects;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts all that is about to fail once more, on both sides. Each round is one {@link Experiment} for all the questions
 * that it can answer, and each row takes its result from the first round that settles it.
 */
record Recount(SuiteComparison comparison, Experiment experiment) {
    /** From the cheapest to the last resort. */
    private enum Round {
        /** The suspects' classes. That can confirm growth but not clear it, since other tests may prepare it. */
        CLASSES,

        /** The base's tests, so that adding, editing or deleting a test moves no work to another. */
        OLD_TESTS,

        /** The same by leaving tests out, if the base's cannot run on the new code. */
        SHARED_TESTS,

        ALL_TESTS
    }

    /**
     * The rows of a module that are about to fail.
     *
     * @param ofOldTests whether the verdict is on the base's tests on the new code
     * @param second the rows that have been settled, with their second counts
     */
    record Question(ModuleVerdict first, List<JudgedTest> rows, boolean ofOldTests, Map<MethodKey, JudgedTest> second) {
        static Question about(ModuleVerdict first, Predicate<MethodKey> rows, boolean ofOldTests) {
            List<JudgedTest> suspects = first.verdict().suspects().stream()
                    .filter(row -> rows.test(row.cost().method()))
                    .toList();
            return new Question(first, suspects, ofOldTests, Map.of());
        }

        /** No run can settle a test that fails. */
        List<JudgedTest> open() {
            return rows.stream()
                    .filter(row -> !second.containsKey(row.cost().method())
                            && !row.cost().isFailing())
                    .toList();
        }

        JudgedSuite verdict() throws IOException, LimitException {
            Rerun rerun = new Rerun.OfBothCommits(second);
            return rows.stream().allMatch(rerun::confirms)
                    ? first.verdict()
                    : first.judge().judge(rerun);
        }

        private Stream<GrowthCause> confirmedCauses() {
            return first.verdict().causes().stream()
                    .filter(cause -> cause.tests().stream().anyMatch(new Rerun.OfBothCommits(second)::confirms));
        }
    }

    /**
     * All that is asked, with the answers so far.
     *
     * @param inBackground the modules in which the background's suspects ran
     * @param runs those of the rounds so far
     * @param problem why the latest round that failed did so
     */
    record Questions(
            List<Question> ofRows,
            BackgroundSuspects background,
            List<ModuleVerdict> inBackground,
            List<Experiment.Result> runs,
            Optional<String> problem) {}

    Questions settle(Questions asked) throws InterruptedException {
        Questions questions = asked;
        for (Round round : Round.values()) {
            try {
                questions = play(round, questions);
            } catch (LaunchException | IOException e) {
                Optional<String> problem = Optional.of(e.getMessage().replace('\n', ' '));
                questions = new Questions(
                        questions.ofRows(),
                        questions.background(),
                        questions.inBackground(),
                        questions.runs(),
                        problem);
            }
        }
        return questions;
    }

    private Questions play(Round round, Questions questions) throws LaunchException, IOException, InterruptedException {
        boolean oldTests = round == Round.OLD_TESTS
                || (round == Round.CLASSES
                        && questions.ofRows().stream()
                                .anyMatch(each -> each.ofOldTests()
                                        && !due(round, each, true).isEmpty()));
        List<List<JudgedTest>> due = questions.ofRows().stream()
                .map(each -> due(round, each, oldTests))
                .toList();
        List<ModuleVerdict> modules = new ArrayList<>();
        IntStream.range(0, due.size())
                .filter(index -> !due.get(index).isEmpty())
                .forEach(index -> modules.add(questions.ofRows().get(index).first()));
        BackgroundSuspects background =
                questions.background().without(questions.ofRows().stream().flatMap(Question::confirmedCauses));
        List<ModuleVerdict> inBackground = isDue(round, background, !modules.isEmpty())
                ? questions.inBackground().stream()
                        .filter(each -> !oldTests || experiment.hasOldTests(each))
                        .toList()
                : List.of();
        modules.addAll(inBackground);
        if (modules.isEmpty()) {
            return questions;
        }
        Experiment.Result result =
                run(round, oldTests, modules, due.stream().flatMap(List::stream).toList());
        return new Questions(
                IntStream.range(0, due.size())
                        .mapToObj(index -> answer(questions.ofRows().get(index), due.get(index), round, result))
                        .toList(),
                inBackground.isEmpty()
                        ? background
                        : background.after(new BackgroundCosts(comparison.edits())
                                .workload(inBackground, SavedMethodCosts.of(result.earlier()), result.later())),
                questions.inBackground(),
                Stream.concat(questions.runs().stream(), Stream.of(result)).toList(),
                questions.problem());
    }

    private List<JudgedTest> due(Round round, Question question, boolean oldTests) {
        ModuleVerdict first = question.first();
        List<JudgedTest> open = question.open();
        if (open.isEmpty() || (oldTests ? !experiment.hasOldTests(first) : question.ofOldTests())) {
            return List.of();
        }
        if (oldTests && !question.ofOldTests()) {
            // the base's class files have the old constants
            SuiteChanges changes = first.changes();
            open = open.stream()
                    .filter(row -> !changes.isRecompiled(OwnGrowth.of(row)))
                    .toList();
        }
        return switch (round) {
            case CLASSES ->
                open.stream().filter(row -> canRunAlone(row, first.verdict())).toList();
            case OLD_TESTS, SHARED_TESTS ->
                question.ofOldTests() || !unshared(List.of(first), open).isEmpty() ? open : List.of();
            case ALL_TESTS -> open;
        };
    }

    /** Growth outside the changed code is more often chance, and two ways to confirm it would double its odds. */
    private static boolean canRunAlone(JudgedTest row, JudgedSuite verdict) {
        return (row.cost().row().kind() == RowKind.TEST || row.cost().isSetUp())
                && verdict.causes().stream()
                        .noneMatch(
                                cause -> cause.unmeasured().contains(row.cost().method()));
    }

    /** Any test may feed the background, so it needs the same tests of whole modules on both sides. */
    private static boolean isDue(Round round, BackgroundSuspects background, boolean runsAnyway) {
        return !background.open().isEmpty()
                && (background.sameTests()
                        ? round == Round.ALL_TESTS || (runsAnyway && round != Round.CLASSES)
                        : round == Round.OLD_TESTS);
    }

    private Experiment.Result run(Round round, boolean oldTests, List<ModuleVerdict> modules, List<JudgedTest> rows)
            throws LaunchException, IOException, InterruptedException {
        Set<String> classes = ReportedTest.classesOf(rows.stream()
                .filter(row -> round == Round.CLASSES)
                .map(row -> new ReportedTest("", row.cost().method().className(), ""))
                .toList());
        Experiment.Tests tests = new Experiment.Tests(modules, classes, Set.of());
        if (oldTests) {
            return experiment.runOldTests(tests);
        }
        return experiment.runInPlace(
                round == Round.ALL_TESTS ? tests : tests.without(unshared(modules, rows).stream()));
    }

    private Set<String> unshared(List<ModuleVerdict> modules, List<JudgedTest> suspects) {
        Set<String> tests = new TreeSet<>();
        modules.forEach(module -> tests.addAll(module.unsharedTests(comparison.before())));
        suspects.forEach(row -> tests.remove(TestCost.nameOf(row.cost().method())));
        return tests;
    }

    private Question answer(Question question, List<JudgedTest> due, Round round, Experiment.Result result) {
        ModuleVerdict first = question.first();
        SuiteCost earlier = result.earlier().get(first.origin());
        SuiteCost later = result.later().get(first.module());
        if (due.isEmpty()
                || earlier == null
                || later == null
                || !later.metrics().containsAll(first.verdict().cost().metrics())
                || !Stream.of(earlier, later).allMatch(run -> experiment.hasNoOtherTests(first.module(), run))) {
            return question;
        }
        SavedSuite saved =
                SuiteBaseline.of(earlier).named("base", first.judge().base().newName());
        Rerun.OfBothCommits rerun = Rerun.OfBothCommits.of(
                due, saved.comparable(later), saved, comparison.edits().changes());
        Map<MethodKey, JudgedTest> second = new HashMap<>(question.second());
        due.stream()
                .filter(round == Round.CLASSES ? rerun::confirms : rerun::covers)
                .map(row -> row.cost().method())
                .forEach(row -> second.put(row, rerun.rows().get(row)));
        return new Question(first, question.rows(), question.ofOldTests(), second);
    }
}
