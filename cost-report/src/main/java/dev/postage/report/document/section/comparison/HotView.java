package dev.postage.report.document.section.comparison;

import dev.postage.report.document.HotMethod;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Shows the hot methods. */
record HotView(ReportDocument report) implements FindingView {
    @Override
    public List<Section> sections() {
        return HotSections.of(report);
    }

    @Override
    public Stream<Failure> failures() {
        return HotMethod.in(report).stream()
                .filter(HotMethod::fails)
                .map(method -> new Failure(method.name(), HotSections.summary(method), HotSections.summary(method)));
    }

    @Override
    public Stream<Annotation> annotations() {
        return HotMethod.in(report).stream().flatMap(HotView::annotations);
    }

    private static Stream<Annotation> annotations(HotMethod method) {
        return HotSections.causes(method).stream().flatMap(cost -> {
            HotMethod.Cause cause = cost.cause().orElseThrow();
            return cause.code().file().stream()
                    .map(any -> new Annotation(
                            Annotation.Place.of(
                                    cause.code(), cause.code().line().orElse(1)),
                            cause.action(),
                            List.of(method.name()),
                            HotSections.sentences(method, cost),
                            Annotation.Level.CULPRIT));
        });
    }

    @Override
    public Optional<Text> verdict(boolean failing) {
        return HotMethod.in(report).stream()
                .filter(failing ? HotMethod::fails : HotMethod::varies)
                .findFirst()
                .map(method -> Text.of("the hot method ")
                        .then(Text.code(method.name()))
                        .then(failing ? " costs more than its limit" : " may cost more than its limit"));
    }

    @Override
    public Optional<String> checked() {
        return HotSections.counts(report);
    }
}
