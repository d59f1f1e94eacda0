package dev.postage.report.launch;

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
}
