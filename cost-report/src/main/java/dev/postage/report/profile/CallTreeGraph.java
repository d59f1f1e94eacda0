package dev.postage.report.profile;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.baseline.StoredTree;
import dev.postage.report.console.Console;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.flame.LargestGrowth;
import dev.postage.report.document.flame.OwnFrames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Draws a call tree or its change from an earlier one, and names the call that grew most.
 *
 * @param metric what the widths show
 * @param byOwner whether an SVG is coloured by owner, as a page always is
 */
public record CallTreeGraph(Console console, FlameOutput output, MetricId metric, boolean byOwner) {

    /** @throws UsageException if the metric has no place in the code */
    public CallTreeGraph {
        FlameOutput.requireDrawable(metric);
    }

    /** Draws one saved tree, or the change from the first of two to the second. */
    void drawStored(List<Path> names, List<StoredTree> trees) throws IOException {
        for (int i = 0; i < trees.size(); i++) {
            requireMetric(trees.get(i), names.get(i).toString());
        }
        StoredTree first = trees.getFirst();
        StoredTree last = trees.getLast();
        requireComparable(first, last.recorded());
        last.requireNoPartOf(first.recorded());
        printWarnings(trees.stream());
        Optional<FlameOutput.Named> earlier = Optional.of(
                        new FlameOutput.Named(names.getFirst().toString(), first.recorded()))
                .filter(_ -> trees.size() > 1);
        RecordedTree now = last.recorded();
        requireSomething(now, earlier);
        String packages = now.packages().isEmpty() ? first.recorded().packages() : now.packages();
        OwnFrames own = packages.isEmpty()
                ? OwnFrames.guess(List.of(first.recorded().tree(), now.tree()))
                : OwnFrames.ofProgram(packages, now.tree());
        draw(now, earlier, Owners.standard(), own, List.of());
    }

    /** A tree that was saved without the metric must not be taken for one in which it is zero. */
    void requireMetric(StoredTree saved, String name) throws IOException {
        if (!saved.recorded().metrics().contains(metric)) {
            throw new IOException(name + " was saved without " + metric.displayName()
                    + (metric.type().isTime() ? ", or with the prices of another release" : "")
                    + ": save it again with --metric '" + metric.displayName() + "'");
        }
    }

    /** A tree in which the metric could not be counted must not be taken for one in which it is zero either. */
    void requireCounted(RecordedTree tree) throws IOException {
        if (!tree.metrics().contains(metric)) {
            throw new IOException(metric.label() + " could not be counted in " + tree.scenario()
                    + ": 'postage count' gives the reason");
        }
    }

    /** Refuses to draw an empty picture. A saved tree has every metric, so it is never empty. */
    void requireSomething(RecordedTree tree, Optional<FlameOutput.Named> earlier) throws IOException {
        boolean absent = FlameOutput.isAbsent(metric, tree.tree())
                && earlier.stream()
                        .allMatch(before ->
                                FlameOutput.isAbsent(metric, before.tree().tree()));
        if (absent && output.format().isPresent()) {
            throw new IOException(
                    "there is nothing to draw: " + metric.label() + " is 0 on every call path of " + tree.scenario());
        }
    }

    /** Checks that a new tree can be compared with a saved one, and prints any caveat. */
    FlameOutput.Named asBaseline(String name, StoredTree saved, RecordedTree now) throws IOException {
        requireComparable(saved, now);
        printWarnings(Stream.of(saved));
        return new FlameOutput.Named("baseline " + name, saved.recorded());
    }

    public void draw(
            RecordedTree tree, Optional<FlameOutput.Named> earlier, Owners owners, OwnFrames own, List<String> notes)
            throws IOException {
        notes.forEach(console::note);
        output.write(tree, metric, earlier, output.showing(own, owners, byOwner), notes)
                .ifPresent(console::note);
        earlier.ifPresent(before -> printGrowth(before.tree(), tree, owners, own));
    }

    private void printWarnings(Stream<StoredTree> files) {
        files.flatMap(stored -> stored.doubt().stream()).distinct().forEach(console::note);
    }

    private void printGrowth(RecordedTree before, RecordedTree after, Owners owners, OwnFrames own) {
        Function<Owners, Optional<String>> growth =
                rules -> new LargestGrowth(metric, rules).between(before.tree(), after.tree(), after.messages());
        growth.apply(owners.with(own.code()))
                // a guess misses a project that is itself a well-known library
                .or(() -> own.guessed() ? growth.apply(owners) : Optional.empty())
                .ifPresent(console.err()::println);
    }

    private static void requireComparable(StoredTree stored, RecordedTree after) throws IOException {
        RecordedTree before = stored.recorded();
        if (before.messages() != after.messages() || !before.unit().equals(after.unit())) {
            throw new IOException("cannot compare call paths of " + before.messages() + " messages in " + before.unit()
                    + " with those of "
                    + after.messages() + " messages in " + after.unit()
                    + ". Measure both with the same N and the same JIT flags");
        }
        stored.requireNoPartOf(after);
    }
}
