package dev.postage.report.document.flame;

import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;

/** The file formats of flame graphs, recognised by the ending of the file name. */
public enum FlameFormat {
    /** An interactive page that needs nothing else. */
    HTML(".html"),
    /** A picture for a README or a pull request. */
    SVG(".svg"),
    /** For <a href="https://www.speedscope.app">speedscope</a>. */
    SPEEDSCOPE(".speedscope.json"),
    /** One line for each call path, as most tools for flame graphs read them. */
    COLLAPSED(".collapsed");

    private final String ending;

    FlameFormat(String ending) {
        this.ending = ending;
    }

    /** The format for a file name; empty if its ending is unknown. */
    public static Optional<FlameFormat> of(String fileName) {
        return Arrays.stream(values())
                .filter(format -> fileName.endsWith(format.ending))
                .findFirst();
    }

    /** The endings of all formats, for error messages. */
    public static String endings() {
        return Arrays.stream(values()).map(FlameFormat::ending).collect(Collectors.joining(", "));
    }

    /** The ending of the file name, including the dot. */
    public String ending() {
        return ending;
    }

    /**
     * Writes the graph as text that is meant to be stored in UTF-8; the writer stays open.
     *
     * @throws IOException if the writer throws one
     * @throws ArithmeticException if numbers add up to more than 64 bits, or more than 53 in a page
     */
    public void write(FlameGraph graph, Writer out) throws IOException {
        switch (this) {
            case HTML -> HtmlFlame.write(graph, out);
            case SVG -> SvgFlame.write(graph, out);
            case SPEEDSCOPE -> SpeedscopeFlame.write(graph, out);
            case COLLAPSED -> CollapsedFlame.write(graph, out);
        }
    }
}
