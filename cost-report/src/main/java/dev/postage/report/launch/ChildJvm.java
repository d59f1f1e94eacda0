package dev.postage.report.launch;

import dev.postage.agent.flags.MeasuredJvmFlags;
import dev.postage.agent.flags.StartFlags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The JVM programs are measured in, as a value: the same for every run but for the program's words and the number of
 * deliveries.
 *
 * @param java the installation
 * @param mode how it runs bytecode
 * @param agent what counts in it
 * @param pages of its memory
 * @param environment this process's environment, of which little is passed on
 */
public record ChildJvm(JavaHome java, Mode mode, AgentOptions agent, HugePages pages, Map<String, String> environment) {

    public ChildJvm {
        environment = Map.copyOf(environment);
    }

    /** The same with counts by call path. */
    public ChildJvm byPath() {
        return new ChildJvm(java, mode, new AgentOptions(agent.jar(), true), pages, environment);
    }

    /** The same with the call paths of deliveries alone, where a program has a delivery point. */
    public ChildJvm byPathOfDeliveries() {
        return new ChildJvm(java, mode, new AgentOptions(agent.jar(), true, false), pages, environment);
    }

    /**
     * The command line that counts one run.
     *
     * @param plan whose run it is
     * @param program its program without placeholders
     * @param deliveries how many are planned
     * @param files where the agent writes and reads
     * @param base what it starts with
     * @param realDate whether the program is known to need the real date
     * @throws LaunchException when something that the program is to get is not there
     */
    Command measured(
            ScenarioPlan plan, Program program, long deliveries, AgentFiles files, PatchedJdk base, boolean realDate)
            throws LaunchException {
        List<String> words = new ArrayList<>();
        words.add(java.executable().toString());
        List<String> options =
                new ArrayList<>(IndirectOptions.inVariables(program.inputs().environment(environment)));
        // inherited options override Postage's flags without changing them, because a baseline has to match those
        List<String> own =
                program.words().subList(plan.inherited(), program.words().size());
        options.addAll(IndirectOptions.expanded(new JavaArguments(own).options(), program.directory()));
        MeasuredJvmFlags.of(mode.flags(java), options).forEach(flag -> words.add(flag.word()));
        words.addAll(pages.words());
        if (plan.clock() == Clock.WORK) {
            StartFlags.all().forEach(flag -> words.add(flag.word()));
        }
        words.addAll(base.words(program));
        // other agents come first, so that the code they add is counted
        words.addAll(plan.inheritedOptions());
        words.add(agent.flag(plan, deliveries, files, base, realDate));
        words.addAll(own);
        return Command.of(words, program, Command.measured(environment), environment);
    }

    /**
     * The command line of a program that is not measured.
     *
     * @param temporary where it keeps temporary files, which thus are removed with the folder even if it is killed
     * @throws LaunchException when something that the program is to get is not there
     */
    Command plain(Program program, Path temporary) throws LaunchException {
        return new PlainJvm(java, environment, temporary).command(program);
    }
}
