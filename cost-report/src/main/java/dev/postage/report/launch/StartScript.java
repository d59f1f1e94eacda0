package dev.postage.report.launch;

import dev.postage.report.code.classpath.JvmEnvironment;
import dev.postage.report.launch.process.Command;
import dev.postage.report.launch.process.LinuxProcess;
import dev.postage.report.launch.process.ProcessSession;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds out how a service's start script runs Java, so that Postage can start the same JVM itself. The script runs once, without the
 * agent, until the service is ready. Passing the agent in a variable instead would depend on the script, and reach its helper JVMs.
 *
 * @param copy receives all output of the script
 * @param warnings is told what will be missing without the script
 */
public record StartScript(ChildJvm jvm, ScenarioLauncher launcher, PrintStream copy, Consumer<String> warnings) {

    /** Ends the message about a script that cannot be used. */
    public static final String INSTEAD = "give the arguments that the script passes to 'java' instead";

    static final String FOREGROUND = "Postage needs a script that keeps the service in the foreground:"
            + " look for an argument such as 'run' or '--foreground', or " + INSTEAD;

    /** The script as it was written, if the program's first word is one rather than an option, a class, a jar or a source file. */
    public static Optional<String> of(Program program) {
        if (program.words().isEmpty() || program.words().getFirst().matches("(?s)[-@].*|.*\\.(java|jar|class)")) {
            return Optional.empty();
        }
        String word = program.words().getFirst();
        boolean isScript = word.matches("(?s)\\.{0,2}/.*")
                || (file(program, word).isFile()
                        && !file(program, word + ".class").exists());
        return isScript ? Optional.of(word) : Optional.empty();
    }

    /** What a service is called after its script: {@code bin/shop.sh} is {@code shop}. */
    public static String name(String script) {
        return new File(script).getName().replaceFirst("(?<=.)\\.(sh|bash|bat|cmd)$", "");
    }

    private static File file(Program program, String name) {
        File file = new File(name);
        return file.isAbsolute()
                ? file
                : new File(program.directory().toAbsolutePath().toFile(), name);
    }

    /**
     * The same scenario with the arguments, variables and directory of the JVM that its script starts. Unchanged if it
     * is not a service with a script. All runs use the port that the script was given, which it may have written to a
     * file.
     *
     * @throws LaunchException if the script fails, or does not start a JVM that can be measured
     */
    public ScenarioPlan resolve(ScenarioPlan plan) throws LaunchException, InterruptedException {
        Optional<String> script = of(plan.program());
        if (script.isEmpty() || !plan.isService()) {
            return plan;
        }
        int port = RunningService.freePort();
        Load load = plan.load().orElseThrow();
        Program given = plan.program().filled(Map.of(Load.PORT, Integer.toString(port)));
        ScriptedJvm found = run(script.get(), command(script.get(), given), load, port);
        found.requireFiles();
        Program program = found.program(plan.program(), variables(), jvm.environment());
        Load filled = load.filled(port, jvm.environment());
        boolean sameDirectory = program.directory().equals(given.directory());
        Load moved = sameDirectory ? filled : inDirectoryOf(given, filled);
        return ScenarioPlan.ofService(
                        plan.name(),
                        program,
                        plan.rules().deliveryPoints(),
                        plan.rules().excluded(),
                        moved)
                .withMetrics(plan.rules().metrics())
                .withSizes(plan.sizes());
    }

    private ScriptedJvm run(String script, Command command, Load load, int port)
            throws LaunchException, InterruptedException {
        try (RunningService service = new RunningService(command, load, port, jvm.environment(), launcher, copy);
                Cleanup.Held<ProcessSession> session =
                        launcher.cleanup().hold(() -> new ProcessSession(service.handle()), ProcessSession::close)) {
            awaitReady(script, service);
            ScriptProcesses processes =
                    new ScriptProcesses(script, session.value().members());
            LinuxProcess java = processes.service(service.ports());
            processes.warningBesides(java).ifPresent(warnings);
            ScriptedJvm found = ScriptedJvm.of(script, java, processes.all(), jvm.java());
            service.stopThrough(java.handle());
            return found;
        } catch (IOException e) {
            throw new LaunchException("cannot read how " + script + " has started Java (" + e
                    + "). If it switches to another user, run it without that, or " + INSTEAD);
        }
    }

    private static void awaitReady(String script, RunningService service) throws LaunchException, InterruptedException {
        try {
            service.awaitReady();
        } catch (LaunchException e) {
            throw service.hasSucceeded()
                    ? service.failure(script + " exited before the service was ready. " + FOREGROUND)
                    : e;
        }
    }

    private Command command(String script, Program given) throws LaunchException {
        File file = file(given, script);
        requireUsable(script, file);
        Program filled = given.withVariables(jvm.environment());
        List<String> words = new ArrayList<>(filled.words());
        words.set(0, file.getPath());
        SortedMap<String, String> environment = new TreeMap<>(variables());
        environment.putAll(filled.inputs().environment(jvm.environment()));
        return new Command(
                ProcessSession.leading(words),
                environment,
                filled.directory(),
                filled.inputs().file(filled.directory()),
                Secrets.of(filled, jvm.environment()).mask());
    }

    private static void requireUsable(String script, File file) throws LaunchException {
        if (!file.isFile()) {
            throw new LaunchException("the start script " + script + " does not exist. Build it, or correct the path");
        }
        if (!LinuxProcess.isSupported()) {
            throw new LaunchException(
                    script + " is a start script, which Postage can only follow on Linux. Here, " + INSTEAD);
        }
        if (!Files.isExecutable(file.toPath())) {
            throw new LaunchException("the start script " + script + " is not executable. Run: chmod +x " + script);
        }
    }

    /** The environment variables of any measured JVM, and the two by which scripts look for Java. */
    private SortedMap<String, String> variables() {
        SortedMap<String, String> variables = JvmEnvironment.measured(jvm.environment());
        variables.put("JAVA_HOME", jvm.java().home().toString());
        variables.put(
                "PATH",
                jvm.java().executable().getParent()
                        + File.pathSeparator
                        + variables.getOrDefault("PATH", "/usr/bin:/bin"));
        return variables;
    }

    /** A load runs in its service's directory, which the script has changed. */
    private static Load inDirectoryOf(Program given, Load load) {
        String quoted = given.directory().toAbsolutePath().toString().replace("'", "'\\''");
        return new Load("cd '" + quoted + "' || exit\n" + load.command(), load.ready(), load.rows());
    }
}
