package dev.postage.report.render.markdown;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BuildWords;
import dev.postage.report.render.text.ClockNotes;
import dev.postage.report.render.text.ColdWords;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.MeaningWords;
import dev.postage.report.render.text.PlaceWords;
import dev.postage.report.render.text.UnitNotes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the numbers mean, in general and of this report. */
final class Meaning {
    private Meaning() {}

    static String text(ReportDocument report) {
        return Stream.of(
                        MeaningWords.paragraphs(),
                        ExactnessFormatter.meanings(report),
                        ColdWords.notes(report),
                        UnitNotes.notes(report),
                        ClockNotes.dates(report),
                        PlaceWords.notes(report),
                        BuildWords.notes(report))
                .flatMap(List::stream)
                .map(Literal::sentence)
                .collect(Collectors.joining("\n\n", "", "\n"));
    }
}
