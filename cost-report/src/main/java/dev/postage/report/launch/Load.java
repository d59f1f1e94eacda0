package dev.postage.report.launch;

import dev.postage.report.launch.process.WindowsArguments;
import dev.postage.report.runs.RowRules;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * How a service is put to work from outside. Both texts may contain <code>{port}</code> and secrets.
 *
 * @param command a shell command that sends <code>{n}</code> requests, or <code>{env:NAME}</code> for one in a variable
 * @param ready what shows that the service has started: a URL, a port, or a text in its output
 * @param rows how the work that it causes is divided into rows
 */
public record Load(String command, String ready, RowRules rows) {

    /** The placeholder for a port that is free when the service starts. */
    public static final String PORT = "{port}";

    /** The default N. A request costs far more than the message of a typical scenario. */
    public static final long MESSAGES = 200;

    /** A load without a baseline. */
    public Load(String command, String ready) {
        this(command, ready, RowRules.CURRENT);
    }

    /**
     * The load of a service.
     *
     * @param ready by default, {@link #PORT}
     * @throws IllegalArgumentException if they do not fit together; the message is for the user
     */
    public static Load of(String command, Optional<String> ready, Program service) {
        Load load = new Load(command, ready.orElse(PORT));
        boolean inVariable = load.isInVariable();
        require(
                inVariable || command.contains(ScenarioPlan.DELIVERIES),
                "the load command contains no {n}: put it where the command expects the number of requests");
        require(
                inVariable || !command.contains("{env:"),
                "the load command runs in a shell with your environment, so write $NAME instead of {env:NAME}");
        require(
                Stream.of(ScenarioPlan.DELIVERIES, ScenarioPlan.BROKER, ScenarioPlan.QUEUE)
                        .noneMatch(service::mentions),
                "a service gets its requests from the load command, so remove {n}, {broker} and {queue} from its arguments");
        require(!load.ready.isBlank(), "'ready' is empty: give a URL, a port, or a text that the service prints");
        require(
                service.mentions(PORT) || !(command + load.ready).contains(PORT),
                "the service is not given {port}. Pass it on, as in --server.port={port}, or use a fixed port and name it with --ready ('ready' in postage.yaml)");
        return load;
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    /**
     * A copy with the environment variables and the port filled in.
     *
     * @throws LaunchException if a variable is not set
     */
    Load filled(int port, Map<String, String> environment) throws LaunchException {
        List<String> texts = new Program(List.of(command, ready), Path.of(""))
                .withVariables(environment)
                .filled(Map.of(PORT, Integer.toString(port)))
                .words();
        return new Load(texts.get(0), texts.get(1), rows);
    }

    boolean isInVariable() {
        return command.matches("\\{env:\\w+}");
    }

    boolean takesSize() {
        return Sizes.PLACEHOLDER.matcher(command).find();
    }

    /** The shell and its arguments for one run. */
    List<String> words(long n, OptionalLong size) {
        String sized = size.isEmpty()
                ? command
                : Sizes.PLACEHOLDER.matcher(command).replaceAll(Long.toString(size.getAsLong()));
        String text = sized.replace(ScenarioPlan.DELIVERIES, Long.toString(n));
        return File.separatorChar == '/' ? List.of("/bin/sh", "-c", text) : WindowsArguments.inShell(text);
    }

    @Override
    public String toString() {
        return "a load";
    }
}
