package dev.postage.report.result;

import dev.postage.report.result.Result.Entry;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.overall.ExitPolicy;
import dev.postage.report.verdict.overall.Gaps;
import dev.postage.report.verdict.overall.MissingTests;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds what a result has not checked. */
final class GapFinder {
    private GapFinder() {}

    static ExitPolicy policyFor(Contents result, ExitPolicy.Demands demands) {
        Set<String> changedLibraries = new HashSet<>();
        for (JarChange jar : result.differences().orElse(Differences.NONE).jars()) {
            // a jar's label may also have its group or classifier
            changedLibraries.addAll(List.of(jar.artifact().split(":", -1)));
        }
        Set<MethodKey> methods = new ChangedMethodChecks(result)
                .uncheckedCode().stream().map(ChangedCode::key).collect(Collectors.toSet());
        ExitPolicy.UncheckedCode unchecked = new ExitPolicy.UncheckedCode(
                methods,
                PatchCoverage.of(result).hasUnexplainedGrowth(),
                result.findings().stream().anyMatch(Finding::lacksCheck),
                result.suites().stream()
                        .anyMatch(suite ->
                                !suite.checked().missing().runawayTests().isEmpty()));
        return new ExitPolicy(demands, in(result), changedLibraries, unchecked);
    }

    static Gaps in(Contents result) {
        Set<String> modules = new LinkedHashSet<>();
        List<MissingTests> tests = new ArrayList<>();
        for (TestSuite suite : result.suites()) {
            modules.addAll(suite.checked().missing().uncheckedModules());
            suite.checked().missing().missingTests().ifPresent(tests::add);
        }
        return new Gaps(
                List.copyOf(modules),
                List.copyOf(tests),
                result.differences().orElse(Differences.NONE).benchmarksOverBudget(),
                unlimited(result),
                asksForCheck(result) && !hasCheckedRow(result));
    }

    /** A limit on any row covers its service or suite, whose other rows the user has left out on purpose. */
    private static List<String> unlimited(Contents result) {
        Map<String, Boolean> limited = new LinkedHashMap<>();
        for (Measured row : result.measured()) {
            Optional<ServiceRow> service = result.rows().metadata(row).serviceRow();
            String name = service.map(ServiceRow::service).orElse(row.name());
            limited.merge(name, row.verdict() != Judgement.Word.NOT_CHECKED, Boolean::logicalOr);
        }
        for (TestSuite suite : result.suites()) {
            boolean hasLimits = !suite.limits().isEmpty() || suite.baseline().isPresent();
            limited.merge(suite.withLabel("the tests"), hasLimits, Boolean::logicalOr);
        }
        return limited.keySet().stream().filter(name -> !limited.get(name)).toList();
    }

    private static boolean asksForCheck(Contents result) {
        return result.differences().isPresent()
                || result.measured().stream()
                        .anyMatch(scenario -> scenario.judgement().baseline().isPresent())
                || result.suites().stream().anyMatch(suite -> !suite.limits().isEmpty());
    }

    private static boolean hasCheckedRow(Contents result) {
        for (Entry scenario : result.scenarios()) {
            RowResult row = RowResult.of(scenario);
            // a scenario without limits does not make up for tests that were not checked
            boolean onlyCounted = row == RowResult.NO_LIMITS && !result.suites().isEmpty();
            if (row != RowResult.NOT_CHECKED && !onlyCounted) {
                return true;
            }
        }
        return result.suites().stream()
                .anyMatch(suite -> suite.checked().compared().conclusive());
    }
}
