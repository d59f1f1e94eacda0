package dev.postage.junit;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * One set of arguments of a parameterized test or class.
 *
 * @param position among the invocations of its template, from 1
 * @param label its display name without what depends on the position, the compiler or JUnit's version; {@code #position} if that
 *     leaves nothing that another JVM would repeat
 */
record Invocation(int position, String label) {
    private static final Pattern SEGMENT = Pattern.compile("/\\[(test|class)-template-invocation:#\\d+]$");

    /** Identity hash codes, lambdas, mocks, and a {@code Date}, which prints in the time zone of the machine. */
    private static final Pattern UNSTABLE = Pattern.compile(
            "[\\w;\\[]@\\p{XDigit}+(?![\\w.-])|\\$\\$Lambda|hashCode: |\\d\\d:\\d\\d:\\d\\d \\S+ \\d{4}");

    private static final int MAX_LABEL_LENGTH = 80;

    /** A value of this length is not in a label by chance. */
    private static final int DISTINCTIVE_LENGTH = 16;

    private static final Pattern CREDENTIAL =
            Pattern.compile("(?is)[^=]*(passw|secret|token|api.?key)[^=]*=(?=.*\\P{L}).{8,}");

    /** The invocations that the context is or lies in, outermost first. */
    static List<Invocation> around(ExtensionContext context) {
        return contextsAround(context).stream().map(Invocation::of).toList();
    }

    /** The contexts of those invocations. */
    static List<ExtensionContext> contextsAround(ExtensionContext context) {
        List<ExtensionContext> path = new ArrayList<>(
                context.getParent().map(Invocation::contextsAround).orElse(List.of()));
        if (SEGMENT.matcher(context.getUniqueId()).find()) {
            path.add(context);
        }
        return path;
    }

    /** @param context of an invocation */
    static Invocation of(ExtensionContext context) {
        int position = Integer.parseInt(context.getUniqueId().replaceFirst("(?s).*#(\\d+)]$", "$1"));
        return of(position, context.getDisplayName(), context.getParent().orElseThrow());
    }

    /** @param template the context of the parameterized test or class, whose own name is not part of the label */
    static Invocation of(int position, String displayName, ExtensionContext template) {
        return of(position, displayName.replace(template.getDisplayName(), "").strip(), parameterNames(template));
    }

    static Invocation of(int position, String displayName, List<String> parameterNames) {
        String label = displayName.replaceFirst("^\\[[\\d\\p{Punct}\\h]+] ", "");
        for (String parameter : parameterNames) {
            label = label.replaceFirst("(^|, )" + Pattern.quote(parameter) + "( = |=)", "$1");
        }
        label = label.replaceAll("[\"']", "")
                .replaceAll("[\\\\\\p{Cc}\\p{Cs}\\p{Z}\\uFEFF]", " ")
                .strip();
        if (label.isEmpty() || UNSTABLE.matcher(label).find() || quotesSetting(displayName)) {
            return new Invocation(position, "").unlabelled();
        }
        return new Invocation(position, shortened(label));
    }

    /** The same invocation, known by its position alone. */
    Invocation unlabelled() {
        return new Invocation(position, "#" + position);
    }

    /** Labels are committed and published, and a variable or system property may hold a secret. */
    private static boolean quotesSetting(String displayName) {
        return Stream.concat(System.getenv().entrySet().stream(), System.getProperties().entrySet().stream())
                .anyMatch(setting -> setting.getValue() instanceof String value
                        && displayName.contains(value)
                        && (value.length() >= DISTINCTIVE_LENGTH
                                || CREDENTIAL
                                        .matcher(setting.getKey() + "=" + value)
                                        .matches()));
    }

    private static String shortened(String label) {
        if (label.codePointCount(0, label.length()) <= MAX_LABEL_LENGTH) {
            return label;
        }
        return label.substring(0, label.offsetByCodePoints(0, MAX_LABEL_LENGTH)) + "..."
                + Integer.toHexString(label.hashCode());
    }

    /** JUnit shows these only where the compiler has kept them, which one build tool asks for and another does not. */
    private static List<String> parameterNames(ExtensionContext template) {
        Optional<? extends Executable> method = template.getTestMethod();
        if (method.isPresent()) {
            return names(method.get()).toList();
        }
        Class<?> type = template.getRequiredTestClass();
        Stream<String> fields = Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
                .flatMap(each -> Stream.of(each.getDeclaredFields()))
                .map(Field::getName);
        return Stream.concat(fields, Stream.of(type.getDeclaredConstructors()).flatMap(Invocation::names))
                .distinct()
                .toList();
    }

    private static Stream<String> names(Executable executable) {
        return Stream.of(executable.getParameters())
                .filter(Parameter::isNamePresent)
                .map(Parameter::getName);
    }
}
