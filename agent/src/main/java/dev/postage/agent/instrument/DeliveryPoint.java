package dev.postage.agent.instrument;

/**
 * One delivery point as named by the user.
 *
 * @param internalName class or annotation, with slashes
 * @param method name of a method, for one of its overloads with its descriptor behind it; empty for an annotation
 */
public record DeliveryPoint(String internalName, String method) {
    /** How the names of its classes begin; more begin like this, which costs time only. */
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
                    "delivery point '" + text
                            + "' found, expected pkg.Class#method or @pkg.Annotation: name the method that handles one message");
        }
        return new DeliveryPoint(text.substring(0, hash).replace('.', '/'), text.substring(hash + 1));
    }

    /** The point as it was named, in one form for each. */
    public String text() {
        return isAnnotation() ? "@" + internalName : internalName + "#" + method;
    }

    /** Whether a class of the JDK may hold it: one of that name, or one with an annotation of that name. */
    public boolean mayBeInJdk() {
        for (String name : JDK) {
            if (internalName.startsWith(name)) {
                return true;
            }
        }
        return false;
    }

    boolean isAnnotation() {
        return method.isEmpty();
    }

    /** Names may hold parentheses, so that only a method itself tells where its descriptor begins. */
    boolean names(String name, String descriptor) {
        return method.startsWith(name)
                && (method.length() == name.length()
                        || (method.length() == name.length() + descriptor.length() && method.endsWith(descriptor)));
    }
}
