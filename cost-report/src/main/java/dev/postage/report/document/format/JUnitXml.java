package dev.postage.report.document.format;

import dev.postage.report.document.section.NotCheckedNotes;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.VerdictFormatter;
import dev.postage.report.result.Judgement;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.Result.Entry;
import dev.postage.report.result.Result.Failure;
import dev.postage.report.result.RowResult;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.ExitCode;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Renders a report as JUnit XML, which every build server can show. Each scenario is a test case, and so is each suite
 * of tests. A breach is a failure, and whatever could not be measured or judged is an error. What was only counted is
 * skipped.
 */
public final class JUnitXml {
    private static final String SUITE = "postage";

    private JUnitXml() {}

    /** Renders the report; ends with a line feed. */
    public static String render(Result report) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuites");
            suite(report, xml);
            xml.writeEndElement();
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("could not write the JUnit XML to a string", e);
        }
        return text + "\n";
    }

    private static void suite(Result report, XMLStreamWriter xml) throws XMLStreamException {
        List<TestCase> cases = new ArrayList<>();
        report.scenarios().forEach(entry -> cases.add(testCase(entry, report)));
        report.suites().forEach(suite -> cases.add(testCase(suite, report)));
        for (FindingView view : FindingView.of(report)) {
            view.failures().forEach(each -> cases.add(new TestCase(each.name(), Outcome.FAILURE, each.message(), "")));
        }
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", SUITE);
        xml.writeAttribute("tests", Integer.toString(cases.size()));
        xml.writeAttribute("failures", number(cases, Outcome.FAILURE));
        xml.writeAttribute("errors", number(cases, Outcome.ERROR));
        xml.writeAttribute("skipped", number(cases, Outcome.SKIPPED));
        for (TestCase test : cases) {
            write(test, xml);
        }
        xml.writeEndElement();
    }

    /** @param output the text that a build server shows for it */
    private record TestCase(String name, Outcome outcome, String message, String output) {}

    private static void write(TestCase test, XMLStreamWriter xml) throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", SUITE);
        xml.writeAttribute("name", PlainText.printable(test.name()));
        xml.writeStartElement(test.outcome().element);
        if (test.outcome() != Outcome.PASS) {
            xml.writeAttribute("message", PlainText.printable(test.message()));
        }
        if (test.outcome() == Outcome.FAILURE || test.outcome() == Outcome.ERROR) {
            xml.writeAttribute("type", test.outcome().element);
        }
        xml.writeCharacters(test.output());
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static TestCase testCase(Entry entry, Result report) {
        String output = TestOutput.render(report.only(entry), true);
        return switch (entry) {
            case Measured measured ->
                new TestCase(entry.name(), outcome(measured, report), VerdictFormatter.withMovement(measured), output);
            case Failure failed -> new TestCase(entry.name(), Outcome.ERROR, failed.failure(), output);
        };
    }

    private static TestCase testCase(TestSuite suite, Result report) {
        Outcome outcome = outcome(suite.outcome());
        String message = outcome == Outcome.FAILURE ? "over a limit" : "not comparable";
        if (outcome == Outcome.PASS && RowResult.of(suite).stream().noneMatch(RowResult::isCompared)) {
            outcome = Outcome.SKIPPED;
            message = "not checked";
        }
        String output = TerminalReport.render(report.only(suite), false);
        return new TestCase(suite.withLabel("tests and listeners"), outcome, message, output);
    }

    private static String number(List<TestCase> cases, Outcome wanted) {
        return Long.toString(
                cases.stream().filter(test -> test.outcome() == wanted).count());
    }

    private static Outcome outcome(Measured measured, Result report) {
        if (measured.verdict() != Judgement.Word.NOT_CHECKED) {
            return outcome(measured.verdict().exitCode());
        }
        boolean blocks = report.gaps().everything() || NotCheckedNotes.lacksLimits(report);
        return blocks && report.outcome() == ExitCode.NOT_COMPARABLE ? Outcome.ERROR : Outcome.SKIPPED;
    }

    private static Outcome outcome(ExitCode code) {
        return switch (code) {
            case WITHIN_LIMITS -> Outcome.PASS;
            case LIMIT_BREACHED -> Outcome.FAILURE;
            default -> Outcome.ERROR;
        };
    }

    private enum Outcome {
        PASS("system-out"),
        SKIPPED("skipped"),
        FAILURE("failure"),
        ERROR("error");

        private final String element;

        Outcome(String element) {
            this.element = element;
        }
    }
}
