package dev.postage.report.cost.waste;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Each row is the body of a method, on line 1. */
final class CallInCodeTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    f(a); f(a);                                   | true
    String copy = a; f(a); f(copy);               | true
    f("tea"); f("tea");                           | true
    for (String s : all) { f(s); f(s); }          | true
    f(a); f(b);                                   | false
    f(a); a = b; f(a);                            | false
    f(name); f(code);                             | false
    f(name); rename(); f(name);                   | false
    f(all[0]); f(all[1]);                         | false
    for (String s : all) f(s);                    | false
    f(a);                                         | false
    if (a.isEmpty()) f(b); else f(b);             | false
    f(a); limit = b.length(); f(a);               | false
    f(all); all[0] = b; f(all);                   | false
    f(7L).add(a); f(7L).add(b);                   | false
    Runnable later = () -> f("tea"); f("tea");    | false
    """)
    void aCallOnlyRepeatsForAllDataIfItsValuesHaveOneSource(String body, boolean always) throws IOException {
        SourceSite site = site("Till#f");

        assertThat(CallInCode.alwaysRepeats(compile(body), site, site)).isEqualTo(always);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    a.matches("x+");                              | java.lang.String#matches                     | true
    a.replaceAll("x+", b);                        | java.lang.String#replaceAll                  | true
    Pattern.matches("x+", a);                     | java.util.regex.Pattern#matches              | true
    Pattern.compile("x+", Pattern.DOTALL);        | java.util.regex.Pattern#compile              | true
    DateTimeFormatter.ofPattern("y", Locale.US);  | java.time.format.DateTimeFormatter#ofPattern | true
    "x".matches(a);                               | java.lang.String#matches                     | false
    a.matches(name);                              | java.lang.String#matches                     | false
    a.matches(b.isEmpty() ? "x+" : "y+");         | java.lang.String#matches                     | false
    a.matches("x+"); a.matches(b);                | java.lang.String#matches                     | false
    Pattern.compile("x+", limit);                 | java.util.regex.Pattern#compile              | false
    DateTimeFormatter.ofPattern("y", Locale.getDefault()); | java.time.format.DateTimeFormatter#ofPattern | false
    new java.text.SimpleDateFormat("y").applyPattern(a); | java.text.SimpleDateFormat#<init> | false
    """)
    void onlyAnImmutableObjectFromConstantsIsKeptWithoutACondition(String body, String callee, boolean plain)
            throws IOException {
        String remedy = Reusable.builtIn(callee).orElseThrow().remedyFor(CallInCode.at(compile(body), site(callee)));

        assertThat(remedy).contains(plain ? "is a constant, so keep" : "If ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    if (name == null) name = a.trim();            | true
    var text = a.trim(); cache.put(a, text);      | true
    cache.put(a, b); f(a.trim());                 | false
    """)
    void seesThatAResultIsCached(String body, boolean stored) throws IOException {
        assertThat(CallInCode.at(compile(body), site("java.lang.String#trim")))
                .map(CallInCode::isStored)
                .containsExactly(stored);
    }

    private static SourceSite site(String callee) {
        return new SourceSite("Till.java", 1, "", callee);
    }

    private List<MethodNode> compile(String body) throws IOException {
        String source = "import java.util.*; import java.util.regex.*; import java.time.format.*; abstract class Till {"
                + " String name, code; static int limit; Map<String, String> cache; abstract void rename();"
                + " static native int f(String s); static native int f(String[] s);"
                + " static native List<String> f(long n);"
                + " void run(String a, String b, String[] all) {" + body + "} }";
        ClassNode till = new ClassNode();
        new ClassReader(Sources.classFiles(folder, "Till", source).get(0)).accept(till, 0);
        return till.methods;
    }
}
