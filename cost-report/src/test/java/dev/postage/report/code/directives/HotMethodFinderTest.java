package dev.postage.report.code.directives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HotMethodFinderTest {
    private static final String PATH = "src/main/java/shop/Decoder.java";

    /** A mark can take the place of each {@code @N}. */
    private static final String SOURCE = """
            package shop;
            @1
            public class Decoder implements java.util.function.Function<String, Object> {
                @2
                static final String TEXT = String.valueOf("// postage:hot");
                @3
                Decoder() {}
                @4
                /** Decodes (quickly). */
                @5
                @SuppressWarnings({"a)", "b"})
                @6
                public static <T extends Comparable<T>> java.util.List<T> decode(
                        byte[] frame) throws Exception {
                    @7
                    decode(1);
                    return null;
                }
                static void decode(int kind) { @8
                    new Runnable() { public void run() { helper(); } }.run();
                }
                static void helper() {}
                @9
                public Object apply(String text) { return ((Sink<String>) null).take(text); }
                interface Sink<T> {
                    @0
                    int take(T item);
                }
                static class Printer implements Sink<String> { public int take(String item) { return 1; } }
            }
            """;

    @TempDir
    private static Path folder;

    private static List<CompiledClass> classes;

    @BeforeAll
    static void compile() throws IOException {
        classes = Sources.classFiles(folder, "Decoder", markedAt(""), "-g").stream()
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList();
    }

    private static String markedAt(String place) {
        return (place.isEmpty() ? SOURCE : SOURCE.replace("@" + place, "// postage:hot")).replaceAll("@\\d", "");
    }

    private static Directives directivesAt(String place) {
        return new Directives(Map.of(PATH, markedAt(place)));
    }

    private static HotDirective directiveIn(String source) {
        return HotDirective.in(Map.of(PATH, source)).get(0);
    }

    private static String namesIn(HotMethodFinder finder) {
        return finder.paths().stream()
                .map(path -> path.method().qualifiedName().replace("shop.", "")
                        + path.method().descriptor().replaceAll("\\).*|java/lang/", ""))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "3, Decoder#<init>(",
        "4, Decoder#decode([B",
        "5, Decoder#decode([B",
        "6, Decoder#decode([B",
        "8, Decoder#decode(I",
        "9, Decoder#apply(LString;",
        "0, Decoder$Printer#take(LString;"
    })
    void marksTheDeclarationThatFollows(String place, String method) {
        HotMethodFinder finder = new HotMethodFinder(classes);
        Directives directives = directivesAt(place);
        finder.add(directives, path -> false);

        assertThat(namesIn(finder)).isEqualTo(method);
        assertThat(directives.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-g:none", "-g:source", "-g:lines"})
    void needsNoDebugInformation(String option) throws IOException {
        HotMethodFinder finder =
                new HotMethodFinder(Sources.classFiles(folder, "Decoder", markedAt(""), option).stream()
                        .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                        .toList());
        List.of("3", "4", "0").forEach(place -> finder.add(directivesAt(place), path -> false));

        assertThat(namesIn(finder).split(" ", 0))
                .containsExactlyInAnyOrder("Decoder#<init>(", "Decoder#decode([B", "Decoder$Printer#take(LString;");
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 4", "7, 15"})
    void warnsOfAMarkAboveAClassAFieldOrAStatement(String place, int line) {
        HotMethodFinder finder = new HotMethodFinder(classes);
        Directives directives = directivesAt(place);
        finder.add(directives, path -> false);

        assertThat(finder.paths()).isEmpty();
        assertThat(directives.warnings())
                .singleElement()
                .asString()
                .contains("Decoder.java:" + line + " has no effect");
    }

    @Test
    void takesNeitherAStringNorProseForAMark() {
        assertThat(HotDirective.in(Map.of(PATH, markedAt("") + "// see postage:hot\n// postage:hotter")))
                .isEmpty();
    }

    @Test
    void keepsADeletedMarkOnItsOverload() {
        HotMethodFinder finder = new HotMethodFinder(classes);
        finder.addEarlier(directiveIn("\n\n" + markedAt("4")), markedAt(""), Map.of());

        assertThat(namesIn(finder)).isEqualTo("Decoder#decode([B");
    }

    @Test
    void tellsADeletedMarkFromNamesakesInOtherClasses() {
        String source =
                "class A { class V3 {\nint unpack(int b) {}\nint pack(int b) {} }\nclass V5 {\n%s\nint pack(int b) {} } }";

        assertThat(directiveIn(source.formatted("// postage:hot")).movedTo(source.formatted("")))
                .map(moved -> moved.directive().line())
                .contains(6);
    }

    @Test
    void followsADeletedMarkToItsRenamedMethod() {
        HotMethodFinder finder = new HotMethodFinder(classes);
        finder.addEarlier(
                directiveIn("package shop; class Decoder {\n// postage:hot\nvoid aid() {} }"),
                markedAt(""),
                Map.of(new MethodKey("shop.Decoder", "aid", "()V"), new MethodKey("shop.Decoder", "helper", "()V")));

        assertThat(namesIn(finder)).isEqualTo("Decoder#helper(");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @JvmName("x") internal suspend fun <T> Flow<T>.decode(n: Int = f()): T = g()| decode | true
            fun ByteArray.decode(): Frame {                                             | decode | true
            fun `reads a frame`() {                                                     | reads a frame | true
            fun take(item: T): Int fun other() {}                                       | take | false
            constructor(size: Int) : this(size, 0) {}                                   | <init> | true
            """)
    void readsKotlinDeclarations(String code, String name, boolean hasBody) {
        assertThat(directiveIn("/* postage:hot */\n" + code).declaration())
                .hasValueSatisfying(found -> assertThat(found)
                        .extracting(HotDirective.Declaration::name, HotDirective.Declaration::hasBody)
                        .containsExactly(name, hasBody));
    }

    @Test
    void aNameMarksAllOverloads() {
        HotMethodFinder finder = new HotMethodFinder(classes);

        assertThat(finder.add("shop.Decoder#decode")).isTrue();
        assertThat(finder.add("coder#decode")).isFalse();
        assertThat(namesIn(finder)).isEqualTo("Decoder#decode(I Decoder#decode([B");
    }

    @ParameterizedTest
    @CsvSource({"Decoder#decod, Decoder#decode", "Parser#helper, Decoder#helper", "till.Decoder#apply, Decoder#apply"})
    void suggestsANameThatExists(String typed, String suggestion) {
        assertThat(new HotMethodFinder(classes).whyUnknown(typed)).endsWith("Did you mean '" + suggestion + "'?");
    }

    @Test
    void aPathGoesThroughAnonymousClasses() {
        HotMethodFinder finder = new HotMethodFinder(classes);
        finder.add(directivesAt("4"), path -> false);

        assertThat(finder.paths().get(0).reach())
                .map(MethodKey::name)
                .contains("run", "helper")
                .doesNotContain("apply");
    }
}
