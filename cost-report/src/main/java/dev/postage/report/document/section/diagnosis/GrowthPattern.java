package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.result.Measured;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says if the growth of a mean comes from a few messages, or from several small steps. */
final class GrowthPattern {
    private GrowthPattern() {}

    static List<Text> of(Measured measured) {
        LimitCheck worst = Breaches.ranked(measured).getFirst();
        if (!worst.limit().measure().equals(Measure.steady(worst.metric()))) {
            return List.of();
        }
        return Stream.concat(fewMessages(measured).stream(), smallSteps(measured, worst).stream())
                .map(Text::of)
                .toList();
    }

    private static Optional<String> fewMessages(Measured measured) {
        return measured.metricDetails()
                .singleMessages()
                .flatMap(details -> details.grown()
                        .map(grown -> Headline.share(details, grown) + ", above all " + grown.worstMessage() + ": "
                                + MetricWords.change(
                                        grown.metric(), new Amount(grown.before(), 1), new Amount(grown.now(), 1))
                                + "."));
    }

    private static Optional<String> smallSteps(Measured measured, LimitCheck check) {
        Culprits culprits = measured.culprits();
        if (!check.hasDefaultLimit()
                || check.allowed().isEmpty()
                || check.before().isEmpty()
                || !culprits.compared()
                || culprits.incomplete()) {
            return Optional.empty();
        }
        Amount before = check.before().get();
        List<Long> steps = culprits.lines().stream()
                .map(line -> check.metric().of(line.counts()))
                .filter(growth -> growth > 0)
                .toList();
        boolean allSmall = steps.stream()
                .allMatch(growth ->
                        check.allowed().get().permits(new Amount(before.difference() + growth, before.messages())));
        return steps.size() > 1 && allSmall
                ? Optional.of("No line breaks the limit alone. Several small steps since the baseline add up to it.")
                : Optional.empty();
    }
}
