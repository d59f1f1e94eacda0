package dev.postage.report.runs;

/**
 * Identifies a method across runs. The name of a generated class is stripped of the numbers that change from run to
 * run.
 *
 * @param className binary name with dots, normalised by {@link GeneratedClassNames}
 * @param name method name, {@code <init>} and {@code <clinit>} included
 * @param descriptor JVM method descriptor
 */
public record MethodKey(String className, String name, String descriptor) implements Comparable<MethodKey> {
    /** The prefix that the agent gives the class name of an allocated type. */
    private static final String ALLOCATED = "new ";

    /** The key of a method whose names come from the VM, with its generated names normalised. */
    public static MethodKey normalised(String className, String name, String descriptor) {
        return new MethodKey(
                GeneratedClassNames.normalised(className), name, GeneratedClassNames.normalised(descriptor));
    }

    /**
     * The pseudo-method that represents an allocated type in a call path, below the method that allocates it.
     *
     * @param type its normalised name, with arrays written as in Java source
     */
    public static MethodKey allocated(String type) {
        return new MethodKey(ALLOCATED + type, "", "");
    }

    /** The method as users name it, without its descriptor: {@code package.Class#method}. */
    public String qualifiedName() {
        return className + "#" + name;
    }

    /** Whether a user's name for a method, with or without a descriptor, stands for this one. */
    public boolean isNamed(String given) {
        return given.startsWith(className)
                && (given.equals(qualifiedName()) || given.equals(qualifiedName() + descriptor));
    }

    /** Whether this represents an allocated type rather than a method. */
    public boolean namesType() {
        return name.isEmpty() && className.startsWith(ALLOCATED);
    }

    // the generated methods go through method handles, which are slow without the optimising compiler
    @Override
    public boolean equals(Object other) {
        return other instanceof MethodKey key
                && name.equals(key.name)
                && className.equals(key.className)
                && descriptor.equals(key.descriptor);
    }

    @Override
    public int hashCode() {
        return (className.hashCode() * 31 + name.hashCode()) * 31 + descriptor.hashCode();
    }

    @Override
    public int compareTo(MethodKey other) {
        int order = compare(className, other.className);
        order = order != 0 ? order : compare(name, other.name);
        return order != 0 ? order : compare(descriptor, other.descriptor);
    }

    /** Neighbours in a sorted map mostly share one long name, which only {@code equals} sees without reading it. */
    private static int compare(String one, String other) {
        return one.equals(other) ? 0 : one.compareTo(other);
    }
}
