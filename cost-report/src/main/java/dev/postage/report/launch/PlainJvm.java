package dev.postage.report.launch;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The JVM of programs that nothing counts: brokers, feeders, and what is timed. It has the options its program names and
 * no others, as users have it.
 *
 * @param java the installation
 * @param environment this process's environment, of which little is passed on
 * @param temporary where it keeps temporary files, which thus are removed with the folder even if it is killed
 */
public record PlainJvm(JavaHome java, Map<String, String> environment, Path temporary) {
    /** The way to the network and the place for what comes from there, by names in either case. */
    private static final Set<String> WAYS =
            Set.of("http_proxy", "https_proxy", "ftp_proxy", "all_proxy", "no_proxy", "xdg_cache_home");

    public PlainJvm {
        environment = Map.copyOf(environment);
    }

    /** @throws LaunchException when something that the program is to get is not there */
    Command command(Program program) throws LaunchException {
        List<String> words = new ArrayList<>();
        words.add(java.executable().toString());
        words.add("-Djava.io.tmpdir=" + temporary);
        words.addAll(program.words());
        return Command.of(words, program, Command.cleared(environment), environment);
    }

    /**
     * Starts a service and waits until it is ready. It may have to download what it runs, such as a broker, and gets the
     * variables for that too.
     *
     * @param name how error messages call it
     * @param limit how long it may take to be ready
     * @throws LaunchException when it cannot be started, reports a failure, ends, or is not ready in time
     */
    public ServiceProcess service(String name, Program program, Duration limit, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        Command command = command(program);
        SortedMap<String, String> all = new TreeMap<>(command.environment());
        environment.forEach((variable, value) -> {
            if (WAYS.contains(variable.toLowerCase(Locale.ROOT))) {
                all.putIfAbsent(variable, value);
            }
        });
        return ServiceProcess.start(
                name, new Command(command.words(), all, command.directory(), command.input()), limit, cleanup);
    }
}
