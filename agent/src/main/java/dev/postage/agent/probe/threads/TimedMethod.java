package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.classfile.Descriptors;
import java.util.Optional;

/**
 * A method of the JDK that waits with a timeout. It is counted as a whole, because the JDK subtracts the time that has passed before
 * it parks. A method that is missing here still counts through the waits inside it, but with the time that remained.
 */
final class TimedMethod {
    /** The one class of {@code Socket} and {@code ServerSocket}. It keeps the timeout in a field. */
    static final String SOCKET = "sun/nio/ch/NioSocketImpl";

    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String CHANNELS = "sun/nio/ch/";
    private static final String TIME_AND_UNIT = "JLjava/util/concurrent/TimeUnit;";

    /** Where the method has its timeout. */
    enum Timeout {
        /** The last {@code long} parameter, in milliseconds. An {@code int} after it holds further nanoseconds. */
        MILLIS,
        /** The last parameter, in nanoseconds. */
        NANOS,
        /** The last parameter, as a date in milliseconds. */
        DEADLINE,
        /** The first time that the method converts to nanoseconds with a {@code TimeUnit}. */
        CONVERTED
    }

    /** How the method shows that it timed out. */
    enum Outcome {
        /** On a timeout, the method returns false, null, or a number that is not positive. */
        RESULT,
        /** On a timeout, the method throws a {@code TimeoutException} or {@code SocketTimeoutException}. */
        EXCEPTION,
        /** The method gives no sign of a timeout, so only the elapsed time decides. */
        NONE
    }

    final Timeout timeout;
    final Outcome outcome;

    private TimedMethod(Timeout timeout, Outcome outcome) {
        this.timeout = timeout;
        this.outcome = outcome;
    }

    /** Initialises this class and its nested ones. */
    static void initialize() {
        var unused = timed(Timeout.NANOS, Outcome.NONE);
    }

    /** Whether the class with this internal name may have such methods, or create their exceptions. */
    static boolean mayBeDeclaredBy(String className) {
        return className.startsWith(CONCURRENT)
                || className.startsWith(CHANNELS)
                || className.startsWith("java/lang/Process")
                || className.equals("java/lang/Thread")
                || className.equals("java/lang/Object")
                || className.equals("java/lang/ref/ReferenceQueue");
    }

    /** Describes a method of such a class; empty if it is not a timed wait. */
    static Optional<TimedMethod> of(String className, String name, String descriptor) {
        Optional<TimedMethod> method = named(className, name, descriptor);
        return method.isPresent() && method.get().fits(Descriptors.shape(false, descriptor))
                ? method
                : Optional.empty();
    }

    private boolean fits(String shape) {
        boolean hasTimeout = timeout == Timeout.CONVERTED
                || shape.contains("J)")
                || (timeout == Timeout.MILLIS && shape.contains("JI)"));
        return hasTimeout
                && (outcome != Outcome.RESULT || shape.endsWith("I") || shape.endsWith("J") || shape.endsWith("L"));
    }

    private static Optional<TimedMethod> named(String className, String name, String descriptor) {
        if (className.startsWith(CHANNELS)) {
            return ofChannels(className, name, descriptor);
        }
        if (descriptor.contains(TIME_AND_UNIT)) {
            return withUnit(name, descriptor);
        }
        return className.startsWith(CONCURRENT) ? ofLocks(name) : ofLanguage(name + descriptor);
    }

    /** The name under which reports list the waits of such a method: one that users know, on any operating system. */
    static String kind(String className, String name) {
        if (className.startsWith(CHANNELS)) {
            return name.equals("doSelect") ? "Selector.select" : "socket timeout";
        }
        String simpleName = className.substring(Math.max(className.lastIndexOf('/'), className.lastIndexOf('$')) + 1);
        String type = switch (simpleName) {
            case "ConditionObject" -> "Condition";
            case "ProcessImpl" -> "Process";
            default -> simpleName;
        };
        return type + "." + name;
    }

    private static Optional<TimedMethod> ofChannels(String className, String name, String descriptor) {
        if (className.equals(SOCKET)) {
            boolean waits = name.equals("read")
                    || name.equals("accept")
                    || (name.equals("connect") && descriptor.equals("(Ljava/net/SocketAddress;I)V"));
            return waits ? timed(Timeout.CONVERTED, Outcome.EXCEPTION) : Optional.empty();
        }
        if (name.equals("doSelect") && descriptor.endsWith("J)I")) {
            return timed(Timeout.MILLIS, Outcome.RESULT);
        }
        // what the socket of a channel calls, and DatagramSocket
        return name.startsWith("blocking") ? timed(Timeout.NANOS, Outcome.EXCEPTION) : Optional.empty();
    }

    private static Optional<TimedMethod> withUnit(String name, String descriptor) {
        if (name.startsWith("poll") || name.startsWith("try") || descriptor.endsWith(")Z")) {
            return timed(Timeout.CONVERTED, Outcome.RESULT);
        }
        return switch (name) {
            case "get", "await", "awaitAdvanceInterruptibly", "exchange", "invokeAny" ->
                timed(Timeout.CONVERTED, Outcome.EXCEPTION);
            case "invokeAll" -> timed(Timeout.CONVERTED, Outcome.NONE);
            default -> Optional.empty();
        };
    }

    private static Optional<TimedMethod> ofLocks(String name) {
        return switch (name) {
            case "awaitNanos", "tryAcquireNanos", "tryAcquireSharedNanos" -> timed(Timeout.NANOS, Outcome.RESULT);
            case "parkNanos" -> timed(Timeout.NANOS, Outcome.NONE);
            case "parkUntil" -> timed(Timeout.DEADLINE, Outcome.NONE);
            default -> Optional.empty();
        };
    }

    private static Optional<TimedMethod> ofLanguage(String method) {
        return switch (method) {
            case "sleep(J)V", "sleep(JI)V", "wait(J)V", "wait(JI)V", "join(J)V", "join(JI)V" ->
                timed(Timeout.MILLIS, Outcome.NONE);
            case "sleep(Ljava/time/Duration;)V" -> timed(Timeout.CONVERTED, Outcome.NONE);
            case "join(Ljava/time/Duration;)Z" -> timed(Timeout.CONVERTED, Outcome.RESULT);
            case "remove(J)Ljava/lang/ref/Reference;" -> timed(Timeout.MILLIS, Outcome.RESULT);
            default -> Optional.empty();
        };
    }

    private static Optional<TimedMethod> timed(Timeout timeout, Outcome outcome) {
        return Optional.of(new TimedMethod(timeout, outcome));
    }
}
