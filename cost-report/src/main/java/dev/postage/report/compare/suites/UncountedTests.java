package dev.postage.report.compare.suites;

import dev.postage.report.files.libraries.Jar;
import dev.postage.report.result.Draft;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.overall.MissingTests;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tests that passed in a build, but have no counts.
 *
 * @param verdicts the verdicts of all modules
 */
record UncountedTests(SuiteComparison comparison, Collection<JudgedSuite> verdicts) {

    /** The report of a module, with its {@link MissingTests}. */
    Draft report(String module, JudgedSuite verdict) {
        CountedSuites now = comparison.now();
        SavedSuites before = comparison.before();
        List<ReportedTest> missing = Stream.concat(now.tests().missing().stream(), before.tests().missing().stream())
                .filter(test -> test.module().equals(module))
                .toList();
        if (missing.isEmpty()) {
            return Draft.of(verdict);
        }
        JudgedSuite marked = MissingTests.markUncounted(
                row -> missing.stream().anyMatch(test -> test.includes(module, row)), verdict);
        boolean lostJvm = !verdict.cost().source().unfinishedFiles().isEmpty()
                || now.tests().missing().stream().anyMatch(test -> test.module().equals(module) && test.isWholeClass());
        Set<ReportedTest> counted = Stream.concat(
                        counted(before.tests().ran().stream(), before.tests().missing()),
                        counted(now.tests().outcomes().ran(), now.tests().missing()))
                .collect(Collectors.toSet());
        boolean never = missing.stream().map(ReportedTest::anyRun).noneMatch(counted::contains);
        boolean overflow = missing.stream()
                .allMatch(test -> verdict.cost().problems().leftOut().keySet().stream()
                        .anyMatch(row -> test.isRunOf(module, row)));
        List<String> names =
                missing.stream().map(ReportedTest::label).distinct().sorted().toList();
        MissingTests tests = MissingTests.of(names, marked, comparison.edits().changes(), lostJvm, never);
        MissingTests gap = never && !overflow ? tests.mayUse(uncheckedInputs(module, verdict)) : tests;
        return Draft.of(marked).mapGaps(gaps -> gaps.withTests(gap));
    }

    /** The tests and classes that have counts at one commit. */
    private static Stream<ReportedTest> counted(Stream<ReportedTest> ran, List<ReportedTest> missing) {
        Set<ReportedTest> without = Set.copyOf(missing);
        return ran.filter(test -> !without.contains(test) && !without.contains(test.wholeClass()))
                .flatMap(test -> Stream.of(test.anyRun(), test.wholeClass()));
    }

    private MissingTests.Inputs uncheckedInputs(String module, JudgedSuite verdict) {
        List<MethodKey> checked = verdicts.stream()
                .flatMap(suite -> suite.coverage().checkedCode(suite.tests()).stream())
                .toList();
        // a library's descriptor is the name of its file
        Set<String> jars = checked.stream().map(MethodKey::descriptor).collect(Collectors.toSet());
        List<String> libraries = comparison.now().build().modules().stream()
                .filter(built -> built.name().equals(module))
                .flatMap(built -> built.classPaths().tests().stream())
                .filter(jar -> !jars.contains(jar.file().getFileName().toString()))
                .map(Jar::artifact)
                .toList();
        Stream<String> read = Stream.ofNullable(comparison.before().baselines().get(module))
                .flatMap(saved -> saved.changedResources(verdict.cost()).stream())
                .map(change -> change.key().className());
        List<String> resources = Stream.concat(comparison.change().files().resources().stream(), read)
                .distinct()
                .filter(name -> checked.stream()
                        .map(MethodKey::className)
                        .noneMatch(verdict.cost().code().files().classesNaming(name)::contains))
                .toList();
        return new MissingTests.Inputs(libraries, resources);
    }

    /** The modules without a test that the agent could count at either commit; none if a resource has changed. */
    List<String> uncountableModules() {
        CountedSuites now = comparison.now();
        SavedSuites before = comparison.before();
        return Stream.concat(now.troubles().keySet().stream(), before.troubles().keySet().stream())
                .filter(module -> comparison.change().files().resources().isEmpty()
                        && !now.suites().containsKey(module)
                        && !before.baselines().containsKey(module)
                        && Stream.of(now.troubles(), before.troubles())
                                .flatMap(side -> Optional.ofNullable(side.get(module)).stream())
                                .allMatch(trouble -> trouble.kind() == Trouble.Kind.UNCOUNTABLE))
                .toList();
    }
}
