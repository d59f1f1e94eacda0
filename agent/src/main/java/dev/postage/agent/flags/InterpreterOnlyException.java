package dev.postage.agent.flags;

import java.io.Serial;

/** Thrown if only the interpreter is known to count exactly on a JVM. The message is a clause that gives the reason. */
public final class InterpreterOnlyException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    InterpreterOnlyException(String reason) {
        super(reason);
    }
}
