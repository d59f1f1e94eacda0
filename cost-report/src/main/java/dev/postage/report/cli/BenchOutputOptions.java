package dev.postage.report.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.postage.report.bench.page.ThroughputPage;
import dev.postage.report.bench.page.ThroughputTable;
import dev.postage.report.bench.result.Results;
import dev.postage.report.console.Console;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options on where results of throughput runs go. */
final class BenchOutputOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--json", paramLabel = "FILE", description = "Writes all samples and what follows from them.")
    private Optional<Path> json = Optional.empty();

    @Option(names = "--markdown", paramLabel = "FILE", description = "Writes a page with tables and a chart.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description = "Measures nothing and shows what --json has written; may be given several times.")
    private List<Path> from = new ArrayList<>();

    private volatile boolean failed;

    /** Whether some file could not be written. */
    boolean failed() {
        return failed;
    }

    /** Whether there is nothing to measure. */
    boolean readsOnly() {
        return !from.isEmpty();
    }

    /**
     * To be asked before anything is measured.
     *
     * @throws IOException when there is no folder for a file that is wanted
     */
    void requireFolders(Console console) throws IOException {
        for (Optional<Path> file : List.of(json, markdown)) {
            if (file.isPresent()) {
                OutputFile.require(console.directory().resolve(file.get()));
            }
        }
    }

    /** Shows what earlier commands have kept. */
    void writeRead(Console console) throws IOException {
        if (json.isPresent()) {
            throw new ParameterException(
                    command.commandLine(), "--json beside --from found, expected --markdown or neither");
        }
        List<Results> all = new ArrayList<>();
        for (Path file : from) {
            all.add(read(console.directory().resolve(file)));
        }
        all.forEach(results -> console.out().print(ThroughputTable.render(results)));
        page(console, all);
    }

    private Results read(Path file) throws IOException {
        try {
            return Results.read(TextFile.read(file));
        } catch (JsonProcessingException e) {
            throw new ParameterException(
                    command.commandLine(),
                    file + " holds no results of 'postage bench' (" + e.getOriginalMessage()
                            + "): name a file that its --json has written");
        }
    }

    /** Shows new results; a file that cannot be written is told of, and does not stop the others. */
    void write(Console console, Results results) {
        console.out().print(ThroughputTable.render(results));
        console.out().flush();
        try {
            if (json.isPresent()) {
                OutputFile.write(console.directory().resolve(json.get()), results.json());
            }
            page(console, List.of(results));
        } catch (IOException e) {
            failed = true;
            console.err().println("postage: results could not be written: " + e.getMessage());
        }
    }

    private void page(Console console, List<Results> all) throws IOException {
        if (markdown.isPresent()) {
            OutputFile.write(console.directory().resolve(markdown.get()), ThroughputPage.render(all));
        }
    }
}
