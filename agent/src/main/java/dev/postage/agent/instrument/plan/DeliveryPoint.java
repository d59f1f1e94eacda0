package dev.postage.agent.instrument.plan;

/**
 * A method or annotation that the user has named in an option.
 *
 * @param internalName class or annotation, with slashes
 * @param method the method's name, optionally followed by a descriptor to select one overload; empty for an annotation
 */
public record DeliveryPoint(String internalName, String method) {
    /** Prefixes of the JDK's packages. They match some other classes too, which only costs time. */
    private static final String[] JDK = {"java/", "javax/", "jdk/", "sun/", "com/sun/", "org/w3c/", "org/xml/"};

    /**
     * Reads {@code pkg.Class#method}, {@code pkg.Class#method(descriptor)return} or {@code @pkg.Annotation}.
     *
     * @throws IllegalArgumentException when it is none of these
     */
    public static DeliveryPoint parse(String text) {
        if (text.startsWith("@") && text.length() > 1 && text.indexOf('#') < 0) {
            return new DeliveryPoint(text.substring(1).replace('.', '/'), "");
        }
        int hash = text.indexOf('#');
        if (hash < 1 || hash == text.length() - 1) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid delivery point. Write pkg.Class#method or @pkg.Annotation.");
        }
        return new DeliveryPoint(text.substring(0, hash).replace('.', '/'), text.substring(hash + 1));
    }

    /** Returns the canonical form, for cache keys. */
    public String text() {
        return isAnnotation() ? "@" + internalName : internalName + "#" + method;
    }

    /** Whether the class or annotation may belong to the JDK. */
    public boolean mayBeInJdk() {
        for (String name : JDK) {
            if (internalName.startsWith(name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether this selects all methods with an annotation. */
    public boolean isAnnotation() {
        return method.isEmpty();
    }

    /** Whether this names the method. A name may contain parentheses, so {@link #method} can't be split in advance. */
    boolean names(String name, String descriptor) {
        return method.startsWith(name)
                && (method.length() == name.length()
                        || (method.length() == name.length() + descriptor.length() && method.endsWith(descriptor)));
    }
}
