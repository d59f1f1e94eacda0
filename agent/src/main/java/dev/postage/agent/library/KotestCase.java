package dev.postage.agent.library;

import java.lang.reflect.Method;

/**
 * Reads a {@code TestCase} of Kotest 5 or 6 by reflection, because Kotest is not visible to the agent's class loader. All
 * methods throw {@link IllegalStateException} if a getter is missing.
 */
final class KotestCase {
    private final Object testCase;

    KotestCase(Object testCase) {
        this.testCase = testCase;
    }

    /** The binary name of the spec's class. */
    String spec() {
        return get(testCase, "getSpec").getClass().getName();
    }

    /** Whether the test only calls an annotated method, which is counted as a test itself. */
    boolean callsAnnotatedMethod() {
        for (Class<?> type = get(testCase, "getSpec").getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals("io.kotest.core.spec.style.AnnotationSpec")) {
                return true;
            }
        }
        return false;
    }

    /** The names of its containers and its own, joined as in Kotest's test paths. */
    String path() {
        Object parent = get(testCase, "getParent");
        String name = displayName(get(testCase, "getName"));
        return parent == null ? name : new KotestCase(parent).path() + " -- " + name;
    }

    private static String displayName(Object name) {
        String text = String.valueOf(get(name, has(name, "getTestName") ? "getTestName" : "getName"));
        return Boolean.TRUE.equals(get(name, "getDefaultAffixes"))
                ? affix(name, "getPrefix") + text + affix(name, "getSuffix")
                : text;
    }

    private static String affix(Object name, String getter) {
        Object affix = get(name, getter);
        return affix == null ? "" : affix.toString();
    }

    private static boolean has(Object object, String getter) {
        for (Method method : object.getClass().getMethods()) {
            if (method.getName().equals(getter)) {
                return true;
            }
        }
        return false;
    }

    private static Object get(Object object, String getter) {
        try {
            return object.getClass().getMethod(getter).invoke(object);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Kotest is not supported: " + e, e);
        }
    }
}
