package dev.postage.report.launch;

import dev.postage.agent.flags.MeasuredJvmFlags;
import dev.postage.agent.flags.StartFlags;
import dev.postage.report.code.classpath.IndirectOptions;
import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.code.classpath.JvmEnvironment;
import dev.postage.report.launch.process.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Builds the commands that start JVMs. The flags themselves, each with its reason, are in {@link MeasuredJvmFlags}. */
public final class JvmCommands {
    private static final Pattern HEAP_SIZE = Pattern.compile("^-(Xm[sx]|XX:\\w*(HeapSize|RAM))");

    /** The usual heap leaves 256 MB for old objects, which is too little for a framework and its instrumented classes. */
    private static final String SERVICE_HEAP = "-Xmx2g";

    /**
     * Lets Mockito and similar libraries attach their agent, which the fingerprint then lists. It overrides the
     * opposite flag, which baselines record, and does nothing until something attaches.
     */
    private static final String ATTACH = "-XX:-DisableAttachMechanism";

    private JvmCommands() {}

    /**
     * The command for one counted run.
     *
     * @param program the plan's program with its placeholders filled in
     * @param patch the options that patch {@code java.base}; may be empty
     * @param agent the flag that loads the agent
     * @throws LaunchException if an input of the program is missing
     */
    public static Command measured(ChildJvm jvm, ScenarioPlan plan, Program program, List<String> patch, String agent)
            throws LaunchException {
        // inherited options override Postage's flags without changing them, because a baseline has to match those
        List<String> own =
                program.words().subList(plan.inherited(), program.words().size());
        List<String> ownOptions =
                new ArrayList<>(IndirectOptions.inVariables(program.inputs().environment(jvm.environment())));
        ownOptions.addAll(IndirectOptions.expanded(new JavaArguments(own).options(), program.directory()));

        if (plan.isService() && ownOptions.stream().noneMatch(HEAP_SIZE.asPredicate())) {
            ownOptions.add(SERVICE_HEAP);
        }
        List<String> options = new ArrayList<>();
        MeasuredJvmFlags.of(jvm.mode().flags(jvm.java()), ownOptions).forEach(flag -> options.add(flag.word()));
        options.add(ATTACH);
        options.addAll(jvm.pages().words());
        options.addAll(TuningFlags.words(jvm.mode()));
        if (plan.rules().clock() == Clock.WORK) {
            StartFlags.all().forEach(flag -> options.add(flag.word()));
        }
        options.addAll(HeapCap.ofMeasured(plan, program, jvm.environment()));
        options.addAll(patch);
        // other agents come first, so that the code they add is counted
        options.addAll(plan.inheritedOptions());
        options.add(agent);
        Program complete = program.withWords(own).withOptions(options);
        return of(jvm.java(), complete, JvmEnvironment.measured(jvm.environment()), jvm.environment());
    }

    /** Removes the flags that affect no count from a list that is separated by spaces. */
    public static String withoutTuning(String flags) {
        return flags.replaceFirst(ATTACH + " ", "")
                .replace(HugePages.FLAG + " ", "")
                .replace(String.join(" ", TuningFlags.FLAGS) + " ", "");
    }

    /**
     * @param variables what every such JVM gets; the program's own variables override them
     * @param environment this process's environment
     */
    static Command of(JavaHome java, Program program, Map<String, String> variables, Map<String, String> environment)
            throws LaunchException {
        List<String> words = new ArrayList<>(List.of(java.executable().toString()));
        Program resolved = program.withVariables(environment);
        words.addAll(resolved.words());
        SortedMap<String, String> all = new TreeMap<>(variables);
        all.putAll(resolved.inputs().environment(environment));
        return new Command(
                words,
                all,
                program.directory(),
                program.inputs().file(program.directory()),
                Secrets.of(resolved, environment).mask());
    }
}
