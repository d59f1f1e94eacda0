package dev.postage.report.profile;

import dev.postage.report.baseline.CallTreeFile;
import dev.postage.report.baseline.StoredTree;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.flame.Caption;
import dev.postage.report.document.flame.EarlierTree;
import dev.postage.report.document.flame.FlameGraph;
import dev.postage.report.document.flame.LargestGrowth;
import dev.postage.report.document.flame.OwnFrames;
import dev.postage.report.files.TextFile;
import dev.postage.report.measure.timing.ProfiledEvent;
import dev.postage.report.measure.timing.RecordedSamples;
import dev.postage.report.runs.CallTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws a saved call tree or another tool's profile, or the difference between two of one kind. */
public record SavedGraph(CallTreeGraph graph) {

    /**
     * The totals of another tool.
     *
     * @param event what a recording has sampled; collapsed stacks don't say
     */
    private record Profile(CallTree tree, Optional<ProfiledEvent> event) {
        MetricId metric() {
            return event.equals(Optional.of(ProfiledEvent.ALLOC)) ? Metric.BYTES : Metric.INSTRUCTIONS;
        }

        String unit() {
            if (event.isEmpty()) {
                return "counts";
            }
            return switch (event.get()) {
                case CPU, WALL -> "samples";
                case ALLOC -> "bytes";
                case LOCK -> "nanoseconds";
            };
        }
    }

    /**
     * Reads the files, and writes their graph.
     *
     * @param names one file, or the earlier and the later one
     * @throws IOException if a file cannot be read or written, or if the two are not comparable
     */
    public void draw(List<Path> names) throws IOException {
        List<StoredTree> trees = new ArrayList<>();
        List<Profile> profiles = new ArrayList<>();
        for (Path name : names) {
            Path file = graph.console().directory().resolve(name);
            try {
                read(name, file, trees, profiles);
            } catch (OutOfMemoryError e) {
                throw TextFile.tooLargeForHeap(file, e);
            }
        }
        if (profiles.isEmpty()) {
            graph.drawStored(names, trees);
        } else if (trees.isEmpty()
                && profiles.getFirst().event().equals(profiles.getLast().event())) {
            drawProfiles(names, profiles.getFirst(), profiles.getLast());
        } else {
            throw new UsageException(names.getFirst() + " and " + names.getLast() + " do not count the same thing. Give"
                    + " two call trees, two files of collapsed stacks, or two recordings of the same event");
        }
    }

    private void read(Path name, Path file, List<StoredTree> trees, List<Profile> profiles) throws IOException {
        byte[] content = TextFile.bytes(file);
        if (RecordedSamples.areIn(content)) {
            profiles.add(recording(name, content));
            return;
        }
        String text = TextFile.text(file, content);
        if (file.toString().endsWith(CallTreeFile.ENDING)
                || text.lines().anyMatch(line -> line.startsWith("call-tree-version "))) {
            trees.add(CallTreeFile.stored(file, text));
        } else {
            profiles.add(new Profile(CollapsedStacks.parse(name, text), Optional.empty()));
        }
    }

    private Profile recording(Path name, byte[] content) throws IOException {
        boolean bytes = graph.metric() == Metric.BYTES;
        List<ProfiledEvent> events = bytes
                ? List.of(ProfiledEvent.ALLOC)
                : List.of(ProfiledEvent.CPU, ProfiledEvent.ALLOC, ProfiledEvent.LOCK);
        RecordedSamples samples = RecordedSamples.of(name, content, events)
                .orElseThrow(() -> new IOException(name + " is a Flight Recorder recording without samples of "
                        + (bytes ? "allocations" : "Java code") + ". Record for longer, with settings=profile"));
        return new Profile(samples.tree(), Optional.of(samples.event()));
    }

    private void drawProfiles(List<Path> names, Profile before, Profile after) throws IOException {
        MetricId metric = after.metric();
        if (graph.metric() != Metric.INSTRUCTIONS && !graph.metric().equals(metric)) {
            throw new UsageException(names.getLast() + " does not have the metric "
                    + graph.metric().label() + ". Leave out --metric");
        }
        if (graph.output().format().isEmpty()) {
            throw new UsageException("only Postage's own counts can be saved as " + CallTreeFile.ENDING
                    + ". Write another format, such as .html");
        }
        String name = names.getLast().toString();
        OwnFrames own = OwnFrames.guess(List.of(before.tree(), after.tree()));
        FlameGraph flame = graph.output()
                .showing(own, Owners.standard(), graph.byOwner())
                .apply(FlameGraph.of(Caption.ofTotals(name, after.unit()), metric, 1, after.tree()));
        if (names.size() > 1) {
            flame = flame.comparedWith(new EarlierTree(names.getFirst().toString(), name, before.tree()));
        }
        graph.output().write(flame).ifPresent(graph.console()::note);
        new LargestGrowth(metric, Owners.standard().with(own.code()))
                .inTotals(before.tree(), after.tree())
                .ifPresent(graph.console()::say);
    }
}
