package dev.postage.report.code.directives;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which comments are marks, and which of those get a warning. */
final class DirectivesTest {
    private static final String PATH = "src/main/java/shop/Decoder.java";
    private static final Pattern CLUE = Pattern.compile(Directive.CLUE, Pattern.CASE_INSENSITIVE);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            //postage:hot                             | HOT
            // postage: hot                           | HOT
            //\tPostage :\tHOT                        | HOT
            /** postage:hot */                        | HOT
            /*postage:hot*/                           | HOT
            /// @postage:hot                          | HOT
            // postage: hot because every frame comes | HOT
            // postage:hot, the entry point           | HOT
            // POSTAGE: Ignore - it runs once         | IGNORE
            // NOPMD postage:ignore it runs once      | IGNORE
            // runs once, postage: ignore             | IGNORE
            // postage:hto                            | MISSPELT
            // postage: hto as every frame comes      | MISSPELT
            // postage: ignor                         | MISSPELT
            // postage-hot                            | MISSPELT
            // postage_hot                            | MISSPELT
            // postage.ignore                         | MISSPELT
            // postage hot                            | MISSPELT
            // postage: hot-path                      | MISSPELT
            // postage:ignore-file                    | MISSPELT
            // postage:cold                           | MISSPELT
            // postagehot                             | MISSPELT
            // postage;ignore                         | MISSPELT
            // postage: "hot"                         | MISSPELT
            // `postage:hot`                          | MISSPELT
            // hot:postage                            | MISSPELT
            // postgae:hot                            | MISSPELT
            // the entry point is postage:hot         | MISSPELT
            // runs once, postage:ignroe              | MISSPELT
            """)
    void readsACommentAsPeopleTypeIt(String comment, Directive.Kind kind) {
        assertThat(Directive.in(PATH, comment)).extracting(Directive::kind).containsExactly(kind);
        assertThat(comment).containsPattern(CLUE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// postage is free above 20 euros",
                "// Postage: free above 20 euros",
                "// postage: not included",
                "// postage: cost",
                "// Postage ignores the weight",
                "// there is no postage: ignore the weight",
                "// postage-free",
                "// ignore postage",
                "// package: hot",
                "// run mvn postage:check",
                "/** Unlike {@code // postage:hot} or `postage:ignore`. */",
                "String text = \"// postage:hot\";",
                "String text = \"\"\"\n// postage:hot\n\"\"\";",
                "int price = free ? postage:hot;"
            })
    void takesNeitherProseNorCodeForAMark(String text) {
        assertThat(Directive.in(PATH, text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-8, false", "ISO-8859-1, false", "UTF-16LE, true", "UTF-16BE, true"})
    void findsAMarkInJavadocWhateverTheEncoding(Charset charset, boolean byteOrderMark) {
        String text = (byteOrderMark ? "\uFEFF" : "") + "/**\r\n * Größe.\r\n * postage:hot\r\n */\r\nvoid read() {}";
        String fromGit = new String(text.getBytes(charset), StandardCharsets.UTF_8);

        assertThat(fromGit).containsPattern(CLUE);
        assertThat(HotDirective.in(Map.of(PATH, fromGit))).singleElement().satisfies(hot -> {
            assertThat(hot.directive().line()).isEqualTo(3);
            assertThat(hot.declaration()).map(HotDirective.Declaration::name).contains("read");
        });
    }

    /** A tilde stands for a line break, and line 0 for a comment that gets a warning. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check(); MARK~check();                  | 1
            MARK~check();                           | 2
            MARK~// the reason~~check();            | 4
            MARK~for (long id : ids) {              | 2
            MARK~else if(check()) {                 | 2
            MARK~return check(() -> {               | 2
            MARK~private fun sku() = Regex(text)    | 2
            public void run() { check(); } MARK     | 1
            MARK~@Override~public void run() {      | 0
            MARK~List<Jar> find(int id) {           | 0
            MARK~final class Decoder {              | 0
            MARK~package shop;                      | 0
            check();~MARK~}                         | 0
            check();~MARK                           | 0
            """)
    void silencesItsOwnLineOrTheNextStatement(String code, int line) {
        String source = code.replace("MARK", "// postage:ignore").replace('~', '\n');
        Directives directives = new Directives(Map.of(PATH, source));
        directives.acceptWellPlacedSilencers();

        assertThat(Directive.in(PATH, source).get(0).silences(line)).isEqualTo(line > 0);
        assertThat(directives.warnings()).hasSize(line == 0 ? 1 : 0);
    }

    @Test
    void warnsOfEveryMarkThatNobodyAccepts() {
        Directives directives = new Directives(Map.of(
                PATH,
                "a(); // postage:ignore\nb(); // postage:ignore\n// postage:hto\n// postage hot\n// postage:hot"));
        directives.accept(directives.open(Directive.Kind.IGNORE).get(0));

        assertThat(directives.warnings())
                .containsExactly(
                        "The mark at Decoder.java:2 has no effect. These tests get no advice there."
                                + " Delete postage:ignore, unless a scenario or 'postage compare' needs it.",
                        "The marks at Decoder.java:3, Decoder.java:4 have no effect."
                                + " Begin the comment with postage:hot or postage:ignore.",
                        "The mark at Decoder.java:5 has no effect."
                                + " Put postage:hot directly above a method of the main code.");
    }

    @Test
    void warnsOfAMarkInAnotherLanguage() {
        List<String> warnings = new Directives(Map.of("src/decoder.clj", "(ns shop)\n;; postage:hot\n")).warnings();

        assertThat(warnings).singleElement().asString().contains("decoder.clj:2", "only reads marks in .java");
    }
}
