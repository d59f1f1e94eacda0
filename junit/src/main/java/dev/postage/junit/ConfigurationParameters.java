package dev.postage.junit;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The configuration parameters that the launcher gave JUnit, such as Surefire's {@code <configurationParameters>}. An extension can
 * ask for the value of one but not for their names, so those come from the engine's own objects.
 */
final class ConfigurationParameters {
    private static final String PARAMETERS = "org.junit.platform.engine.ConfigurationParameters";

    /** From the context to its configuration, that one's delegate and its parameters, with one level to spare. */
    private static final int MAX_DEPTH = 4;

    private ConfigurationParameters() {}

    /** The configuration parameters, except for system properties, which the measured JVM gets anyway. */
    static Map<String, String> of(ExtensionContext context) {
        Set<String> names = new TreeSet<>();
        try {
            collect(context.getRoot(), MAX_DEPTH, names);
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            // an engine on the module path hides its fields
            addBuiltIn(context, names);
        }
        Map<String, String> parameters = new TreeMap<>();
        for (String name : names) {
            context.getConfigurationParameter(name)
                    .filter(value -> !value.equals(System.getProperty(name)))
                    .ifPresent(value -> parameters.put(name, value));
        }
        return parameters;
    }

    private static void collect(Object holder, int depth, Set<String> names) throws ReflectiveOperationException {
        for (Field field : fields(holder.getClass())) {
            if (field.getType().getName().equals(PARAMETERS)) {
                field.setAccessible(true);
                Set<?> keys = (Set<?>) field.getType().getMethod("keySet").invoke(field.get(holder));
                keys.forEach(key -> names.add(key.toString()));
            } else if (depth > 0 && field.getType().getSimpleName().equals("JupiterConfiguration")) {
                field.setAccessible(true);
                collect(field.get(holder), depth - 1, names);
            }
        }
    }

    private static Field[] fields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .toArray(Field[]::new);
    }

    /** The names that Jupiter itself reads, which it lists as public constants. */
    private static void addBuiltIn(ExtensionContext context, Set<String> names) {
        for (String constants :
                new String[] {"org.junit.jupiter.api.Constants", "org.junit.jupiter.engine.Constants"}) {
            try {
                for (Field field : Class.forName(
                                constants, true, context.getClass().getClassLoader())
                        .getFields()) {
                    if (field.getName().endsWith("PROPERTY_NAME")) {
                        names.add(field.get(null).toString());
                    }
                }
            } catch (ReflectiveOperationException e) {
                // each version of JUnit has at least one of the two
            }
        }
    }
}
