package dev.postage.agent.instrument.clock;

import dev.postage.agent.library.Libraries;

/** What a class uses the time for. This decides which time it gets when the virtual clock is on. */
enum ClockUse {
    /** The program's own code, which gets virtual time. */
    WORK("nanoTime", "currentTimeMillis"),
    /** A library's timers, which serve all threads and need real elapsed time. */
    TIMER("", "passingMillis"),
    /** JDK code that passes a date on to the program. */
    DATE("", "currentTimeMillis"),
    /** JDK code that checks deadlines, and needs real elapsed time. */
    PASSING("", "passingMillis"),
    /** Real dates that the program never sees: seeds, TLS sessions, the deadlines of the VM itself, test summaries. */
    INTERNAL("", "");

    private static final String[] JDK = {"java/", "javax/", "jdk/", "sun/", "com/sun/"};

    private static final String[] DATES = {
        "java/time/",
        "java/net/HttpCookie",
        "java/text/",
        "java/util/Calendar",
        "java/util/Date",
        "java/util/GregorianCalendar",
        "java/util/JapaneseImperialCalendar",
        "java/util/logging/",
        "java/util/zip/",
        "sun/util/BuddhistCalendar",
        "sun/util/calendar/",
        "sun/util/locale/provider/Calendar",
        "jdk/internal/logger/"
    };

    private static final String[] REAL_DATES = {
        "java/util/concurrent/",
        "jdk/internal/misc/",
        "java/security/",
        "javax/security/",
        "javax/net/ssl/",
        "sun/security/",
        "com/sun/crypto/",
        "com/sun/security/"
    };

    private final String nanoseconds;
    private final String millis;

    ClockUse(String nanoseconds, String millis) {
        this.nanoseconds = nanoseconds;
        this.millis = millis;
    }

    /** The method of {@code PostageClock} that replaces {@code System.nanoTime}; empty if the call stays. */
    String nanoseconds() {
        return nanoseconds;
    }

    /** The method of {@code PostageDate} that replaces {@code System.currentTimeMillis}; empty if the call stays. */
    String millis() {
        return millis;
    }

    /** How the class with this internal name uses the time. */
    static ClockUse of(String className) {
        if (startsWith(className, JDK)) {
            if (startsWith(className, DATES)) {
                return DATE;
            }
            return startsWith(className, REAL_DATES) ? INTERNAL : PASSING;
        }
        if (Libraries.isTestReporter(className)) {
            return INTERNAL;
        }
        return Libraries.isTimer(className) ? TIMER : WORK;
    }

    /** Whether this use is that of a class of the JDK or the test runner, rather than of the program. */
    boolean ofJdk() {
        return this == DATE || this == PASSING || this == INTERNAL;
    }

    /** Whether this use needs real elapsed time, rather than the current thread's virtual time. */
    boolean passes() {
        return this == TIMER || this == PASSING;
    }

    /** Whether the call returns the current date, or an object that holds it. */
    static boolean returnsDate(String owner, String name, String descriptor) {
        return switch (owner) {
            case "java/util/Date", "java/util/GregorianCalendar" -> name.equals("<init>") && descriptor.equals("()V");
            case "java/util/Calendar" -> name.equals("getInstance");
            case "java/time/Clock", "java/time/InstantSource" -> name.equals("millis") || name.equals("instant");
            default -> name.equals("now") && owner.startsWith("java/time/");
        };
    }

    private static boolean startsWith(String name, String[] begins) {
        for (String begin : begins) {
            if (name.startsWith(begin)) {
                return true;
            }
        }
        return false;
    }
}
