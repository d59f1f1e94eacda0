package dev.postage.report.launch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The agent in a measured JVM.
 *
 * @param jar the agent
 * @param byPath whether it counts by call path too
 * @param wholeRun whether paths are wanted of what runs before the first delivery and after the last too
 */
public record AgentOptions(Path jar, boolean byPath, boolean wholeRun) {
    private static final String BY_PATH = "tree=on";

    /** An agent that keeps all call paths, or none. */
    public AgentOptions(Path jar, boolean byPath) {
        this(jar, byPath, true);
    }

    /** An agent that counts by method alone, which is quicker. */
    public AgentOptions(Path jar) {
        this(jar, false);
    }

    /**
     * The flag that loads the agent.
     *
     * @param plan whose deliveries are counted
     * @param deliveries how many are planned
     * @param files where it writes and reads
     * @param base where classes of the JDK have been woven, for the unit of the flags that are ours
     * @param realDate whether the program is known to need the real date
     */
    String flag(ScenarioPlan plan, long deliveries, AgentFiles files, PatchedJdk base, boolean realDate) {
        List<String> options = new ArrayList<>();
        options.add("out=" + files.counts());
        plan.deliveryPoints().forEach(point -> options.add("delivery=" + point));
        if (plan.hasDeliveryPoint()) {
            options.add("expect=" + deliveries);
        }
        plan.inside().forEach(method -> options.add("inside=" + method));
        if (plan.follows()) {
            options.add("follow=on");
        }
        plan.excluded().forEach(pattern -> options.add("exclude=" + pattern));
        plan.metrics().forEach(label -> options.add("metrics=" + label));
        // the JVM is ours: seeds drawn from the clock and from addresses are fixed
        options.add("pin=on");
        // its clock counts on the JVM's own classes
        if (!base.words(plan.program()).isEmpty()) {
            addClock(options, plan.clock());
        }
        // as long as the other value, so that the JVM allocates the same for its arguments
        options.add(realDate ? "date=real" : "date=auto");
        options.add("contacts=" + files.contacts());
        if (byPath) {
            options.add(wholeRun || !plan.hasDeliveryPoint() ? BY_PATH : "tree=deliveries");
        }
        options.add("woven=" + files.woven());
        if (!new JavaArguments(plan.program().words()).steerCompilers()) {
            options.add("jdk=" + base.woven());
        }
        return flag(options);
    }

    /** The flag that loads the agent for the sake of the classes it weaves, which are kept in the file. */
    String weaving(Path counts, Path woven, Clock clock) {
        List<String> options = new ArrayList<>(List.of("out=" + counts, "pin=on", "unit=instructions"));
        addClock(options, clock);
        if (byPath) {
            options.add(BY_PATH);
        }
        options.add("woven=" + woven);
        return flag(options);
    }

    private static void addClock(List<String> options, Clock clock) {
        if (clock == Clock.WORK) {
            options.add("clock=" + clock);
        }
    }

    /** Commas part the options: one that belongs to a name is written twice. */
    private String flag(List<String> options) {
        return options.stream()
                .map(option -> option.replace(",", ",,"))
                .collect(Collectors.joining(",", "-javaagent:" + jar + "=", ""));
    }
}
