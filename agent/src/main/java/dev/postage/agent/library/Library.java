package dev.postage.agent.library;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * What the agent knows about one library. Implementations are stateless and override only what applies to them. Class
 * names are internal names, and annotations are given as descriptors.
 */
interface Library {
    /** The name under which users know the library. */
    String name();

    /** The annotations that mark a method as a message listener. */
    default List<String> listenerAnnotations() {
        return List.of();
    }

    /** The annotations that mark a method as a test. */
    default List<String> testAnnotations() {
        return List.of();
    }

    /** Whether an annotation of its class makes a method a test. */
    default boolean isImplicitTest(
            Set<String> classAnnotations, Set<String> methodAnnotations, int access, String name, String descriptor) {
        return false;
    }

    /** The source names of the methods that the library's compiler has renamed in a class, by JVM name. */
    default Map<String, String> sourceNames(ClassReader classFile) {
        return Map.of();
    }

    /** The methods that seed a hash function from the clock. */
    default List<ClockSeed> clockSeeds() {
        return List.of();
    }

    /** Timers that serve all threads, and therefore need time that really passes. */
    default List<ClassPattern> timerClasses() {
        return List.of();
    }

    /** Where a thread reads the date to set a deadline for another thread, and so needs that thread's time. */
    default List<DeadlineClock> deadlineClocks() {
        return List.of();
    }

    /** Where a test framework reads how long a test may take. */
    default List<TimeoutRead> timeoutReads() {
        return List.of();
    }

    /** Classes that read the date only to report on a test run. They get the real date, and the program never sees it. */
    default List<ClassPattern> reporterClasses() {
        return List.of();
    }

    /** Class loaders that read file times in the program's own jar, which is not a contact with the outside world. */
    default List<ClassPattern> jarLoaderClasses() {
        return List.of();
    }

    /** Classes that the library generates to intercept calls and pass them on to a target or to the superclass. */
    default List<ClassPattern> proxyClasses() {
        return List.of();
    }

    /** Whether a static method is one that the library's compiler generates to call the default method of an interface. */
    default boolean isDefaultMethodHelper(String helper, String method) {
        return false;
    }

    /** System properties that keep the library's threads from racing with {@code main} during startup. */
    default List<StartProperty> startProperties() {
        return List.of();
    }

    /** The methods that the agent relies on, other than the {@link #clockSeeds}. Users are warned if one is missing. */
    default List<RequiredMethod> requiredMethods() {
        return List.of();
    }

    /** Whether throwing the class with this binary name, or a subclass, skips a test. */
    default boolean isFailedAssumption(String exception) {
        return false;
    }
}
