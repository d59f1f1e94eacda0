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
    /**
     * Matches a number after a dollar sign, or in the names that older Kotlin compilers, Groovy and AspectJ generate.
     */
    private static final Pattern NUMBER =
            Pattern.compile("(\\$(?:lambda-|tjp_|AjcClosure)?|_closure|_aroundBody)[0-9]+");

    /** Caches the stable names, because the same method names recur in every test. */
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

    /** Maps a method that AspectJ has extracted to the name of the original method. Other names are unchanged. */
    public static String withoutAspectJSuffix(String method) {
        int body = method.indexOf("_aroundBody");
        return body < 0 ? method : method.substring(0, body).replaceFirst("^(init|clinit)\\$$", "<$1>");
    }

    /** The name of a class without its package and its numbers. */
    public static String withoutPackage(String className) {
        return stable(className.substring(className.lastIndexOf('.') + 1));
    }

    /** Whether a class is anonymous, so that people know its code only by file and line. */
    public static boolean isAnonymous(String className) {
        return stable(className).endsWith("$N");
    }
}
