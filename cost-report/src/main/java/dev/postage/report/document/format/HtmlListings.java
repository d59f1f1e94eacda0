package dev.postage.report.document.format;

import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Listings.Listing;
import dev.postage.report.document.layout.Listings.Row;
import dev.postage.report.document.text.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prints source code with its costs, beside an index of the lines that matter most. */
final class HtmlListings {
    private static final int MAX_INDEXED = 8;
    private static final int HOT_PERCENT = 5;
    private static final List<String> TOKEN_KINDS = List.of("comment", "literal", "keyword");
    private static final Pattern TOKEN = Pattern.compile("(?<comment>//.*|/\\*.*?(?:\\*/|$))"
            + "|(?<literal>\"(?:[^\"\\\\]++|\\\\.)*+\"|'\\\\?.')"
            + "|(?<keyword>\\b(?:break|case|catch|class|continue|do|else|final|finally|for|fun|if|instanceof|new"
            + "|override|private|protected|public|return|static|switch|synchronized|throws?|try|va[lr]|void|when"
            + "|while)\\b)");

    private HtmlListings() {}

    private record Place(Listing method, Row row) {
        String id() {
            return method.idOf(row.line());
        }
    }

    static Html of(Listings listings) {
        List<Place> top = listings.methods().stream()
                .flatMap(method -> method.rows().stream().map(row -> new Place(method, row)))
                .filter(place -> place.row.percent() > 1 || !place.row.notes().isEmpty())
                .sorted(Comparator.comparing((Place place) -> !listings.order().contains(place.id()))
                        .thenComparingInt(place -> listings.order().indexOf(place.id()))
                        .thenComparing(place -> place.row.notes().isEmpty())
                        .thenComparingLong(place -> -place.row.percent()))
                .limit(MAX_INDEXED)
                .toList();
        Html index = top.isEmpty()
                ? Html.EMPTY
                : Html.each(top, HtmlListings::link).inBlock("nav aria-label=\"The lines that matter most\"");
        return index.then(Html.each(listings.methods(), HtmlListings::listing).inBlock("div"))
                .inBlock("div class=\"source\"");
    }

    private static Html link(Place place) {
        Row row = place.row;
        String tone = row.notes().isEmpty()
                ? ""
                : Html.cssClass(row.notes().getFirst().tone());
        return Html.text(place.method.source().path().replaceFirst(".*/", "") + ":" + row.line())
                .in("code")
                .then(Html.text(Numbers.percent(row.percent())).in("b"))
                .then(Html.breakableAtDots(row.description()).in("span"))
                .inBlock("a" + Html.attribute("href", "#" + place.id()) + Html.attribute("class", tone));
    }

    private static Html listing(Listing method) {
        Html title = Html.breakableAtDots(method.name())
                .in("code")
                .then(new Html(Html.text(method.source().path()).markup().replace("/", "/<wbr>")).in("span"))
                .inBlock("figcaption");
        Html missing = Html.unlessEmpty(method.source().missing(), "p");
        List<String> headings = new ArrayList<>(List.of("line", "code", "share"));
        headings.addAll(method.columns());
        Html head = Html.each(headings, name -> Html.text(name).in("th scope=\"col\""));
        List<Html> rows = new ArrayList<>();
        for (int i = 0; i < method.rows().size(); i++) {
            Row row = method.rows().get(i);
            if (i > 0
                    && row.code().isPresent()
                    && row.line() > method.rows().get(i - 1).line() + 1) {
                rows.add(across(method, Html.text("\u22ef"), "faint"));
            }
            rows.add(row(method, row));
            row.notes().forEach(note -> rows.add(across(method, Html.text(note).in("p"), Html.cssClass(note.tone()))));
        }
        Html table = head.in("tr")
                .inBlock("thead")
                .then(Html.each(rows, row -> row).in("tbody"))
                .in("table");
        return title.then(missing)
                .then(table.inBlock("div role=\"region\" tabindex=\"0\"" + Html.attribute("aria-label", method.name())))
                .inBlock("figure" + Html.attribute("id", method.id()));
    }

    private static Html row(Listing method, Row row) {
        Html code = row.code().map(HtmlListings::code).orElseGet(() -> Html.breakableAtDots(row.description()));
        Html share = row.percent() == 0
                ? Html.EMPTY
                : Html.text(row.percent() + " %").in("b style=\"--share:" + row.percent() + "%\"");
        Html numbers = row.numbers().isEmpty()
                ? Html.each(method.columns(), _ -> Html.EMPTY.in("td"))
                : Html.each(row.numbers(), cell -> HtmlTable.cell(cell, "td"));
        boolean hot = row.percent() >= HOT_PERCENT || !row.notes().isEmpty();
        return Html.text(Integer.toString(row.line()))
                .in("td")
                .then(code.in("td" + Html.attribute("title", row.description())))
                .then(share.in("td"))
                .then(numbers)
                .inBlock("tr" + Html.attribute("id", new Place(method, row).id()) + (hot ? " class=\"hot\"" : ""));
    }

    private static Html across(Listing method, Html content, String style) {
        return Html.EMPTY
                .in("td")
                .then(content.in("td colspan=\"" + (method.columns().size() + 2) + "\""))
                .inBlock("tr" + Html.attribute("class", style));
    }

    /** The indentation is a margin, so that a line which wraps stays in its block. */
    private static Html code(String line) {
        String text = line.stripLeading();
        Html code = Html.EMPTY;
        int end = 0;
        Matcher token = TOKEN.matcher(text);
        while (token.find()) {
            String kind = TOKEN_KINDS.stream()
                    .filter(name -> token.group(name) != null)
                    .findFirst()
                    .orElseThrow();
            code = code.then(Html.breakableAtDots(text.substring(end, token.start())))
                    .then(Html.text(token.group()).in("span class=\"" + kind + "\""));
            end = token.end();
        }
        return code.then(Html.breakableAtDots(text.substring(end)))
                .in("code style=\"--indent:" + (line.length() - text.length()) + "ch\"");
    }
}
