package dev.postage.agent.instrument;

import java.io.Serial;

/** A class that cannot be woven; the message says in a sentence what was found and what to do. */
public final class InstrumentationException extends IllegalArgumentException {
    @Serial
    private static final long serialVersionUID = 1L;

    InstrumentationException(String message) {
        super(message);
    }

    InstrumentationException(String message, Throwable cause) {
        super(message, cause);
    }
}
