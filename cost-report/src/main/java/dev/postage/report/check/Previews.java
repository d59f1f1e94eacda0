package dev.postage.report.check;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.lines.LineChanges;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.section.comparison.GainSections;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.RunBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * First answers for scenarios whose messages are expensive, from a part of them. Messages may differ, so a preview is
 * only ever compared with an earlier preview. Not thread-safe.
 */
final class Previews {
    private final Owners owners;

    /** By the name of a scenario. */
    private final Map<String, Preview> latest = new HashMap<>();

    private record Preview(LineCosts lines, long messages) {}

    Previews(Owners owners) {
        this.owners = owners;
    }

    /** Measures what the next edit will be compared with, if the scenario needs a preview and has none. */
    void prepare(Engine engine, ScenarioPlan plan, Cost cost) throws InterruptedException {
        if (!latest.containsKey(plan.name())) {
            measure(engine, plan, cost).ifPresent(preview -> latest.put(plan.name(), preview));
        }
    }

    /** The change since the last preview; empty if there is none to compare with, or this one fails. */
    Optional<Section> afterEdit(Engine engine, ScenarioPlan plan, Cost earlier) throws InterruptedException {
        Preview before = latest.remove(plan.name());
        Optional<Preview> measured = before == null ? Optional.empty() : measure(engine, plan, earlier);
        if (measured.isEmpty() || measured.get().messages != before.messages) {
            return Optional.empty();
        }
        Preview now = measured.get();
        latest.put(plan.name(), now);
        return Optional.of(GainSections.sinceLastRun(
                plan.name() + " (a preview of " + now.messages + " messages)",
                before.lines.steady().total(),
                now.lines.steady().total(),
                LineChanges.between(before.lines.recorded(), now.lines.lines()),
                now.messages));
    }

    /** Drops all previews, because the last one may be of classes that were still being written. */
    void forget() {
        latest.clear();
    }

    private Optional<Preview> measure(Engine engine, ScenarioPlan plan, Cost cost) throws InterruptedException {
        int divisor = RunBudget.previewDivisor(cost);
        if (divisor == 1) {
            return Optional.empty();
        }
        LineCosts lines = engine.linesAfterEdit(plan.atLargestSize(), cost, divisor, owners);
        long messages = cost.figures().messages() / divisor;
        return lines.problem().isEmpty() ? Optional.of(new Preview(lines, messages)) : Optional.empty();
    }
}
