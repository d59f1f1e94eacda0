package dev.postage.report.compare.suites;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.tests.RandomData;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Note;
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
import java.util.Optional;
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
 */
final class EqualData {
    private static final int MAX_NAMED = 3;

    private EqualData() {}

    static Optional<RunRequest<Inquiry>> seeded(Inquiry known) {
        List<ModuleVerdict> modules = known.first().stream()
                .filter(module -> matter(rowsUsing(module, RandomData.SEEDABLE), module))
                .toList();
        return request("to give both sides equal random data", modules, result -> withSeeded(known, modules, result));
    }

    private static Inquiry withSeeded(Inquiry known, List<ModuleVerdict> modules, Runs.Counted result)
            throws IOException, LimitException {
        Map<String, SuiteCost> earlier = new HashMap<>();
        Map<String, SuiteCost> later = new HashMap<>();
        List<ReportedTest> unequal = new ArrayList<>();
        for (ModuleVerdict module : modules) {
            Rerun again = rerun(known, module, result);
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
        Note replaced = Note.background("Tests use random data, so the figures are from runs with equal seeds.");
        return known.judging(known.comparison().with(earlier, later, unequal))
                .noting(noteOnProblem(result))
                .noting(later.isEmpty() ? Optional.empty() : Optional.of(replaced))
                .noting(noteOn(unequal, "they failed or did other work with fixed seeds"));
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
    static Optional<RunRequest<Inquiry>> varying(Inquiry known) {
        List<ModuleVerdict> modules = known.first().stream()
                .filter(module -> isAboutToFail(rowsUsing(module, RandomData.values()), module, known))
                .toList();
        return request(
                "to see if the random data still varies", modules, result -> withoutVarying(known, modules, result));
    }

    private static Inquiry withoutVarying(Inquiry known, List<ModuleVerdict> modules, Runs.Counted result)
            throws IOException, LimitException {
        List<ReportedTest> varying = new ArrayList<>();
        for (ModuleVerdict module : modules) {
            Rerun.OfBothCommits again = rerun(known, module, result);
            rowsUsing(module, RandomData.values()).stream()
                    .filter(row -> again.covers(row)
                            && OtherWork.varies(row, again.rows().get(row.cost().method())))
                    .forEach(row -> varying.add(testOf(module, row)));
        }
        String reason =
                "their data varies even with equal seeds, as it does if it comes from the clock or SecureRandom";
        return known.judging(known.comparison().with(Map.of(), Map.of(), varying))
                .noting(noteOnProblem(result))
                .noting(noteOn(varying, reason));
    }

    private static boolean isAboutToFail(List<JudgedTest> rows, ModuleVerdict module, Inquiry known) {
        Set<MethodKey> keys = rows.stream().map(row -> row.cost().method()).collect(Collectors.toSet());
        HotSamples hot = new HotSamples(known.comparison(), module);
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

    private static Optional<RunRequest<Inquiry>> request(
            String why, List<ModuleVerdict> modules, RunRequest.Conclusion<Inquiry> conclusion) {
        return modules.isEmpty()
                ? Optional.empty()
                : RunRequest.of(new Runs(why, Runs.Tests.OWN, modules, Set.of()), conclusion);
    }

    private static Optional<Note> noteOnProblem(Runs.Counted result) {
        return result.problem().map(reason -> Note.background("The tests could not run with fixed seeds: " + reason));
    }

    private static Rerun.OfBothCommits rerun(Inquiry known, ModuleVerdict module, Runs.Counted result) {
        return known.isFit(result, module)
                ? known.rerun(module, module.verdict().tests(), result)
                : new Rerun.OfBothCommits(Map.of());
    }

    private static ReportedTest testOf(ModuleVerdict module, JudgedTest row) {
        MethodKey key = row.cost().method();
        return new ReportedTest(module.module(), key.className(), key.name());
    }

    private static Optional<Note> noteOn(List<ReportedTest> tests, String reason) {
        if (tests.isEmpty()) {
            return Optional.empty();
        }
        List<String> names = tests.stream().map(ReportedTest::label).toList();
        return Optional.of(Note.warning("Some tests were not checked, because " + reason + ": "
                + PlainText.abridged(names, "; ", MAX_NAMED, "test") + "."));
    }
}
