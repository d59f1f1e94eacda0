package dev.postage.report.compare.builds;

import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds out which of Postage's shortcuts a project cannot be built with. Not thread-safe. */
final class Shortcuts {
    private final Path checkout;
    private final Path scratch;
    private Extent extent = new Extent(/* whole= */ false, /* plain= */ false);
    private boolean first = true;

    /** The shortcuts that a build has to do without, as in the settings of the {@link BuildExchange}. */
    private record Extent(boolean whole, boolean plain) {}

    /** Builds the commit in the checkout, with the current shortcuts. */
    interface FirstRun {
        /** Runs the build. The lengths are those of the sources before any build. */
        BuildResult run(TestSelection tests, SourceLengths lengths)
                throws LaunchException, IOException, InterruptedException;
    }

    Shortcuts(Path checkout, Path scratch) {
        this.checkout = checkout;
        this.scratch = scratch;
    }

    boolean whole() {
        return extent.whole();
    }

    boolean plain() {
        return extent.plain();
    }

    /** Builds a commit and runs tests. If a module does not build, it tries again with fewer shortcuts. */
    BuildResult build(TestSelection tests, boolean maven, Build.Sources sources, FirstRun run)
            throws LaunchException, IOException, InterruptedException {
        BuildResult result = run.run(tests, SourceLengths.in(checkout));
        // both sides must be packaged alike, so the first one decides
        boolean mayNeedMore = first
                && (!result.unreached().isEmpty() || (maven && result.modules().size() > 1));
        first = false;
        if (mayNeedMore && broken(result) > 0) {
            // a module may need a sibling's jar rather than its classes, or a sibling that it does not declare
            result = retry(result, new Extent(/* whole= */ true, /* plain= */ false), tests, sources, run);
        }
        if (!plain() && broken(result) > 0) {
            // without the optimising compiler, javac needs more stack
            result = retry(result, new Extent(whole() || mayNeedMore, /* plain= */ true), tests, sources, run);
        }
        return result;
    }

    /**
     * Keeps the greater extent, and its result, if more modules build with it. It starts from a new checkout, because a
     * plugin that has failed may take its own leftovers for finished work.
     */
    private BuildResult retry(
            BuildResult before, Extent greater, TestSelection tests, Build.Sources sources, FirstRun run)
            throws LaunchException, IOException, InterruptedException {
        Extent smaller = extent;
        extent = greater;
        Path attempts = Files.createTempDirectory(scratch, "attempts");
        Files.move(checkout, attempts.resolve("first"));
        sources.checkOut();
        SourceLengths lengths = SourceLengths.in(checkout);
        // most such attempts fail too, and the tests of the other modules may take an hour
        BuildResult result = run.run(TestSelection.NONE, lengths);
        if (broken(result) < broken(before) && tests.kind() != TestSelection.Kind.NONE) {
            result = run.run(tests, lengths);
        }
        if (broken(result) < broken(before)) {
            return result;
        }
        Files.move(checkout, attempts.resolve("second"));
        Files.move(attempts.resolve("first"), checkout);
        extent = smaller;
        return before;
    }

    private static long broken(BuildResult result) {
        return result.failures().values().stream()
                .filter(failure -> !failure.inTests())
                .count();
    }
}
