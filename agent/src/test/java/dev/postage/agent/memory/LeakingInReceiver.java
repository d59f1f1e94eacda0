package dev.postage.agent.memory;

/** Keeps a link for each call, in an object that is gone by the time that {@code main} ends. */
public final class LeakingInReceiver {
    private Link last;

    private LeakingInReceiver() {}

    /** What a call leaves behind. */
    public record Link(Link earlier) {}

    /**
     * Runs it.
     *
     * @param arguments the number of calls, and whether the object is closed after them
     */
    public static void main(String[] arguments) {
        new LeakingInReceiver().consume(Integer.parseInt(arguments[0]), Boolean.parseBoolean(arguments[1]));
    }

    private void consume(int calls, boolean closes) {
        for (int i = 0; i < calls; i++) {
            handle();
        }
        if (closes) {
            last = null;
        }
    }

    private void handle() {
        last = new Link(last);
    }
}
