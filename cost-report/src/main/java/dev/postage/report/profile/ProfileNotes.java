package dev.postage.report.profile;

import dev.postage.report.cost.Amount;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.measure.ExactCost;
import dev.postage.report.measure.timing.SampledProfile;
import dev.postage.report.measure.timing.SampledProfile.Window;
import dev.postage.report.measure.timing.Sampler;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Summarises a profile in a few sentences: how it was taken, who pays, and which allocations the JIT removed. */
record ProfileNotes(ProfileReport report) {

    List<String> sentences() {
        List<String> sentences = new ArrayList<>(List.of(samples(), window()));
        if (report.profile().taken().shown() > 0) {
            sentences.add(owners());
        }
        report.exact().ifPresent(exact -> sentences.add(removed(exact)));
        return List.copyOf(sentences);
    }

    private String samples() {
        SampledProfile profile = report.profile();
        String by = profile.sampler() instanceof Sampler.FlightRecorder recorder
                ? "the JDK's Flight Recorder, " + recorder.reason()
                : "async-profiler";
        return "Sampled, not exact: " + Numbers.whole(profile.taken().shown()) + " samples ("
                + profile.event().word() + ") by "
                + by + ". " + Numbers.whole(profile.taken().others())
                + " more come from threads that do not handle messages, and are not shown.";
    }

    private String window() {
        SampledProfile profile = report.profile();
        int jvms = profile.windows().size();
        return "Sampled for " + Numbers.decimal(BigDecimal.valueOf(profile.lastedNs(), 9)) + " s and about "
                + Numbers.whole(profile.messages()) + " messages in " + (jvms == 1 ? "one JVM" : jvms + " JVMs")
                + ", after " + Numbers.whole(profile.windows().getFirst().warmUp()) + " messages of warm-up in each.";
    }

    private String owners() {
        CallTree tree = report.profile().taken().tree().withoutTypes();
        Map<MethodKey, Counts> methods = new HashMap<>();
        tree.calls().forEach(call -> methods.merge(call.method(), call.self(), Counts::plus));
        Amount all = new Amount(report.metric().of(tree.total()), 1);
        return "By owner: "
                + report.owners().split(methods).entrySet().stream()
                        .filter(share -> report.metric().of(share.getValue()) > 0)
                        .map(share -> share.getKey() + " "
                                + Numbers.share(new Amount(report.metric().of(share.getValue()), 1), all))
                        .collect(Collectors.joining(", "))
                + ".";
    }

    /**
     * Compares the bytes that the bytecode allocates with those that the JVM counted for the same threads without the
     * agent.
     */
    private String removed(ExactCost exact) {
        Counts total = exact.counts();
        List<Window> windows = report.profile().windows();
        Amount asked = new Amount(total.bytes(), exact.messages());
        Amount allocated = new Amount(
                windows.stream().mapToLong(Window::bytes).sum(),
                report.profile().messages());
        BigDecimal less = Numbers.value(asked).subtract(Numbers.value(allocated));
        return "What the JIT removed: the bytecode of a message allocates " + Numbers.perMessage(asked) + " bytes in "
                + Numbers.perMessage(new Amount(total.blocks(), exact.messages()))
                + " objects, counted exactly. Without the agent its threads allocated " + Numbers.perMessage(allocated)
                + " bytes per message" + range(windows) + ", by the JVM's own count (jdk.ThreadAllocationStatistics): "
                + Numbers.decimal(less.abs()) + (less.signum() < 0 ? " more." : " less.");
    }

    /** The range of the allocated bytes over the JVMs. The JIT does not compile alike in all JVMs. */
    private static String range(List<Window> windows) {
        List<Amount> each = windows.stream()
                .map(window -> new Amount(window.bytes(), window.messages()))
                .sorted()
                .toList();
        return each.size() == 1
                ? ""
                : " (" + Numbers.perMessage(each.getFirst()) + " to " + Numbers.perMessage(each.getLast()) + " in "
                        + each.size() + " JVMs)";
    }
}
