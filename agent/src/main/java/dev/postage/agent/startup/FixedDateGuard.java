package dev.postage.agent.startup;

import dev.postage.agent.boot.PostageContacts;
import dev.postage.agent.boot.PostageDate;
import dev.postage.agent.contact.ContactEvent;
import dev.postage.agent.contact.ContactLog;
import dev.postage.agent.contact.ContactTracker;
import dev.postage.agent.options.AgentOptions;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps the fixed date inside the JVM. If a program that has seen it is about to contact the outside world, the JVM is halted
 * first, and Postage starts it again with the real date.
 *
 * <p>The halted JVM runs no {@code finally} blocks or shutdown hooks. The restart breaks the first outside connection
 * to a server on a port that the system chose, so such a server needs a fixed port.
 */
public final class FixedDateGuard implements ContactTracker.Calendar {
    /** EX_TEMPFAIL of sysexits.h. Postage goes by the contact log, since a program may use any exit code. */
    private static final int TRY_AGAIN = 75;

    /** Unlike {@code Runtime.halt}, this asks no security manager. Empty if nobody would start the JVM again. */
    private final Optional<Method> halt;

    private FixedDateGuard(Optional<Method> halt) {
        this.halt = halt;
    }

    /**
     * What tracks the program's contacts; empty if they do not matter.
     *
     * @throws IOException if the contact log cannot be created
     */
    public static Optional<ContactTracker> contacts(AgentOptions options)
            throws IOException, ReflectiveOperationException {
        if (!options.tracksContacts()) {
            return Optional.empty();
        }
        Optional<Method> halt = Optional.empty();
        if (options.contacts().isPresent()) {
            halt = Optional.of(Class.forName("java.lang.Shutdown").getDeclaredMethod("halt", int.class));
            halt.get().setAccessible(true);
        }
        FixedDateGuard world = new FixedDateGuard(halt);
        // load the classes now: a real event may come from a thread that is in the middle of loading one
        ContactTracker trial = new ContactTracker(new ContactLog(Optional.empty()), world, false);
        trial.report(ContactEvent.OPENS_FILE, Path.of("trial"), 0);
        return Optional.of(new ContactTracker(new ContactLog(options.contacts()), world, options.isolated()));
    }

    /** To be called just before the program starts. */
    public static void begin(AgentOptions options) {
        PostageDate.begin(options.realDate() || !options.timed());
        // even if nothing is tracked: the class has to be linked before the exit, when the heap may be full
        PostageContacts.begin(options.tracksContacts());
    }

    @Override
    public boolean useRealDate() {
        return PostageDate.tryReal();
    }

    @Override
    public void abandonFixedDate() {
        if (halt.isEmpty()) {
            PostageDate.jumpToReal();
            System.err.println(
                    "postage agent, note: the program has contacted the outside world, so its clock jumps from the"
                            + " fixed date to the real one. Add date=real to use the real date from the start.");
            return;
        }
        try {
            halt.get().invoke(null, TRY_AGAIN);
        } catch (ReflectiveOperationException e) {
            Runtime.getRuntime().halt(TRY_AGAIN);
        }
    }
}
