package dev.postage.report.result;

import dev.postage.report.cost.Cost;
import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Optional;

/**
 * What is known about the peak memory besides its value.
 *
 * @param error by how many bytes it may be higher
 * @param lines the lines that allocated most of it, the largest first. Their counts are estimates, for one message
 */
public record PeakDetails(@AtLeast(0) long error, List<LineCost> lines) {

    static Optional<PeakDetails> of(Cost cost) {
        return cost.diagnosis()
                .peak()
                .filter(peak -> peak.problem().isEmpty())
                .map(peak -> new PeakDetails(peak.error(), peak.lines()));
    }
}
