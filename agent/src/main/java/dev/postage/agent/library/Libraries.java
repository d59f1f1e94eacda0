package dev.postage.agent.library;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;

/** Answers questions about all supported libraries at once. Class names are internal names. Thread-safe. */
public final class Libraries {
    private static final Kotlin KOTLIN = new Kotlin();
    private static final Kotest KOTEST = new Kotest();
    private static final Mockito MOCKITO = new Mockito();

    /** The coroutines that the agent follows across suspensions. */
    public static final CoroutineRuntime COROUTINES = KOTLIN;

    /** The framework whose tests are lambdas. */
    public static final LambdaTestEngine LAMBDA_TESTS = KOTEST;

    /** The library whose mocks are rewritten in place. */
    public static final InlineMocks INLINE_MOCKS = MOCKITO;

    static final List<Library> ALL = List.of(
            new ByteBuddyProxies(),
            new Cglib(),
            new Cucumber(),
            new Guava(),
            new Hibernate(),
            new Jackson(),
            new Jmh(),
            new Jqwik(),
            new JUnit(),
            new JUnitPioneer(),
            new Jazzer(),
            new Kafka(),
            KOTEST,
            KOTLIN,
            new Lucene(),
            new MicroProfile(),
            MOCKITO,
            new Netty(),
            new Scala(),
            new Spock(),
            new SpringBoot(),
            new SpringMessaging(),
            new TestNg());

    // collected once, because these are looked up for every class or method
    private static final Set<String> LISTENER_ANNOTATIONS = new HashSet<>();
    private static final Set<String> TEST_ANNOTATIONS = new HashSet<>();
    private static final List<ClassPattern> TIMERS = new ArrayList<>();
    private static final List<DeadlineClock> DEADLINE_CLOCKS = new ArrayList<>();
    private static final List<ClassPattern> REPORTERS = new ArrayList<>();
    private static final List<ClassPattern> JAR_LOADERS = new ArrayList<>();
    private static final List<ClassPattern> PROXIES = new ArrayList<>();

    static {
        for (Library library : ALL) {
            LISTENER_ANNOTATIONS.addAll(library.listenerAnnotations());
            TEST_ANNOTATIONS.addAll(library.testAnnotations());
            TIMERS.addAll(library.timerClasses());
            DEADLINE_CLOCKS.addAll(library.deadlineClocks());
            REPORTERS.addAll(library.reporterClasses());
            JAR_LOADERS.addAll(library.jarLoaderClasses());
            PROXIES.addAll(library.proxyClasses());
        }
    }

    private Libraries() {}

    /** Whether a method with these annotations, given as descriptors, is a message listener. */
    public static boolean isListener(Set<String> methodAnnotations) {
        return containsAny(LISTENER_ANNOTATIONS, methodAnnotations);
    }

    /** Whether the class is that of messages which a program fetches itself, in batches. */
    public static boolean isPolledMessage(String className) {
        return Kafka.RECORD.matches(className);
    }

    /**
     * Whether a class that casts to such a type may be handling messages. The classes of a relocated library only pass
     * them on.
     */
    public static boolean mayHandle(String className, String messageType) {
        String root = messageType.substring(0, messageType.length() - Kafka.RECORD_IN_ROOT.length());
        return root.equals(Kafka.ROOT) || !className.startsWith(root);
    }

    /** Whether a call fetches such a batch. */
    public static boolean polls(String owner, String name) {
        return name.equals("poll") && Kafka.CONSUMER_PACKAGE.matches(owner);
    }

    /** Whether a test framework runs the method as a test. Annotations are given as descriptors. */
    public static boolean isTest(
            Set<String> classAnnotations, Set<String> methodAnnotations, int access, String name, String descriptor) {
        if (containsAny(TEST_ANNOTATIONS, methodAnnotations)) {
            return true;
        }
        if (classAnnotations.isEmpty()) {
            return false;
        }
        for (Library library : ALL) {
            if (library.isImplicitTest(classAnnotations, methodAnnotations, access, name, descriptor)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a test framework takes this exception for a failed assumption, and skips the test. It may be null. */
    public static boolean skipsTest(Class<?> exception) {
        for (Class<?> type = exception; type != null; type = type.getSuperclass()) {
            for (Library library : ALL) {
                if (library.isFailedAssumption(type.getName())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the source names of the methods that a compiler has renamed in the class, by JVM name. */
    public static Map<String, String> sourceNames(ClassReader classFile) {
        Map<String, String> names = new HashMap<>();
        for (Library library : ALL) {
            names.putAll(library.sourceNames(classFile));
        }
        return names;
    }

    /** Whether the class is part of a timer that serves all threads. */
    public static boolean isTimer(String className) {
        return matchesAny(TIMERS, className);
    }

    /** Whether a class calls this method to read the date for a deadline that another thread will wait for. */
    public static boolean setsDeadline(String caller, String owner, String name) {
        for (int i = 0; i < DEADLINE_CLOCKS.size(); i++) {
            if (DEADLINE_CLOCKS.get(i).matches(caller, owner, name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the class reads the date only to report on a test run. */
    public static boolean isTestReporter(String className) {
        return matchesAny(REPORTERS, className);
    }

    /** Whether the class loads classes from the program's own jar, as the JDK's loaders do. */
    public static boolean isJarLoader(String className) {
        return matchesAny(JAR_LOADERS, className);
    }

    /** Whether a library generated the class to intercept calls and pass them on. */
    public static boolean isProxy(String className) {
        return matchesAny(PROXIES, className);
    }

    /** Whether a compiler generated a static method named {@code helper} to call the default method {@code method}. */
    public static boolean isDefaultMethodHelper(String helper, String method) {
        for (Library library : ALL) {
            if (library.isDefaultMethodHelper(helper, method)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the methods that seed a hash function from the clock. */
    public static List<ClockSeed> clockSeeds() {
        List<ClockSeed> seeds = new ArrayList<>();
        for (Library library : ALL) {
            seeds.addAll(library.clockSeeds());
        }
        return seeds;
    }

    /** Returns the system properties that keep background threads from racing with {@code main} during startup. */
    public static List<StartProperty> startProperties() {
        List<StartProperty> properties = new ArrayList<>();
        for (Library library : ALL) {
            properties.addAll(library.startProperties());
        }
        return properties;
    }

    private static boolean containsAny(Set<String> known, Set<String> annotations) {
        if (annotations.isEmpty()) {
            return false;
        }
        for (String annotation : annotations) {
            if (known.contains(annotation)) {
                return true;
            }
        }
        return false;
    }

    private static boolean matchesAny(List<ClassPattern> patterns, String className) {
        for (int i = 0; i < patterns.size(); i++) {
            if (patterns.get(i).matches(className)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the helper fills in the default arguments of the method, as for Kotlin's {@code @JvmOverloads}. */
    public static boolean suppliesDefaultArguments(String helper, String method) {
        return helper.equals(method + "$default");
    }
}
