package dev.postage.report.check;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.document.text.LimitFormatter;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the growth that saving a baseline takes over although nobody has accepted it. */
final class UnacceptedGrowth {
    private UnacceptedGrowth() {}

    /**
     * A line for each scenario that breaks limits on growth, unless it was compared, so that its report says so.
     *
     * @param earlier with its accepted costs
     */
    static List<String> of(List<Judged> results, BaselineFile earlier) {
        Judge judge = new Judge(Optional.of(earlier), List.of());
        List<String> lines = new ArrayList<>();
        for (Judged judged : results) {
            List<Limit> own = judged.checks().stream()
                    .filter(check -> !check.hasDefaultLimit() && check.limit().needsBaseline())
                    .map(LimitCheck::limit)
                    .toList();
            if (judged.baseline().isEmpty()
                    && judge.judge(judged.cost(), own).verdict() instanceof Verdict.Breach breach) {
                lines.add(judged.scenario() + ": "
                        + Severity.ranked(breach.broken()).stream()
                                .map(check -> LimitFormatter.limit(check.limit()))
                                .collect(Collectors.joining(", ")));
            }
        }
        return lines;
    }
}
