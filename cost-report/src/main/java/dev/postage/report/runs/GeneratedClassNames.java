package dev.postage.report.runs;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Strips the numbers from the names of generated classes, so that such a class has the same name in every run.
 *
 * <p>Covers hidden classes and lambdas, method handle forms, dynamic proxies, reflection accessors, and the classes of
 * CGLIB, Byte Buddy, Mockito and Javassist. Names that a compiler assigns ({@code Outer$1}) belong to the program and
 * are kept.
 */
public final class GeneratedClassNames {
    private static final List<Rule> RULES = List.of(
            rule("0x", "[/+.]0x[0-9a-fA-F]+", ""),
            rule("$$Lambda", "\\$\\$Lambda(\\$[0-9]+)?(/[0-9]+)?", "\\$\\$Lambda"),
            rule("LambdaForm$", "(LambdaForm\\$[A-Za-z]+)[0-9]+", "$1"),
            rule("$Proxy", "\\$Proxy[0-9]+", "\\$Proxy"),
            rule("proxy", "\\bjdk([./])proxy[0-9]+\\b", "jdk$1proxy"),
            rule("Accessor", "(Generated(?:Method|Constructor|SerializationConstructor)Accessor)[0-9]+", "$1"),
            rule(
                    "$$",
                    "(\\$\\$(?:SpringCGLIB(?:\\$\\$FastClass)?|(?:EnhancerBy|FastClassBy)\\w+?))\\$\\$[0-9a-fA-F]+",
                    "$1"),
            rule("$", "(\\$(?:ByteBuddy|MockitoMock|HibernateProxy|auxiliary))\\$[0-9A-Za-z]+", "$1"),
            rule("_jvst", "(_\\$\\$_jvst)[0-9a-f]+(?:_[0-9a-f]+)?", "$1"));

    private GeneratedClassNames() {}

    /** The name, type descriptor or method descriptor with every generated number left out. */
    public static String normalised(String name) {
        if (name.indexOf('$') < 0 && name.indexOf('0') < 0 && !name.contains("Accessor")) {
            return name;
        }
        String result = name;
        for (Rule rule : RULES) {
            if (result.contains(rule.marker())) {
                result = rule.number().matcher(result).replaceAll(rule.replacement());
            }
        }
        return result;
    }

    private static Rule rule(String marker, String number, String replacement) {
        return new Rule(marker, Pattern.compile(number), replacement);
    }

    /** @param marker a substring of every match, which is much faster to search for than the pattern */
    private record Rule(String marker, Pattern number, String replacement) {}
}
