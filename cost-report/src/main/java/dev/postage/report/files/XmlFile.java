package dev.postage.report.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the XML files of builds: POMs and test reports. */
public final class XmlFile {
    /** The characters that XML forbids, and references to them. Surefire copies them from a test's output. */
    private static final Pattern ILLEGAL = Pattern.compile("[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\uFFFE\\uFFFF]"
            + "|&#(?!(9|10|13);)([12]?\\d|3[01]|5[5-7]\\d{3}|6553[45]);");

    private XmlFile() {}

    /** The root element; empty if the file is missing or malformed. */
    public static Optional<Element> root(Path file) {
        try {
            return Optional.of(read(file));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * The root element, with a question mark for each illegal character. External entities are never loaded.
     *
     * @throws IOException if the file is missing or malformed; the message quotes none of its content
     */
    public static Element read(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return parse(file, new InputSource(bytes));
        } catch (IOException _) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return parse(
                    file, new InputSource(new StringReader(ILLEGAL.matcher(text).replaceAll("?"))));
        }
    }

    private static Element parse(Path file, InputSource content) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            // from JDK 24 on, the escaped characters of one long message exceed these limits
            factory.setAttribute("jdk.xml.maxGeneralEntitySizeLimit", "0");
            factory.setAttribute("jdk.xml.totalEntitySizeLimit", "0");
            DocumentBuilder builder = factory.newDocumentBuilder();
            // the default handler prints to standard error
            builder.setErrorHandler(new DefaultHandler());
            return builder.parse(content).getDocumentElement();
        } catch (SAXException | ParserConfigurationException e) {
            String place = e instanceof SAXParseException at ? " at line " + at.getLineNumber() : "";
            throw new IOException(file.getFileName() + " is not valid XML" + place, e);
        }
    }

    public static List<Element> children(Element parent, String name) {
        NodeList nodes = parent.getChildNodes();
        return IntStream.range(0, nodes.getLength())
                .mapToObj(nodes::item)
                .filter(node -> node instanceof Element && node.getNodeName().equals(name))
                .map(Element.class::cast)
                .toList();
    }

    public static Optional<Element> child(Element parent, String name) {
        return children(parent, name).stream().findFirst();
    }

    public static Optional<String> text(Element parent, String name) {
        return child(parent, name).map(child -> child.getTextContent().strip());
    }
}
