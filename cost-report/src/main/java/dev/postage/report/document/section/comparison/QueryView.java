package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.document.QueryFinding;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the new calls for each item and the lost conditions. */
record QueryView(ReportDocument report) implements FindingView {
    @Override
    public List<Section> sections() {
        return QuerySections.of(report);
    }

    @Override
    public Stream<Failure> failures() {
        return QueryFinding.in(report).stream().filter(QueryFinding::fails).map(query -> {
            List<String> sentences = QuerySections.sentences(query.waste());
            return new Failure(query.waste().line().position(), String.join(" ", sentences), sentences.get(0));
        });
    }

    @Override
    public Stream<Annotation> annotations() {
        return QueryFinding.in(report).stream()
                .filter(query -> !query.waste().line().file().isEmpty())
                .map(query -> new Annotation(
                        Annotation.Place.of(query.waste().line()),
                        query.waste().line().description(),
                        List.of(query.cause()),
                        QuerySections.sentences(query.waste()),
                        query.fails() ? Annotation.Level.CULPRIT : Annotation.Level.NOTICE));
    }

    @Override
    public Optional<Text> verdict(boolean failing) {
        return QueryFinding.in(report).stream()
                .filter(query -> failing
                        ? query.fails()
                        : query.readsMore() && query.acceptance().isEmpty())
                .findFirst()
                .map(query -> Text.code(query.waste().line().position())
                        .then(
                                !ItemWaste.isOne(query.waste())
                                        ? " reads more rows"
                                        : (query.waste().rule().equals(ItemWaste.READ) ? " has" : " may have")
                                                + " a new N+1 loop, with one read for each item"));
    }

    @Override
    public List<String> counts() {
        return Stream.of(
                        count(ItemWaste.READ, "new N+1 read"),
                        count(ItemWaste.POSSIBLE_READ, "possible N+1 read"),
                        count(QueryFinding.LOST_CONDITION, "lost condition"))
                .flatMap(each -> each)
                .toList();
    }

    private Stream<String> count(String rule, String noun) {
        long count = QueryFinding.in(report).stream()
                .filter(query -> query.waste().rule().equals(rule)
                        && (query.fails() || query.acceptance().isEmpty()))
                .count();
        return count == 0 ? Stream.empty() : Stream.of(PlainText.counted(count, noun));
    }
}
