package dev.postage.agent.instrument.classfile;

import java.io.Serial;

/** Thrown if a class can't be instrumented. The message is shown to users as the reason why it was not counted. */
public final class InstrumentationException extends IllegalArgumentException {
    @Serial
    private static final long serialVersionUID = 1L;

    public InstrumentationException(String message) {
        super(message);
    }

    public InstrumentationException(String message, Throwable cause) {
        super(message, cause);
    }
}
