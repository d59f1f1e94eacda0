package dev.postage.report.profile;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.flame.Caption;
import dev.postage.report.document.flame.FlameGraph;
import dev.postage.report.document.flame.OwnFrames;
import dev.postage.report.measure.ExactCost;
import dev.postage.report.measure.recording.StackFrames;
import dev.postage.report.measure.timing.ProfiledEvent;
import dev.postage.report.measure.timing.SampledProfile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A profile, ready to be drawn.
 *
 * @param scenario the scenario's name
 * @param profile the samples
 * @param owners who pays for which class, including native code
 * @param own the user's code
 * @param exact the exact cost, if that was counted too
 */
record ProfileReport(String scenario, SampledProfile profile, Owners owners, OwnFrames own, Optional<ExactCost> exact) {
    private static final String NATIVE = "JVM and system";

    /** A report in which native code has an owner of its own. */
    static ProfileReport of(
            String scenario, SampledProfile profile, Owners owners, OwnFrames own, Optional<ExactCost> exact) {
        Map<String, List<String>> prefixes = new LinkedHashMap<>(owners.prefixes());
        prefixes.put(NATIVE, List.of(StackFrames.NATIVE));
        return new ProfileReport(
                scenario, profile, new Owners(prefixes, owners.with(own.code()).own()), own, exact);
    }

    /** The graph, in the look of exact ones, with frames coloured by who pays. */
    FlameGraph graph() {
        Caption caption = new Caption(scenario, unit(), "JDK " + profile.java(), new ProfileNotes(this).sentences());
        return FlameGraph.of(
                        caption, metric(), profile.messages(), profile.taken().tree())
                .colouredBy(owners)
                .openingOn(own);
    }

    /** The metric of the call tree that holds the sampled quantity. */
    Metric metric() {
        return profile.event() == ProfiledEvent.ALLOC ? Metric.BYTES : Metric.INSTRUCTIONS;
    }

    private String unit() {
        return switch (profile.event()) {
            case CPU -> "samples of processor time";
            case ALLOC -> "sampled bytes";
            case WALL -> "samples of elapsed time";
            case LOCK -> "nanoseconds of waiting for locks";
        };
    }
}
