package dev.postage.report.result;

import dev.postage.report.cost.BlockedTime;
import dev.postage.report.verdict.Judged;
import java.util.List;
import java.util.Optional;

/**
 * What is known about a scenario's peers, apart from its counts.
 *
 * @param blocked the measured microseconds by peer and by SQL statement, which differ in every run
 * @param options the kinds of connection that the messages used, with their socket options
 * @param earlierOptions the same in the baseline; empty if that is not known
 */
public record PeerDetails(
        @OmittedIfEmpty List<ItemCost> blocked,
        @OmittedIfEmpty List<String> options,
        @OmittedIfEmpty List<String> earlierOptions) {

    /** Empty if the messages used no connection. */
    static Optional<PeerDetails> of(Judged judged) {
        BlockedTime time = BlockedTime.of(judged.cost());
        PeerDetails details = new PeerDetails(
                ItemCost.largest(List.of(BlockedTime.ON_PEERS, BlockedTime.ON_SQL), time.median(), time.messages()),
                judged.cost().runs().metadata().observations().socketOptions(),
                judged.comparable()
                        .map(entry -> entry.metadata().observations().socketOptions())
                        .orElse(List.of()));
        return details.blocked.isEmpty() && details.options.isEmpty() ? Optional.empty() : Optional.of(details);
    }
}
