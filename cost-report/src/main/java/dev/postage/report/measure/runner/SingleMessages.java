package dev.postage.report.measure.runner;

import dev.postage.agent.counts.MessageLog;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Replay;
import dev.postage.report.launch.ReplayedMessage;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.SteadyMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The part of a runner that has the agent measure single messages. Not thread-safe. */
final class SingleMessages {
    private final SharedRunState shared;
    private final Map<ScenarioPlan, List<String>> loopClasses = new HashMap<>();

    SingleMessages(SharedRunState shared) {
        this.shared = shared;
    }

    /** The agent's options for a run. */
    List<String> options(RunOrder order, AgentFiles files) {
        ScenarioPlan plan = order.plan();
        List<String> options = new ArrayList<>();
        // every message of a test or a benchmark is the same
        if (plan.isTest() || BenchmarkCase.isOne(plan)) {
            return options;
        }
        if (order.deliveries() <= 2L * MessageCounts.MAX_MESSAGES) {
            options.add("messages=" + files.messages());
        }
        if (plan.mayGuessLoop() && plan.rules().inside().isEmpty()) {
            loopClasses.computeIfAbsent(plan, this::calledByMainClass).forEach(name -> options.add("loops=" + name));
        }
        return options;
    }

    /** The program's own classes that its main class calls, one of which may have the message loop. */
    private List<String> calledByMainClass(ScenarioPlan plan) {
        ClassPath classPath = plan.program().classPath();
        OwnCode own = OwnCode.of(shared.codeFingerprint(plan));
        ClassFiles classes = new ClassFiles(classPath.locations());
        return classPath.mainClass().stream()
                .flatMap(main -> classes.apply(main).stream()
                        .filter(own::declares)
                        .map(MethodKey::className)
                        .filter(name -> !name.equals(main)))
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * The options that restrict a call tree or the peak memory to some messages.
     *
     * @throws LaunchException if the file with their numbers cannot be written
     */
    static List<String> options(SteadyMessages.Selection selection, AgentFiles files) throws LaunchException {
        List<String> options = new ArrayList<>();
        if (selection.loop() >= 0) {
            options.add("loop=" + (selection.loop() + 1));
        }
        if (!selection.numbers().isEmpty()) {
            try {
                Files.write(
                        files.selection(),
                        selection.numbers().stream().map(String::valueOf).toList());
            } catch (IOException e) {
                throw new LaunchException("cannot write " + files.selection() + ": " + e.getMessage());
            }
            options.add("only=" + files.selection());
        }
        return options;
    }

    /**
     * The run with its single messages, if the agent has recorded them.
     *
     * @throws LaunchException if the replayed messages cannot be read
     */
    static Run addedTo(Run run, ScenarioPlan plan, AgentFiles files) throws IOException, LaunchException {
        if (!Files.exists(files.messages())) {
            return run;
        }
        SteadyMessages messages = SteadyMessages.of(MessageLog.read(files.messages()), run.n() / 2);
        Optional<Replay> replay = Replay.of(plan.program());
        if (replay.isEmpty()) {
            return run.with(messages);
        }
        List<ReplayedMessage> replayed = replay.get().messages(plan.program().directory());
        return run.with(messages.replaying(
                replayed.stream().map(ReplayedMessage::name).toList(),
                replay.get().kinds(replayed)));
    }
}
