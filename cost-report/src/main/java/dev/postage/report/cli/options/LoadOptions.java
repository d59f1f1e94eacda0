package dev.postage.report.cli.options;

import dev.postage.report.config.selection.UsageException;
import dev.postage.report.launch.Load;
import dev.postage.report.launch.Program;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that make the program after {@code --} a service under load. */
public final class LoadOptions {

    @Option(
            names = "--load",
            paramLabel = "COMMAND",
            description = "Measure a service, endpoint by endpoint: start it, run this shell command with {n} for the"
                    + " number of requests, and stop it. {port} stands for a free port, here and in the service's"
                    + " arguments. --at then defaults to 1,200,400.")
    private Optional<String> command = Optional.empty();

    @Option(
            names = "--ready",
            paramLabel = "WHEN",
            description = "With --load: what to wait for after starting the service: a URL, a port, or a text in its"
                    + " output. Default: {port}.")
    private Optional<String> ready = Optional.empty();

    /** Empty unless the program is a service. */
    public Optional<Load> of(Program program) {
        if (command.isEmpty() && ready.isPresent()) {
            throw new UsageException("--ready needs --load, the command that sends {n} requests to the service");
        }
        try {
            return command.map(text -> Load.of(text, ready, program));
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage());
        }
    }
}
