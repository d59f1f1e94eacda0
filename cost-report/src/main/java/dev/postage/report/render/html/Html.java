package dev.postage.report.render.html;

import dev.postage.report.render.text.XmlEscaper;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A piece of markup. Text becomes one only by {@link #text}, which escapes it, so that no name from outside is ever read as
 * markup.
 *
 * @param markup well-formed
 */
record Html(String markup) {
    static final Html NOTHING = new Html("");

    /** Text from anywhere. */
    static Html text(String text) {
        return new Html(XmlEscaper.escaped(text));
    }

    static Html of(Html... parts) {
        return of(List.of(parts));
    }

    static Html of(List<Html> parts) {
        return new Html(parts.stream().map(Html::markup).collect(Collectors.joining()));
    }

    /**
     * This piece inside an element.
     *
     * @param tag name of the element and its attributes, as {@code td class="number"}; values from outside are escaped
     *     by {@link #attribute}
     */
    Html in(String tag) {
        return new Html("<" + tag + ">" + markup + "</" + tag.split(" ", 2)[0] + ">");
    }

    /** An attribute with a blank before it. */
    static String attribute(String name, String value) {
        return " " + name + "=\"" + XmlEscaper.escaped(value) + "\"";
    }

    Html then(Html other) {
        return new Html(markup + other.markup);
    }

    /** The same with a line feed behind it, for those who read the source. */
    Html line() {
        return new Html(markup + "\n");
    }

    boolean isEmpty() {
        return markup.isEmpty();
    }
}
