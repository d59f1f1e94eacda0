package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What one {@code postage compare} has reported.
 *
 * @param details the whole text of the report, since one screen has room for only a few findings
 */
record ComparisonResult(CommandLineRun run, String details, Result report) {
    /** Compares the working tree with its commit, from one of its folders, and checks the exit code. */
    static ComparisonResult of(ShopProject shop, String place, int exitCode, String... arguments) throws Exception {
        Path json = shop.folder().resolve("result.json");
        List<String> words = new ArrayList<>(List.of("--json", json.toString()));
        words.addAll(List.of(arguments));
        CommandLineRun run = shop.compareIn(place, words.toArray(String[]::new)).ends(exitCode);
        Result report = ReportDocument.read(Files.readString(json)).result();
        return new ComparisonResult(run, shop.detailsIn(place), report);
    }

    /** The details without their line breaks and columns. */
    String sentences() {
        return details.replaceAll("\\s+", " ");
    }

    List<ChangedMethod> methodsIn(String packageName) {
        return report.findings(ChangedMethod.class).stream()
                .filter(method -> method.code().className().startsWith(packageName + "."))
                .toList();
    }

    /** The name of the rule that has decided about a test, given as {@code package.Class.method}. */
    String ruleOf(String test) {
        return row(test).rule().orElseThrow();
    }

    /** The limits that a test of the report has broken. */
    List<TestSuite.Check> brokenBy(String test) {
        String name = row(test).name();
        return report.suites().stream()
                .flatMap(suite -> suite.limits(LimitCheck.Outcome.BROKEN).stream())
                .filter(check -> check.name().equals(name))
                .toList();
    }

    /** The names of the tests that were compared with the base. */
    List<String> checkedTests() {
        return tests().stream()
                .map(TestSuite.Test::name)
                .filter(name -> !uncheckedTests().containsKey(name))
                .toList();
    }

    /** Why the other tests were not, by their names. */
    Map<String, Unchecked> uncheckedTests() {
        Map<String, Unchecked> reasons = new HashMap<>();
        for (TestSuite suite : report.suites()) {
            suite.checked().compared().notChecked().forEach(row -> reasons.put(row.name(), row.reason()));
        }
        return reasons;
    }

    private TestSuite.Test row(String name) {
        List<TestSuite.Test> rows =
                tests().stream().filter(test -> test.name().equals(name)).toList();
        assertThat(rows).as("%s in%n%s", name, details).hasSize(1);
        return rows.getFirst();
    }

    private List<TestSuite.Test> tests() {
        return report.suites().stream().flatMap(suite -> suite.tests().stream()).toList();
    }
}
