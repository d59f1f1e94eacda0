package dev.postage.agent.collect.rows;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.Map;

/** Reduces an argument of a test to a number that is the same in every JVM, without changing what the test will do. */
public final class ArgumentDigest {
    private ArgumentDigest() {}

    /** From the value of a text, number, flag or enum constant, or the size of a container; 0 for null and any other object. */
    public static long of(Object argument) {
        if (argument == null) {
            return 0;
        } else if (argument instanceof Enum<?> constant) {
            return constant.name().hashCode();
        } else if (argument.getClass().isArray()) {
            return Array.getLength(argument);
        }
        try {
            // a method of any other class might have side effects, such as loading a lazy collection
            return argument.getClass().getClassLoader() == null ? ofJdkObject(argument) : 0;
        } catch (RuntimeException e) {
            // such as from the size of a stale sublist, which the test may never ask for
            return 0;
        }
    }

    private static long ofJdkObject(Object argument) {
        if (argument instanceof String text) {
            // the text's own hashCode() would keep its result, and save the test that work
            return String.valueOf(text.toCharArray()).hashCode();
        } else if (argument instanceof Number number) {
            return Double.doubleToLongBits(number.doubleValue());
        } else if (argument instanceof Boolean flag) {
            return flag ? 1 : 0;
        } else if (argument instanceof Collection<?> collection) {
            return collection.size();
        }
        return argument instanceof Map<?, ?> map ? map.size() : 0;
    }
}
