package dev.postage.report.launch;

import java.util.Map;

/**
 * The kind of JVM that programs are measured in. All runs of a measurement use the same one.
 *
 * @param java the installation
 * @param mode how it executes bytecode
 * @param agent the agent that counts in it
 * @param pages whether its heap uses huge pages
 * @param environment this process's environment; only a few variables are passed on
 */
public record ChildJvm(JavaHome java, Mode mode, AgentOptions agent, HugePages pages, Map<String, String> environment) {

    public ChildJvm {
        environment = Map.copyOf(environment);
    }

    /** A copy that also counts by call path. */
    public ChildJvm byPath() {
        return new ChildJvm(java, mode, new AgentOptions(agent.jar(), true, true), pages, environment);
    }

    /** A copy that counts by call path, but only within deliveries if the program has a delivery point. */
    public ChildJvm byPathOfDeliveries() {
        return new ChildJvm(java, mode, new AgentOptions(agent.jar(), true, false), pages, environment);
    }
}
