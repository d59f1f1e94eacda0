package dev.postage.report.render.html;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BuildWords;
import dev.postage.report.render.text.ClockNotes;
import dev.postage.report.render.text.HandoverNotes;
import dev.postage.report.render.text.MeaningWords;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.UnitNotes;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Unit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A report as one HTML page. */
public final class HtmlReport {
    private static final Pattern PLACE = Pattern.compile("\\{\\{([a-z]+)}}");

    private HtmlReport() {}

    /**
     * Renders the page; the same report gives the same text.
     *
     * @param flames flame graphs to link to, in the order to be shown
     */
    public static String render(ReportDocument report, List<FlameLink> flames) {
        Map<String, String> parts = Map.of(
                "style", resource("report.css"),
                "colour", VerdictSection.colour(report),
                "headline", Html.text(VerdictSection.headline(report)).markup(),
                "counts", Html.text(VerdictSection.counts(report)).markup(),
                "conditions", Html.text(conditions(report)).markup(),
                "content", content(report, flames).markup());
        Matcher places = PLACE.matcher(resource("report.html"));
        return places.replaceAll(place -> Matcher.quoteReplacement(parts.get(place.group(1))));
    }

    private static Html content(ReportDocument report, List<FlameLink> flames) {
        return Html.of(
                section("upgrade", "What differs", UpgradeSection.html(report)),
                section("result", "Result", VerdictSection.table(report), LimitSection.broken(report)),
                section("reasons", "Not judged", ReasonSection.html(report)),
                section("uncounted", "Not counted", paragraphs(HandoverNotes.notes(report))),
                section(
                        "dates",
                        "Dates and random numbers",
                        paragraphs(ClockNotes.warnings(report)),
                        paragraphs(ClockNotes.dates(report))),
                section(
                        "owners",
                        "Who pays",
                        metrics(report),
                        OwnerSection.html(report),
                        SurchargeSection.html(report)),
                section("causes", "Where it goes", DetailSection.html(report, flames)),
                section("meaning", "What the numbers mean", meaning(report)),
                section(
                        "trust",
                        "What they rest on",
                        TrustSection.checks(report),
                        TrustSection.coverage(report),
                        fold("Limits that hold", LimitSection.held(report)),
                        fold("Fingerprint", TrustSection.fingerprint(report))));
    }

    private static Html section(String id, String title, Html... parts) {
        Html content = Html.of(parts);
        return content.isEmpty()
                ? Html.NOTHING
                : Html.text(title)
                        .in("h2 id=\"" + id + "\"")
                        .line()
                        .then(content)
                        .in("section aria-labelledby=\"" + id + "\"")
                        .line();
    }

    private static Html fold(String title, Html content) {
        return content.isEmpty()
                ? Html.NOTHING
                : Html.text(title)
                        .in("h3")
                        .in("summary")
                        .line()
                        .then(content)
                        .in("details")
                        .line();
    }

    /** Chooses which bars are shown; without style all are. */
    private static Html metrics(ReportDocument report) {
        return report.measured().isEmpty() ? Html.NOTHING : new Html(resource("metrics.html"));
    }

    private static Html paragraphs(List<String> lines) {
        return Html.of(
                lines.stream().map(line -> Html.text(line).in("p").line()).toList());
    }

    private static Html meaning(ReportDocument report) {
        return Html.of(Stream.of(
                                MeaningWords.paragraphs(),
                                ProofWords.meanings(report),
                                UncheckedLimits.notes(report),
                                UnitNotes.uncountedCalls(report),
                                BuildWords.notes(report))
                        .flatMap(List::stream)
                        .map(sentence -> Html.text(sentence).in("p").line())
                        .toList())
                .in("div class=\"prose\"");
    }

    /** What a reader wants to know before any number: how many messages, which JDK. */
    private static String conditions(ReportDocument report) {
        List<String> conditions = new ArrayList<>();
        List<Long> messages =
                report.measured().stream().map(Measured::messages).distinct().toList();
        if (messages.size() == 1) {
            conditions.add("per message over " + PlainText.counted(messages.get(0), "message"));
        }
        add(conditions, report, "java.runtime.version", "Java ");
        if (!report.fingerprint().getOrDefault(Fingerprint.UNIT, "").equals(Unit.INSTRUCTIONS.label())) {
            add(conditions, report, Fingerprint.UNIT, "counted in ");
        }
        return String.join(" \u00b7 ", conditions);
    }

    private static void add(List<String> conditions, ReportDocument report, String name, String before) {
        String value = report.fingerprint().getOrDefault(name, "");
        if (!value.isEmpty()) {
            conditions.add(before + value);
        }
    }

    private static String resource(String name) {
        try (InputStream in = HtmlReport.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the jar of Postage lacks " + name + ": build it anew");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("could not read " + name + " from the jar of Postage", e);
        }
    }
}
