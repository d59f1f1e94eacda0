package dev.postage.agent.metrics;

/** Recognises the classes that frameworks generate to intercept calls and pass them on to a target or to the superclass. */
final class GeneratedProxies {
    private static final String[] NAME_PARTS = {
        // Spring 6 and later
        "$$SpringCGLIB$$",
        // Spring 5, CGLIB and Guice
        "$$EnhancerBy",
        "$MockitoMock$",
        "$ByteBuddy$",
        "$HibernateProxy"
    };

    private GeneratedProxies() {}

    static boolean isProxy(ClassOutline outline) {
        for (String part : NAME_PARTS) {
            if (outline.name().contains(part)) {
                return true;
            }
        }
        return outline.superName().equals("java/lang/reflect/Proxy");
    }
}
