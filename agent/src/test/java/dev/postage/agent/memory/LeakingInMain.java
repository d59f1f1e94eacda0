package dev.postage.agent.memory;

/** Keeps one object for each message in a chain that only a local variable of {@code main} refers to. */
public final class LeakingInMain {
    private LeakingInMain() {}

    /** One element of the chain. */
    public record Link(Object previous) {}

    public static void main(String[] arguments) {
        long messages = Long.parseLong(arguments[arguments.length - 1]);
        Object chain = "first";
        for (long i = 1; i < messages; i++) {
            chain = new Link(chain);
        }
        // the branch puts the uninitialised object into a stack map frame
        chain = new Link(messages > 1 ? chain : "only");
        System.out.println(chain.getClass().getName());
        if (messages % 2 == 1) {
            System.exit(0);
        }
    }
}
