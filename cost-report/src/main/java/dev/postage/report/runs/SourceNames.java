package dev.postage.report.runs;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Makes names independent of the order of a source file. Compilers number lambdas, anonymous and local classes in the order
 * in which they appear, so moving a method renames them. Each such number becomes an {@code N}: {@code lambda$fee$N}, Kotlin's
 * {@code fee$lambda$N}, {@code Tariff$N}. Several methods or classes may then share a name. A stable name maps to itself.
 */
public final class SourceNames {
    /** After a dollar sign, and in the forms of older Kotlin compilers, Groovy and AspectJ. */
    private static final Pattern NUMBER =
            Pattern.compile("(\\$(?:lambda-|tjp_|AjcClosure)?|_closure|_aroundBody)[0-9]+");

    /** Each test repeats the names of the methods that it ran. */
    private static final Map<String, String> STABLE = new ConcurrentHashMap<>();

    private SourceNames() {}

    /** The method without the numbers in its class, name and descriptor. */
    public static MethodKey stable(MethodKey method) {
        return new MethodKey(stable(method.className()), stable(method.name()), stable(method.descriptor()));
    }

    /** The name of a class, type or method without its numbers. */
    public static String stable(String name) {
        return STABLE.computeIfAbsent(name, numbered -> NUMBER.matcher(numbered).replaceAll("$1N"));
    }

    /** The name of the method that AspectJ has moved code out of; any other name stays as it is. */
    public static String withoutAspectJSuffix(String method) {
        int body = method.indexOf("_aroundBody");
        return body < 0 ? method : method.substring(0, body).replaceFirst("^(init|clinit)\\$$", "<$1>");
    }

    /** The name of a class without its package and its numbers. */
    public static String withoutPackage(String className) {
        return stable(className.substring(className.lastIndexOf('.') + 1));
    }

    /** Whether a class has only a number for a name. People know its code by file and line. */
    public static boolean isAnonymous(String className) {
        return stable(className).endsWith("$N");
    }
}
