package dev.postage.calibration.workload;

import java.io.Closeable;
import java.io.IOException;

/**
 * The handling of a message, ready to be repeated. A workload is in a steady state: it keeps nothing that grows.
 * Any thread may call it, but only one at a time.
 */
@FunctionalInterface
public interface Workload extends Closeable {
    /** The number of sample messages, a power of two. Callers cycle through them, so that sizes and branches vary. */
    int MESSAGES = 16;

    /**
     * Handles one message.
     *
     * @param index the sample message, from 0 to {@link #MESSAGES} - 1
     * @return a number derived from the work, always the same for the same index
     */
    long handle(int index) throws Exception;

    @Override
    default void close() throws IOException {}

    /** Returns this workload with a resource that is closed after it. */
    default Workload closing(Closeable resource) {
        Workload inner = this;
        return new Workload() {
            @Override
            public long handle(int index) throws Exception {
                return inner.handle(index);
            }

            @Override
            public void close() throws IOException {
                try (resource) {
                    inner.close();
                }
            }
        };
    }
}
