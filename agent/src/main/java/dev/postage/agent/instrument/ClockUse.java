package dev.postage.agent.instrument;

import dev.postage.agent.library.Libraries;

/** What a class wants to know the time for, and so which time it is told where time follows the work. */
enum ClockUse {
    /** The program, for whatever it does. */
    WORK("nanoTime", "currentTimeMillis"),
    /** Timers of the program, which serve all threads: time that really passes. */
    TIMER("", "passingMillis"),
    /** The JDK, to hand a date on to the program. */
    DATE("", "currentTimeMillis"),
    /** The JDK, to see whether something is due: time that really passes. */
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

    /** The method of the agent's clock in the place of {@code System.nanoTime}; empty where that stays. */
    String nanoseconds() {
        return nanoseconds;
    }

    /** The method of the agent's clock in the place of {@code System.currentTimeMillis}; empty where that stays. */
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

    /** Whether it is a class of the JDK or the test runner, rather than of the program. */
    boolean ofJdk() {
        return this == DATE || this == PASSING || this == INTERNAL;
    }

    /** Whether it needs time that really passes, rather than the current thread's own. */
    boolean passes() {
        return this == TIMER || this == PASSING;
    }

    /** Whether the call gives the present date, or an object that holds it. */
    static boolean tellsDate(String owner, String name, String descriptor) {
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
