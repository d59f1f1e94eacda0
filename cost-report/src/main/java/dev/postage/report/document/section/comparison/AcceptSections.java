package dev.postage.report.document.section.comparison;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The costs that commit messages have accepted, and the lines that would accept the others. */
public final class AcceptSections {

    private AcceptSections() {}

    public static List<Section> of(Result report) {
        List<Acceptance> all = report.acceptances();
        Content accepted = sentences(all.stream().filter(Acceptance::accepted), " is within the ");
        List<Acceptance> open = all.stream().filter(each -> !each.accepted()).toList();
        Content offer = all.isEmpty() ? LimitOptions.offer(report) : offer(open);
        return List.of(
                accepted.toSection("Accepted costs", Tone.WARNING, Prominence.DECISION),
                offer.toUntitledSection("How to accept", Prominence.DECISION));
    }

    private static Content offer(List<Acceptance> open) {
        if (open.isEmpty()) {
            return new Content();
        }
        Collection<List<Acceptance>> changes = byLine(open.stream());
        List<String> lines = changes.stream()
                .flatMap(each -> AcceptLine.written(
                        each.stream().map(Acceptance::cause).toList(),
                        each.getFirst().suggested(),
                        LineBreaks.COLUMNS)
                        .stream())
                .map(PlainText::printable)
                .toList();
        String several =
                lines.size() > changes.size() ? "these lines" : "these lines, one for each change that adds to it,";
        String what = lines.size() == 1 ? "this line" : several;
        return sentences(open.stream().filter(each -> each.given().isPresent()), " exceeds the ")
                .paragraph("If this growth is intended, add " + what + " to a commit message:")
                .add(new Block.Verbatim(lines));
    }

    private static Content sentences(Stream<Acceptance> causes, String verb) {
        return new Content()
                .series("change", List.copyOf(byLine(causes)), line -> new Content().paragraph(sentence(line, verb)));
    }

    private static Collection<List<Acceptance>> byLine(Stream<Acceptance> causes) {
        return causes.collect(Collectors.groupingBy(
                        each -> each.partOf().orElse(each.cause()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static Text sentence(List<Acceptance> line, String verb) {
        Acceptance cost =
                Collections.max(line, Comparator.comparing(each -> each.worst().factor()));
        String others = line.size() == 1 ? "" : ", with " + PlainText.counted(line.size() - 1, "related change") + ",";
        Acceptance.Given given = cost.given().orElseThrow();
        Acceptance.Growth worst = cost.worst();
        String growth = worst.before().equals(worst.now())
                ? "a cost that grows with the data"
                : MetricWords.change(worst.metric(), worst.before(), worst.now());
        return Text.code(cost.cause())
                .then(others + verb + given.ceiling() + " that commit " + given.commit() + " accepts: " + growth
                        + (worst.row().equals(cost.cause()) ? "" : " in " + worst.row()));
    }
}
