package dev.postage.agent.counts;

/**
 * The name of a counted method. In call paths it can also stand for an allocated type, as a child of the allocating
 * method.
 *
 * @param className binary name with dots; a hidden class carries its name as the VM gives it, {@code Foo$$Lambda/0x..}
 * @param name method name, {@code <init>} and {@code <clinit>} included
 * @param descriptor JVM method descriptor
 */
public record MethodName(String className, String name, String descriptor) {
    /** The prefix of the class name if this stands for a type. Method name and descriptor are then empty. */
    private static final String ALLOCATED = "new ";

    /**
     * The name that stands for objects of a type in call paths.
     *
     * @param type its name, with arrays written as in Java source
     */
    public static MethodName allocated(String type) {
        return new MethodName(ALLOCATED + type, "", "");
    }

    /** Whether this stands for an allocated type rather than a method. */
    public boolean isAllocated() {
        return name.isEmpty() && className.startsWith(ALLOCATED);
    }
}
