package dev.postage.agent.counts;

/**
 * A point in the run at which a snapshot of all threads' counters is taken. In a run without deliveries, a {@link
 * Kind#FIRST_BEGIN} and a {@link Kind#LAST_END} enclose some iterations of what may be the message loop, and have their
 * numbers.
 *
 * @param kind which moment
 * @param delivery the delivery it belongs to, counted from 1; 0 for {@link Kind#EXIT}
 */
public record Mark(Kind kind, long delivery) {

    /** Moments at which counters are read. The ordinal is not stored; {@link #code()} is. */
    public enum Kind {
        /** Just before the first delivery enters the delivery point. */
        FIRST_BEGIN(1),
        /**
         * After an intermediate delivery: 1, 10, 100 and so on, one quarter and three quarters of those planned, and
         * the second to last of the run and of a run half as long.
         */
        DELIVERY_END(2),
        /** After the last delivery. */
        LAST_END(3),
        /** When the JVM shuts down. */
        EXIT(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** The kind's code in the counts file, 1 to 255. Codes are never reused. */
        public int code() {
            return code;
        }
    }
}
