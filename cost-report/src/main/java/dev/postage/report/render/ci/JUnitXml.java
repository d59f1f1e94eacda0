package dev.postage.report.render.ci;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.ReportDocument.Entry;
import dev.postage.report.document.ReportDocument.Failure;
import dev.postage.report.render.terminal.TestOutput;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.VerdictFormatter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Renders a report as JUnit XML, which every build server can show. Each scenario is a test case: a breach is a failure,
 * and a scenario that could not be measured or judged is an error.
 */
public final class JUnitXml {
    private static final String SUITE = "postage";

    private JUnitXml() {}

    /** Renders the report; ends with a line feed. */
    public static String render(ReportDocument report) {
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
            throw new IllegalStateException("text in memory could not be written", e);
        }
        return text + "\n";
    }

    private static void suite(ReportDocument report, XMLStreamWriter xml) throws XMLStreamException {
        List<Outcome> outcomes =
                report.scenarios().stream().map(JUnitXml::outcome).toList();
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", SUITE);
        xml.writeAttribute("tests", Integer.toString(outcomes.size()));
        xml.writeAttribute("failures", number(outcomes, Outcome.FAILURE));
        xml.writeAttribute("errors", number(outcomes, Outcome.ERROR));
        for (Entry entry : report.scenarios()) {
            test(entry, report.fingerprint(), xml);
        }
        xml.writeEndElement();
    }

    private static void test(Entry entry, Map<String, String> common, XMLStreamWriter xml) throws XMLStreamException {
        Outcome outcome = outcome(entry);
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", SUITE);
        xml.writeAttribute("name", PlainText.printable(entry.name()));
        xml.writeStartElement(outcome.element);
        if (outcome != Outcome.PASS) {
            xml.writeAttribute("message", message(entry));
            xml.writeAttribute("type", outcome.element);
        }
        xml.writeCharacters(output(entry, common));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String message(Entry entry) {
        return PlainText.printable(
                entry instanceof Measured measured ? VerdictFormatter.of(measured) : ((Failure) entry).failure());
    }

    /** The text that a build server shows for the test case. */
    private static String output(Entry entry, Map<String, String> common) {
        return TestOutput.ofScenario(new ReportDocument(ReportDocument.SCHEMA, 0, common, List.of(entry), List.of()));
    }

    private static String number(List<Outcome> outcomes, Outcome wanted) {
        return Long.toString(
                outcomes.stream().filter(outcome -> outcome == wanted).count());
    }

    private static Outcome outcome(Entry entry) {
        if (!(entry instanceof Measured measured)) {
            return Outcome.ERROR;
        }
        return switch (measured.verdict()) {
            case PASS, IMPROVED -> Outcome.PASS;
            case BREACH -> Outcome.FAILURE;
            case NO_BASELINE, NOT_COMPARABLE, NOT_EXACT -> Outcome.ERROR;
        };
    }

    private enum Outcome {
        PASS("system-out"),
        FAILURE("failure"),
        ERROR("error");

        private final String element;

        Outcome(String element) {
            this.element = element;
        }
    }
}
