package dev.postage.junit;

import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Spells the methods that a test wants counted the way the agent finds them in class files. */
final class CountedMethods {
    private CountedMethods() {}

    /**
     * The methods to count; none if the test counts requests.
     *
     * @throws ExtensionConfigurationException if it asks for both, or for a method that does not exist
     */
    static List<String> of(MessageCost wanted, String body, ClassLoader loader) {
        if (wanted.inside().length == 0) {
            return wanted.requests().length == 0 ? List.of(body) : List.of();
        }
        if (wanted.requests().length > 0) {
            throw new ExtensionConfigurationException(
                    "@MessageCost has both 'requests' and 'inside'. Keep 'requests' to count whole requests, or 'inside' to"
                            + " count only those methods.");
        }
        return Stream.of(wanted.inside())
                .flatMap(method -> inside(method, loader).stream())
                .toList();
    }

    /** The test method itself, with its descriptor if the class has another method of the same name. */
    static String body(Method test) {
        boolean overloaded = Stream.of(test.getDeclaringClass().getDeclaredMethods())
                .anyMatch(other -> !other.isBridge() && other.getName().equals(test.getName()) && !other.equals(test));
        String descriptor = MethodType.methodType(test.getReturnType(), test.getParameterTypes())
                .toMethodDescriptorString();
        return test.getDeclaringClass().getName() + "#" + test.getName() + (overloaded ? descriptor : "");
    }

    /**
     * The methods that one value of {@link MessageCost#inside} stands for. A Kotlin function may be compiled under another name, or
     * into the class of its file or companion object.
     *
     * @throws ExtensionConfigurationException if there is no such method, which would count nothing
     */
    private static List<String> inside(String inside, ClassLoader loader) {
        if (inside.startsWith("@")) {
            // an annotation stands for the methods that have it
            return List.of(inside);
        }
        int hash = inside.indexOf('#');
        if (hash <= 0) {
            throw wrong(inside, "that names no method. Write it as package.Class#method.");
        }
        String type = inside.substring(0, hash);
        String name = inside.substring(hash + 1).replaceAll("\\(.*", "");
        String descriptor = inside.substring(hash + 1 + name.length());
        List<Class<?>> classes = Stream.of(type, type + "$Companion", type + "Kt")
                .flatMap(candidate -> ClassPath.load(candidate, loader).stream())
                .toList();
        if (classes.isEmpty()) {
            throw wrong(inside, "there is no class " + type + " on the class path. Give its name with the package.");
        }
        return classes.stream()
                .map(candidate -> declared(candidate, name, descriptor))
                .filter(methods -> !methods.isEmpty())
                .findFirst()
                .orElseThrow(() -> wrong(
                        inside,
                        type + " declares no method " + name
                                + ". Correct the name, or name the class that declares it."));
    }

    private static List<String> declared(Class<?> type, String name, String descriptor) {
        return Stream.of(type.getDeclaredMethods())
                // a synthetic name$default only fills in default arguments
                .filter(method -> method.getName().equals(name)
                        || (!method.isSynthetic() && KotlinNames.of(method).equals(name)))
                .map(method -> type.getName() + "#" + method.getName() + descriptor)
                .distinct()
                .sorted()
                .toList();
    }

    private static ExtensionConfigurationException wrong(String inside, String reason) {
        return new ExtensionConfigurationException("@MessageCost has inside = \"" + inside + "\", but " + reason);
    }
}
