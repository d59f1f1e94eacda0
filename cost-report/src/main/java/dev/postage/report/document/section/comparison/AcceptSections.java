package dev.postage.report.document.section.comparison;

import dev.postage.report.document.Account;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.List;

/** The costs that commit messages have accepted, and the lines that would accept the others. */
public final class AcceptSections {

    private AcceptSections() {}

    public static List<Section> of(ReportDocument report) {
        List<Acceptance> all = new Account(report).acceptances();
        Content accepted = new Content();
        all.stream().filter(Acceptance::accepted).forEach(each -> accepted.add(sentence(each, " is within the ")));
        List<Acceptance> open = all.stream().filter(each -> !each.accepted()).toList();
        return List.of(
                accepted.toSection("Accepted costs", Tone.WARNING, Prominence.DECISION),
                (open.isEmpty() ? new Content() : offer(open)).toUntitledSection("How to accept", Prominence.DECISION));
    }

    private static Content offer(List<Acceptance> open) {
        Content content = new Content();
        open.stream()
                .filter(each -> each.given().isPresent())
                .forEach(each -> content.add(sentence(each, " exceeds the ")));
        String what = open.size() == 1 ? "this line" : "these lines, one for each change that adds to it,";
        return content.paragraph("If this growth is intended, add " + what + " to a commit message:")
                .add(new Block.Verbatim(open.stream()
                        .map(each -> PlainText.printable(AcceptLine.KEY + ": " + each.cause() + " " + each.suggested()))
                        .toList()));
    }

    private static Block sentence(Acceptance cost, String verb) {
        Acceptance.Given given = cost.given().orElseThrow();
        return new Block.Paragraph(Text.code(cost.cause())
                .then(verb + given.ceiling() + " that commit " + given.commit() + " accepts: "
                        + MetricWords.change(cost.metric(), cost.before(), cost.now())
                        + (cost.row().equals(cost.cause()) ? "" : " in " + cost.row())));
    }
}
