package dev.postage.report.cost;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A number that can be limited and compared: one metric in one phase.
 *
 * @param phase which part of the runs
 * @param id what is counted
 * @param kind the kind of messages that it covers; empty for all
 */
public record Measure(Phase phase, MetricId id, Optional<String> kind) {
    private static final Pattern WITH_KIND = Pattern.compile("([^\\[]+)\\[(.+)]");

    /** A measure of all messages. */
    public Measure(Phase phase, MetricId id) {
        this(phase, id, Optional.empty());
    }

    /** The cost per message in this metric. */
    public static Measure steady(MetricId id) {
        return new Measure(Phase.STEADY, id);
    }

    /** The measure with this label or display name; empty if there is none. */
    public static Optional<Measure> labelled(String label) {
        Matcher withKind = WITH_KIND.matcher(label);
        if (withKind.matches()) {
            return labelled(withKind.group(1))
                    .filter(all -> !all.isOfWholeRun())
                    .map(all -> new Measure(all.phase, all.id, Optional.of(withKind.group(2))));
        }
        return Stream.of(Phase.values())
                .filter(phase -> label.startsWith(phase.prefix()))
                .flatMap(phase -> MetricId.parse(label.substring(phase.prefix().length())).stream()
                        .map(metric -> new Measure(phase, metric)))
                .findFirst();
    }

    /** Whether it is the total of the first or the largest run. */
    public boolean isOfWholeRun() {
        return phase == Phase.COLD || phase == Phase.RUN;
    }

    /** Whether it takes the costs of single messages, which {@link Figures} do not have. */
    public boolean isOfSomeMessages() {
        return phase == Phase.MAX || kind.isPresent();
    }

    /** The name in limits, baselines and JSON, such as {@code blocks}, {@code cold.blocks} or {@code blocks[ORDER]}. */
    public String label() {
        return phase.prefix() + id.label() + suffix();
    }

    /** The name that people read, such as {@code objects} or {@code cold.objects}. */
    public String displayName() {
        return phase.prefix() + id.displayName() + suffix();
    }

    private String suffix() {
        return kind.map(name -> "[" + name + "]").orElse("");
    }
}
