package dev.postage.report.document.flame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.sample.Golden;
import java.io.IOException;
import java.io.StringReader;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

final class SvgFlameTest {
    @Test
    void drawsAServiceByOwner() throws IOException {
        Golden.matches("flame/service.svg", FlameSamples.text(FlameFormat.SVG, FlameSamples.service()));
    }

    @Test
    void drawsRemovedFrames() throws IOException {
        String picture = FlameSamples.text(FlameFormat.SVG, FlameSamples.comparison());

        Golden.matches("flame/comparison.svg", picture);
        assertThat(picture).contains("gone; per message: ");
    }

    @Test
    void producesValidXmlForAnyName() throws IOException, ParserConfigurationException, SAXException {
        Document document = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(FlameSamples.text(FlameFormat.SVG, FlameSamples.hostile()))));

        assertThat(document.getElementsByTagName("title").item(1).getTextContent())
                .startsWith("a.</script><script>alert(1)</script>.<init>()\n");
        assertThat(document.getElementsByTagName("b").getLength()).isZero();
    }
}
