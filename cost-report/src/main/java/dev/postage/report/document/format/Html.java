package dev.postage.report.document.format;

import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.XmlEscaper;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A well-formed HTML fragment. Text enters only through {@link #text}, which escapes it, so a name never becomes markup. */
record Html(String markup) {
    static final Html EMPTY = new Html("");

    static Html text(String text) {
        return new Html(XmlEscaper.escaped(text));
    }

    static Html text(Text text) {
        return each(text.spans(), Html::span);
    }

    /** An element with this text, on a line of its own; nothing if the text is empty. */
    static Html unlessEmpty(String text, String tag) {
        return text.isEmpty() ? EMPTY : text(text).inBlock(tag);
    }

    /** Concatenates a fragment for each item. */
    static <T> Html each(List<T> items, Function<T, Html> fragment) {
        return new Html(items.stream().map(fragment).map(Html::markup).collect(Collectors.joining()));
    }

    /** An escaped attribute with a leading blank; nothing if the value is empty. */
    static String attribute(String name, String value) {
        return value.isEmpty() ? "" : " " + name + "=\"" + XmlEscaper.escaped(value) + "\"";
    }

    /** The class that the style sheet has for a tone; empty for plain text. */
    static String cssClass(Tone tone) {
        return tone == Tone.PLAIN ? "" : tone.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Wraps this fragment in an element.
     *
     * @param tag the element's name and attributes, such as {@code td class="number"}; see {@link #attribute}
     */
    Html in(String tag) {
        return new Html("<" + tag + ">" + markup + "</" + tag.split(" ", 2)[0] + ">");
    }

    /** Like {@link #in}, and ends the line to keep the page's source readable. */
    Html inBlock(String tag) {
        return new Html(in(tag).markup + "\n");
    }

    Html then(Html next) {
        return new Html(markup + next.markup);
    }

    private static Html span(Text.Span span) {
        return switch (span) {
            case Text.Plain(String text) -> text(text);
            case Text.Link(String text, String target) -> text(text).in("a" + attribute("href", target));
            case Text.Code(String text, int packageLength)
            when packageLength > 0 ->
                breakableAtDots(text.substring(0, packageLength))
                        .in("span class=\"package\"")
                        .then(breakableAtDots(text.substring(packageLength)))
                        .in("code");
            case Text.Code code -> text(code.text()).in("code");
        };
    }

    static Html breakableAtDots(String name) {
        return new Html(text(name).markup.replace(".", ".<wbr>"));
    }
}
