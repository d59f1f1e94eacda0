package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.LineCharts;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import java.util.List;

/** Prints the sections of one page as HTML. */
final class HtmlWriter {
    private final StringBuilder tabRules = new StringBuilder();

    Html sections(List<Section> sections) {
        return Html.each(sections, section -> {
            String title = section.title().plain();
            Html heading = Html.text(title).inBlock("h2");
            Html remark = Html.unlessEmpty(section.remark(), "p class=\"remark\"");
            String tag = "section" + Html.attribute("aria-label", title);
            return switch (section.prominence().inHtml()) {
                case OPEN ->
                    heading.then(remark).then(blocks(section.content(), title)).inBlock(tag);
                case FOLDED ->
                    heading.in("summary")
                            .then(remark)
                            .then(blocks(section.content(), title))
                            .in("details")
                            .inBlock(tag);
                case HIDDEN -> Html.EMPTY;
            };
        });
    }

    /** The CSS that hides the tabs that are not selected. Call it after {@link #sections}. */
    String tabRules() {
        return "@media screen {\n" + tabRules + "}\n";
    }

    /** @param title of the enclosing section, which names a table that has no caption for screen readers */
    private Html blocks(List<Block> blocks, String title) {
        return Html.each(blocks, block -> block(block, title));
    }

    private Html block(Block block, String title) {
        return switch (block) {
            case Block.Paragraph(Text text) -> toned(text, "p");
            case Block.Explanation(Text text) -> toned(text, "p");
            case Block.Items list ->
                Html.each(list.items(), item -> toned(item, "li")).inBlock("ul");
            case Block.Verbatim(List<String> lines) ->
                Html.each(lines, line -> Html.text(line).in("code").inBlock("div"));
            case Table table -> HtmlTable.of(table, title, false);
            case Block.Labelled labelled -> labelled(labelled, title);
            case Block.Subsection subsection -> subsection(subsection);
            case Block.Series series -> Html.each(series.entries(), entry -> blocks(entry, title));
            case Block.Details details -> details(details);
            case Block.Tabs tabs -> tabs(tabs.tabs());
            case Listings listings -> HtmlListings.of(listings);
            case LineCharts charts -> HtmlLineChart.of(charts);
            case Block.BarChart chart -> HtmlBarChart.of(chart);
            case Block.Gap _ -> Html.EMPTY;
        };
    }

    private Html subsection(Block.Subsection subsection) {
        Html content = blocks(subsection.content(), subsection.name()).inBlock("div class=\"subsection\"");
        return Html.text(subsection.heading().plain()).inBlock("h3").then(content);
    }

    private Html details(Block.Details details) {
        Html content = blocks(details.content(), details.name()).inBlock("div" + Html.attribute("id", details.id()));
        Html summary = Html.text(details.name()).in("h3").inBlock("summary");
        return summary.then(content).inBlock(details.open() ? "details open" : "details");
    }

    private Html labelled(Block.Labelled labelled, String title) {
        if (labelled.label().isEmpty()) {
            return blocks(labelled.content(), title);
        }
        if (labelled.content().size() == 1 && labelled.content().getFirst() instanceof Table table) {
            return HtmlTable.of(table, labelled.label().replaceFirst(":$", ""), true);
        }
        return Html.text(labelled.label()).inBlock("p").then(blocks(labelled.content(), title));
    }

    /** Radio buttons and CSS do the switching, because the page has no script. Without CSS all tabs are visible. */
    private Html tabs(List<Block.Labelled> tabs) {
        Html buttons = Html.text("Show").inBlock("legend");
        Html panes = Html.EMPTY;
        for (int i = 0; i < tabs.size(); i++) {
            Html label = Html.text(tabs.get(i).label());
            String button = "<input type=\"radio\" name=\"tab\" id=\"show-" + i + "\"" + (i == 0 ? " checked>" : ">");
            buttons = buttons.then(new Html(button)).then(label.inBlock("label for=\"show-" + i + "\""));
            Html content = blocks(tabs.get(i).content(), tabs.get(i).label());
            panes = panes.then(
                    label.inBlock("h3 class=\"tab-name\"").then(content).inBlock("div id=\"tab-" + i + "\""));
            tabRules.append("  main:not(:has(#show-" + i + ":checked)) #tab-" + i + " { display: none; }\n");
        }
        return buttons.inBlock("fieldset class=\"tabs\"").then(panes);
    }

    private static Html toned(Text text, String element) {
        return Html.text(text).inBlock(element + Html.attribute("class", Html.cssClass(text.tone())));
    }
}
