package dev.postage.calibration.workload.heldout;

import dev.postage.calibration.workload.Order;
import dev.postage.calibration.workload.Samples;
import dev.postage.calibration.workload.Workload;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.stream.XMLStreamWriter;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;

/** Orders as HTML, Markdown and XML. */
final class Markup {

    private Markup() {}

    static Workload jsoup() throws Exception {
        Parser parser = Parser.builder().build();
        HtmlRenderer renderer = HtmlRenderer.builder().build();
        List<String> pages =
                Samples.map(Samples.smallOrders(), order -> renderer.render(parser.parse(markdown(order))));
        return index ->
                Jsoup.parse(pages.get(index)).select("li > a[href]").text().length();
    }

    static Workload commonmark() throws Exception {
        Parser parser = Parser.builder().build();
        HtmlRenderer renderer = HtmlRenderer.builder().build();
        List<String> texts = Samples.map(Samples.smallOrders(), Markup::markdown);
        return index -> renderer.render(parser.parse(texts.get(index))).length();
    }

    static Workload staxRead() throws Exception {
        XMLOutputFactory writers = XMLOutputFactory.newDefaultFactory();
        XMLInputFactory readers = XMLInputFactory.newDefaultFactory();
        List<String> messages = Samples.map(Samples.largeOrders(), order -> xml(order, writers));
        return index -> {
            XMLStreamReader reader = readers.createXMLStreamReader(new StringReader(messages.get(index)));
            long sum = 0;
            while (reader.hasNext()) {
                if (reader.next() == XMLStreamConstants.START_ELEMENT
                        && reader.getLocalName().equals("line")) {
                    sum += Integer.parseInt(reader.getAttributeValue(null, "quantity"));
                    sum += reader.getElementText().length();
                }
            }
            reader.close();
            return sum;
        };
    }

    static Workload staxWrite() {
        XMLOutputFactory writers = XMLOutputFactory.newDefaultFactory();
        List<Order> orders = Samples.largeOrders();
        return index -> xml(orders.get(index), writers).length();
    }

    private static String markdown(Order order) {
        return order.lines().stream()
                .map(line -> "- [" + line.sku() + "](/articles/" + line.sku() + "): *" + line.description() + "*\n")
                .collect(Collectors.joining("", "# Order " + order.id() + "\n\n", "\n> " + order.note() + "\n"));
    }

    private static String xml(Order order, XMLOutputFactory writers) throws XMLStreamException {
        StringWriter text = new StringWriter();
        XMLStreamWriter writer = writers.createXMLStreamWriter(text);
        writer.writeStartElement("order");
        for (Order.Line line : order.lines()) {
            writer.writeStartElement("line");
            writer.writeAttribute("sku", line.sku());
            writer.writeAttribute("quantity", Integer.toString(line.quantity()));
            writer.writeCharacters(line.description());
            writer.writeEndElement();
        }
        writer.writeEndDocument();
        writer.close();
        return text.toString();
    }
}
