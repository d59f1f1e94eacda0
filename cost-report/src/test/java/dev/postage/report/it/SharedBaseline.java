package dev.postage.report.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The baseline {@code main}, which several tests start from. The first one measures it, and the others get a copy. */
final class SharedBaseline {
    private Optional<Saved> saved = Optional.empty();

    /** Runs the command that saves the baseline. */
    @FunctionalInterface
    interface Saving {
        CommandLineRun run() throws IOException;
    }

    private record Saved(CommandLineRun run, String text) {}

    /** Puts the baseline into the folder in which {@code saving} runs, and returns the run that measured it. */
    CommandLineRun provideIn(Path folder, Saving saving) throws IOException {
        Path file = Files.createDirectories(folder.resolve("baselines")).resolve("main.txt");
        if (saved.isEmpty()) {
            CommandLineRun run = saving.run().ends(0);
            saved = Optional.of(new Saved(run, Files.readString(file)));
        }
        Files.writeString(file, saved.orElseThrow().text());
        return saved.orElseThrow().run();
    }
}
