package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the new calls for each item and the lost conditions. */
record QueryView(Result report) implements FindingView {
    @Override
    public List<Section> sections() {
        return QuerySections.of(report);
    }

    @Override
    public Stream<Failure> failures() {
        return report.findings(QueryFinding.class).stream()
                .filter(QueryFinding::fails)
                .map(query -> {
                    List<String> sentences = QuerySections.sentences(query.waste());
                    return new Failure(
                            query.waste().line().position(), String.join(" ", sentences), sentences.getFirst());
                });
    }

    @Override
    public Stream<Annotation> annotations() {
        return report.findings(QueryFinding.class).stream()
                .filter(query -> !query.waste().line().file().isEmpty())
                .map(query -> Annotation.of(
                        query.waste().line(),
                        query.cause(),
                        QuerySections.sentences(query.waste()),
                        Annotation.Level.of(query.fails())));
    }

    @Override
    public Optional<Text> verdict(boolean failing) {
        return report.findings(QueryFinding.class).stream()
                .filter(query -> failing
                        ? query.fails()
                        : query.readsMore() && query.acceptance().isEmpty())
                .findFirst()
                .map(query -> clause(query.waste()));
    }

    private static Text clause(Waste waste) {
        Text place = Text.code(waste.line().position());
        if (!ItemWaste.isOne(waste)) {
            return place.then(" reads more rows");
        }
        String verb = waste.rule().equals(ItemWaste.READ) ? " has" : " may have";
        return place.then(verb + " a new N+1 loop, with one read for each item");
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
        long count = report.findings(QueryFinding.class).stream()
                .filter(query -> query.waste().rule().equals(rule)
                        && (query.fails() || query.acceptance().isEmpty()))
                .count();
        return count == 0 ? Stream.empty() : Stream.of(PlainText.counted(count, noun));
    }
}
