package dev.postage.report.runs;

/** A delivery is normally one message, but one call of a JMH benchmark may stand for several operations. Costs are then per operation. */
public final class Operations {
    /** Name of the fingerprint's entry for the operations in each delivery. Only a benchmark has it. */
    public static final String PER_DELIVERY = "counted.operations";

    private Operations() {}

    /** The number of messages in each delivery, at least 1. */
    public static long perDelivery(Fingerprint conditions) {
        return Long.parseLong(conditions.entries().getOrDefault(PER_DELIVERY, "1"));
    }

    /** The number of messages that the steady cost of these runs covers. */
    public static long in(RunSet runs) {
        return runs.messages() * perDelivery(runs.fingerprint());
    }
}
