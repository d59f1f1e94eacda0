package dev.postage.report.measure.runner;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.launch.Inputs;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Observations.DateRead;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Decides which scenarios get the real date, and remembers that for their later runs. A scenario has the fixed date until its
 * input or one of its runs shows that it deals with the outside world. Thread-safe.
 */
final class DatePolicy {
    /** The scenarios that need the real date, each with the reason as a phrase that can follow "it". */
    private final Map<ScenarioPlan, String> reasons = new ConcurrentHashMap<>();

    /** The scenarios with a run that read the fixed date and was kept. */
    private final Set<ScenarioPlan> readFixed = ConcurrentHashMap.newKeySet();

    private final RecentDates recent = new RecentDates(Instant.now());

    /**
     * Whether the next run is to have the real date from its start.
     *
     * @param program the scenario's program without placeholders
     * @param environment of this process
     * @throws LaunchException if an input of the program is missing
     */
    public boolean startsReal(ScenarioPlan plan, Program program, Map<String, String> environment)
            throws LaunchException {
        if (isReal(plan)) {
            return true;
        }
        if (plan.needsBroker()) {
            reasons.putIfAbsent(plan, "uses a broker");
        } else if (hasRecentInput(program, environment)) {
            reasons.putIfAbsent(plan, "is given a recent date as input");
        }
        return isReal(plan);
    }

    /** Ignores the variables that a test inherits, because they contain dates on a build server but not on a laptop. */
    private boolean hasRecentInput(Program program, Map<String, String> environment) throws LaunchException {
        Inputs inputs = program.inputs();
        Map<String, String> values = inputs.environment(environment);
        JavaArguments words = new JavaArguments(program.words());
        return Stream.of(
                                words.arguments().stream(),
                                words.options().stream().filter(option -> option.startsWith("-D")),
                                program.referencedVariables().stream().map(name -> environment.getOrDefault(name, "")),
                                inputs.variables().keySet().stream().map(values::get))
                        .flatMap(texts -> texts)
                        .anyMatch(recent::in)
                || inputs.file(program.directory()).filter(recent::in).isPresent();
    }

    /**
     * Learns from a run that did not start with the real date, whether it succeeded or not.
     *
     * @return whether the run has to be repeated, because it should have had the real date and did not
     */
    public boolean mustRepeat(ScenarioPlan plan, Program program, ContactLog log) {
        Optional<String> contact = log.firstContact();
        Optional<String> reason = contact.or(() -> log.filesRead().stream()
                .flatMap(file -> reasonIn(program.directory(), file).stream())
                .findFirst());
        if (reason.isEmpty()) {
            if (log.readDate()) {
                readFixed.add(plan);
            }
            return false;
        }
        reasons.putIfAbsent(plan, reason.get());
        return log.halted() || (contact.isEmpty() && log.readDate());
    }

    private Optional<String> reasonIn(Path directory, String name) {
        try {
            Path file = directory.resolve(name);
            // these describe the machine rather than the messages, and reading a device may block
            if (Stream.of("/proc", "/sys", "/dev", "/etc").anyMatch(file::startsWith) || !Files.exists(file)) {
                return Optional.empty();
            }
            if (!Files.isRegularFile(file) && !Files.isDirectory(file)) {
                return Optional.of("reads from the pipe " + ContactLog.lastName(name));
            }
            return recent.in(file)
                    ? Optional.of("reads a recent date from " + ContactLog.lastName(name))
                    : Optional.empty();
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Whether the scenario is known to need the real date. */
    public boolean isReal(ScenarioPlan plan) {
        return reasons.containsKey(plan);
    }

    /** Whether some of the scenario's runs read the fixed date before another showed that it needs the real one. */
    public boolean isMixed(ScenarioPlan plan) {
        return isReal(plan) && readFixed.contains(plan);
    }

    /**
     * The date that a run read; empty if it had the machine's clock and did not read it.
     *
     * @param fixable whether the run's JVM could have had the fixed date
     */
    public Optional<DateRead> observed(ScenarioPlan plan, boolean fixable, boolean startedReal, ContactLog log) {
        if (!fixable) {
            return log.readDate() ? Optional.of(new DateRead.Real(Optional.empty())) : Optional.empty();
        }
        if (!log.readDate()) {
            return Optional.of(new DateRead.Unread());
        }
        return Optional.of(
                startedReal || log.firstContact().isPresent()
                        ? new DateRead.Real(Optional.of("because it " + reasons.get(plan)))
                        : new DateRead.Fixed());
    }
}
