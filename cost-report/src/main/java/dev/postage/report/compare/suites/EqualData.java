package dev.postage.report.compare.suites;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.tests.RandomData;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.OtherWork;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * First runs with random data neither show a regression nor rule one out. So if such a test matters, runs with equal
 * seeds take their module's place, before any question is asked.
 *
 * <p>In those runs, each test draws numbers that depend only on its name. The main code draws from a separate sequence,
 * so that one more {@code new Random()} there does not change a test's data. A test that fails only with these seeds is
 * not checked, and is not an error, because a database outside the build may already have its "random" IDs.
 *
 * @param findings gets notes on the tests that cannot be given equal data
 */
record EqualData(SuiteCounter base, SuiteCounter now, Findings findings) {
    private static final int MAX_NAMED = 3;

    OpenQuestions applyTo(OpenQuestions asked) throws IOException, LimitException, InterruptedException {
        return asked.mayRun() ? withoutVarying(seeded(asked)) : asked;
    }

    private OpenQuestions seeded(OpenQuestions asked) throws IOException, LimitException, InterruptedException {
        List<ModuleVerdict> modules = asked.first().stream()
                .filter(module -> matter(rowsUsing(module, RandomData.SEEDABLE), module))
                .toList();
        if (modules.isEmpty()) {
            return asked;
        }
        Experiment.BothSides result = run("to give both sides equal random data", asked, modules);
        Map<String, SuiteCost> earlier = new HashMap<>();
        Map<String, SuiteCost> later = new HashMap<>();
        List<ReportedTest> unequal = new ArrayList<>();
        for (ModuleVerdict module : modules) {
            Rerun again = rerun(asked, module, result);
            Map<Boolean, List<JudgedTest>> lost = module.verdict().tests().stream()
                    .filter(row -> row.cost().row().kind() == RowKind.TEST && !again.covers(row))
                    .filter(module.verdict().coverage()::doesSameWork)
                    .collect(Collectors.partitioningBy(Set.copyOf(rowsUsing(module, RandomData.SEEDABLE))::contains));
            lost.get(true).forEach(row -> unequal.add(testOf(module, row)));
            if (lost.get(false).isEmpty() && module.verdict().tests().stream().anyMatch(again::covers)) {
                earlier.put(module.module(), result.earlier().get(module.origin()));
                earlier.putIfAbsent(module.origin(), result.earlier().get(module.origin()));
                later.put(module.module(), withLostRows(result.later().get(module.module()), module));
            }
        }
        if (!later.isEmpty()) {
            findings.explain("Tests use random data, so the figures are from runs with equal seeds.");
        }
        note("they failed or did other work with fixed seeds", unequal);
        return asked.comparison().with(earlier, later, unequal).questions(base, now);
    }

    private static boolean matter(List<JudgedTest> rows, ModuleVerdict module) {
        if (rows.isEmpty()) {
            return false;
        }
        SuiteChanges changes = module.changes();
        return rows.stream().anyMatch(module.verdict().suspects()::contains)
                || rows.stream()
                        .flatMap(row -> changes.reaching(OwnGrowth.of(row)).stream())
                        .anyMatch(change -> !change.ofTests());
    }

    /**
     * Adds the rows that the seeded run lacks, because a test that fails only with the fixed seeds must not look
     * deleted.
     */
    private static SuiteCost withLostRows(SuiteCost seeded, ModuleVerdict first) {
        Map<MethodKey, TestCost> rows = new TreeMap<>();
        Stream.concat(first.judge().suite().tests().stream(), seeded.tests().stream())
                .forEach(row -> rows.put(row.method(), row));
        return seeded.withTests(List.copyOf(rows.values()));
    }

    /** Only a further run of the same code can show that a test which is about to fail has data that still varies. */
    private OpenQuestions withoutVarying(OpenQuestions asked) throws IOException, LimitException, InterruptedException {
        List<ModuleVerdict> modules = asked.first().stream()
                .filter(module -> isAboutToFail(rowsUsing(module, RandomData.values()), module, asked))
                .toList();
        if (modules.isEmpty()) {
            return asked;
        }
        Experiment.BothSides result = run("to see if the random data still varies", asked, modules);
        List<ReportedTest> varying = new ArrayList<>();
        for (ModuleVerdict module : modules) {
            Rerun.OfBothCommits again = rerun(asked, module, result);
            rowsUsing(module, RandomData.values()).stream()
                    .filter(row -> again.covers(row)
                            && OtherWork.varies(row, again.rows().get(row.cost().method())))
                    .forEach(row -> varying.add(testOf(module, row)));
        }
        note("their data varies even with equal seeds, as it does if it comes from the clock or SecureRandom", varying);
        return asked.comparison().with(Map.of(), Map.of(), varying).questions(base, now);
    }

    private static boolean isAboutToFail(List<JudgedTest> rows, ModuleVerdict module, OpenQuestions asked) {
        Set<MethodKey> keys = rows.stream().map(row -> row.cost().method()).collect(Collectors.toSet());
        HotSamples hot = new HotSamples(asked.comparison(), module, Set.of());
        return !RowQuestion.about(module, keys::contains, /* ofOldTests= */ false)
                        .open()
                        .isEmpty()
                || !hot.aboutRows(module, keys::contains, /* ofOldTests= */ false)
                        .open()
                        .isEmpty();
    }

    /** The comparable rows of each test class that has such a source itself, or runs other test code that has one. */
    private static List<JudgedTest> rowsUsing(ModuleVerdict module, RandomData... kinds) {
        List<CompiledClass> loaded = module.verdict().cost().code().files().loaded();
        Set<String> sources = Stream.of(kinds)
                .flatMap(kind -> kind.usersAmong(loaded).stream())
                .collect(Collectors.toSet());
        Set<String> classes = module.verdict().tests().stream()
                .map(JudgedTest::cost)
                .filter(row -> !sources.isEmpty()
                        && Stream.concat(Stream.of(row.method()), SuiteCost.methodCosts(List.of(row)).keySet().stream())
                                .anyMatch(method -> sources.contains(CompiledClass.topLevel(method.className()))))
                .map(row -> row.method().className())
                .collect(Collectors.toSet());
        Predicate<MethodKey> unequal = module.judge().commit().unreliable().unequalData();
        return module.verdict().tests().stream()
                .filter(row -> classes.contains(row.cost().method().className()) && row.comparesOwnCost())
                .filter(row -> !unequal.test(row.cost().method()))
                .toList();
    }

    private Experiment.BothSides run(String why, OpenQuestions asked, List<ModuleVerdict> modules)
            throws InterruptedException {
        try {
            return asked.experiment().runInPlace(new Experiment.Tests(why, modules, Set.of(), Set.of()));
        } catch (LaunchException | IOException e) {
            findings.explain("The tests could not run with fixed seeds: "
                    + e.getMessage().replace('\n', ' '));
            return new Experiment.BothSides(Map.of(), Map.of());
        }
    }

    private static Rerun.OfBothCommits rerun(OpenQuestions asked, ModuleVerdict module, Experiment.BothSides result) {
        Recount recount = new Recount(asked.comparison(), asked.experiment());
        return recount.isFit(result, module)
                ? recount.rerun(module, module.verdict().tests(), result)
                : new Rerun.OfBothCommits(Map.of());
    }

    private static ReportedTest testOf(ModuleVerdict module, JudgedTest row) {
        MethodKey key = row.cost().method();
        return new ReportedTest(module.module(), key.className(), key.name());
    }

    private void note(String reason, List<ReportedTest> tests) {
        if (!tests.isEmpty()) {
            List<String> names = tests.stream().map(ReportedTest::label).toList();
            findings.warn("Some tests were not checked, because " + reason + ": "
                    + PlainText.abridged(names, "; ", MAX_NAMED, "test") + ".");
        }
    }
}
