package dev.postage.report.document.section.suite;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.TestSuite.Test;
import dev.postage.report.runs.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The sections for a suite of tests and listeners. A suite may have thousands, so each gets table rows and no section. */
public final class SuiteSections {

    private final TestSuite suite;

    /** Whether the suite is compared with another commit, and so has no baseline to save. */
    private final boolean upgrade;

    private final Verbosity verbosity;
    private final SuiteTables tables;

    public SuiteSections(Result report, TestSuite suite, Verbosity verbosity) {
        this.suite = suite;
        this.upgrade = report.differences().isPresent();
        this.tables = new SuiteTables(report, suite);
        this.verbosity = verbosity;
    }

    /**
     * The suite's sections in their order.
     *
     * @param costs the prominence of the cost table
     * @param withRest whether the tests that it has no room for get a section, which takes long for thousands
     */
    public List<Section> sections(Prominence costs, boolean withRest) {
        List<Section> sections =
                new ArrayList<>(new RequestSections(suite, tables).sections(costs, verbosity.maxTests()));
        // the background of a test JVM is mostly its brokers and its build tool
        Prominence whole = hasTests() && !verbosity.allTests() ? Prominence.LISTING : costs;
        suite.process()
                .ifPresent(process ->
                        sections.add(ProcessSection.of(suite, tables.label(), process, whole, verbosity.isComplete())));
        sections.addAll(tests(costs, withRest));
        return sections;
    }

    private boolean hasTests() {
        return suite.tests().stream().anyMatch(test -> test.request().isEmpty());
    }

    private List<Section> tests(Prominence costs, boolean withRest) {
        Content top = new Content();
        Optional<Content> rest = withRest ? Optional.of(new Content()) : Optional.empty();
        if (hasTests()) {
            addCosts(MetricId.standard(), top, rest);
        }
        MetricFormatter.primary(suite.extraMetrics()).forEach(metric -> addCosts(List.of(metric), top, rest));
        boolean complete = verbosity.isComplete();
        SuiteStatements statements = new SuiteStatements(suite, tables, complete);

        // only the page and the details show it, and it ranks every test
        Content metrics = withRest || complete ? new SuiteMetrics(suite, tables).table(complete) : new Content();
        Prominence folded = upgrade ? Prominence.LISTING : Prominence.DETAIL;
        Prominence details = verbosity.allTests() ? Prominence.LEAD : folded;
        return List.of(
                top.toSection((hasTests() ? "Tests" : "Calls") + tables.label(), Tone.STRONG, costs)
                        .withRemark("per run, " + tables.measuredIn()),
                metrics.add(statements.mostFrequent())
                        .toUntitledSection(
                                "Other metrics" + tables.label(),
                                verbosity.allTests() ? Prominence.LEAD : Prominence.LISTING),
                waived().toSection("Growth that does not fail" + tables.label(), Tone.WARNING, details),
                new Content()
                        .items(Tone.FAINT, explanations())
                        .toUntitledSection("How tests are counted" + tables.label(), Prominence.LISTING),
                rest.orElseGet(Content::new)
                        .toSection("The other tests" + tables.label(), Tone.STRONG, Prominence.REFERENCE));
    }

    /** The tests whose default limits are waived, by reason. */
    private Content waived() {
        Content content = new Content();
        SuiteWarnings.waivedByReason(suite).forEach((waiver, checks) -> {
            List<SuiteTables.CheckRow> rows =
                    checks.stream().map(check -> tables.row(check, "")).toList();
            content.labelled("Because " + waiver.sentence() + ":", SuiteTables.checks(rows));
        });
        return content.isEmpty() || upgrade
                ? content
                : content.paragraph(
                        "To fail on growth whatever its cause, set a limit such as '*:instructions<=+50%'.");
    }

    private void addCosts(List<MetricId> metrics, Content top, Optional<Content> rest) {
        int maxTests = verbosity.maxTests();
        List<Test> tests = tables.ranked(metrics.getFirst()).stream()
                .filter(test -> test.request().isEmpty() || !(metrics.getFirst() instanceof Metric))
                .toList();
        if (tests.isEmpty()) {
            top.gap().paragraph(metrics.getFirst().displayName() + " is 0 in every test.");
            return;
        }
        Table table = tables.costs(tests.subList(0, Math.min(maxTests, tests.size())), metrics);
        top.gap().add(table);
        if (tests.size() > maxTests) {
            // a format that cuts the table counts its rows, and the next sentence counts the other tests
            table.listing("row");
            top.paragraph(Content.andMore(tests.size() - maxTests, "test") + " that cost less"
                    + (upgrade ? "" : "; 'postage read --all' lists them here"));
            rest.ifPresent(content -> content.add(tables.costs(tests.subList(maxTests, tests.size()), metrics)));
        }
    }

    private List<String> explanations() {
        String oneTime = tables.hasOneTime()
                ? "'one-time' is the share of the instructions for class loading, static initialisers and linking. Comparisons with a baseline leave it out."
                : "A first run includes one-time work such as class loading.";
        List<String> notes = new ArrayList<>(List.of(oneTime));
        suite.process().ifPresent(_ -> notes.add("A request includes the work that it hands to other threads."));
        if (suite.unit() == Unit.OUTSIDE_INTRINSICS) {
            notes.add(
                    "Methods that the JIT may replace with intrinsics are not counted, nor is anything that they call.");
        }
        suite.fingerprint()
                .otherAgents()
                .ifPresent(agents -> notes.add("The counts include code that other agents add: " + agents + "."));
        return notes;
    }
}
