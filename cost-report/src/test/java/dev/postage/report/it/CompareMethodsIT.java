package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.ChangedMethod.Totals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares two commits of a Maven project whose changed methods break no wide limit of a test. */
@Tag("ci")
final class CompareMethodsIT {
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version>
              <properties>
                <maven.compiler.source>11</maven.compiler.source><maven.compiler.target>11</maven.compiler.target>
              </properties>
              <dependencies>
                <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>4.13.2</version></dependency>
              </dependencies>
            </project>
            """;

    /** A call of {@code spin(n)} takes 4 n + 4 instructions. */
    private static final String CART = """
            package app;
            public class Cart {
                static Object kept;
                static void spin(int n) { while (n-- > 0) {} }
                static void grows() { spin([[10|100]]); }
                static void shrinks() { spin([[100|10]]); }
                static void shrinks(int overload) { spin(overload); }
                static void tiny() { spin([[0|5]]); }
                static void recurses(int n) { if (n > 0) recurses(n - 1); else spin([[1|2]]); }
                static void wraps() { Runnable work = () -> spin([[1|2]]); work.run(); }
                static class Table { static { spin(9_000); } static void use() {} }
                static void loads() { [[|Table.use(); added();]] }
                [[|static void added() { kept = new Object[] {new Object()}; }]]
                static void outer() { [[spin(100);|]] inner([[|0]]); }
                static void inner([[|int unused]]) { spin([[1|101]]); }
                static void idle() { spin([[1|2]]); }
                static final RuntimeException REFUSAL = new RuntimeException();
                static class Base { Base(int n) { throw REFUSAL; } }
                static class Refused extends Base { Refused() { super([[1|2]]); } }
                static void wastes(java.io.OutputStream out) throws Exception {
                    "old".matches("[a-z]+");
                    [[|"new".matches("<b>[0-9]+");]]
                    [[|try { Integer.parseInt("x"); } catch (NumberFormatException e) { spin(0); }]]
                    [[|for (int i = 0; i < 9; i++) out.write(i);]]
                    [[|java.util.logging.Logger.getGlobal().fine(String.format("%d", 1));]]
                    [[|kept = new java.text.SimpleDateFormat("y"); "a,b".split(",");]]
                    [[|"meant".matches("[A-Z]+"); // postage:ignore]]
                }
            }
            """;

    private static final String TEST = """
            Cart.grows(); Cart.grows(); Cart.shrinks(); Cart.shrinks(7); Cart.tiny(); Cart.wraps(); Cart.loads();
            Cart.outer();
            Thread other = new Thread(() -> Cart.recurses(3)); other.start(); other.join();
            for (int i = 0; i < 2; i++) try { new Cart.Refused(); } catch (RuntimeException expected) {}
            for (int i = 0; i < 100_000; i++) Cart.kept = new int[4];
            """;

    @TempDir
    private static Path folder;

    private static String screen;
    private static List<ChangedMethod> methods;

    @BeforeAll
    static void compare() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.write("app/pom.xml", POM);
        shop.test("app", "test", "CartTest", TEST);
        shop.test("app", "test", "EditedTest", "Cart.grows();");
        new TwoCommits(Map.of("app/src/main/java/app/Cart.java", CART)).commitAndEdit(shop);
        shop.test("app", "test", "EditedTest", "Cart.grows(); Cart.grows();");
        // it fails on the base, and so cannot be compared
        shop.test(
                "app",
                "test",
                "NewTest",
                "Cart.grows(); Cart.wastes(new java.io.FileOutputStream(\"target/out\")); Cart.kept.hashCode();");
        screen = shop.compareIn("app", "--json", "../../r.json", "--markdown", "../../r.md", "-o", "../../r.html")
                .ends(0)
                .out();
        methods = ReportDocument.read(Files.readString(folder.resolve("r.json")))
                .result()
                .findings(ChangedMethod.class);
    }

    @ParameterizedTest
    @CsvSource({
        // the edited test runs in its version at the base
        "grows, 3, 141, 1221",
        "shrinks, 1, 407, 47",
        "tiny, 1, 7, 27",
        "recurses, 1, 37, 41",
        // 8 of these are in the method handles that return the lambda
        "wraps, 1, 26, 30",
        "inner, 1, 11, 411",
        "<init>, 2, 16, 16"
    })
    void totalsEachMethodWithItsCalleesInTheTestsOfTheBase(String name, long calls, long before, long after) {
        assertThat(method(name).costs())
                .containsExactly(new ChangedMethod.Compared(
                        "tests",
                        Optional.of(new Totals(calls, before, 0, 0, 0, 0)),
                        new Totals(calls, after, 0, 0, 0, 0),
                        name.equals("inner"),
                        Optional.empty(),
                        name.equals("shrinks"),
                        false));
    }

    @Test
    void includesNewCalleesButNoOneTimeWork() {
        assertThat(method("added").costs().get(0).after()).isEqualTo(new Totals(1, 11, 2, 0, 0, 0));
        assertThat(method("loads").costs().get(0).after()).isEqualTo(new Totals(1, 15, 2, 0, 0, 0));
    }

    @Test
    void noticesDoublingButNotInATinyMethodOrInMovedWork() {
        assertThat(methods).filteredOn(each -> each.doubled().isPresent()).containsExactly(method("grows"));
        assertThat(screen.lines()
                        .dropWhile(line -> !line.startsWith("changed method"))
                        .limit(2))
                .last()
                .asString()
                .matches("Cart.grows\\(Cart.java:5\\) +3 +47 -> 407 .* 8.7 times +notice");
    }

    @Test
    void namesWhatNothingRan() throws IOException {
        assertThat(method("idle").costs()).isEmpty();
        assertThat(screen).contains("1 has no test");
        assertThat(Files.readString(folder.resolve("r.html"))).containsPattern("Cart.idle.*no test runs it");
    }

    @Test
    void advisesOnChangedLinesEvenIfOnlyANewTestRunsThem() {
        assertThat(method("wastes").costs().get(0).before()).isEmpty();
        assertThat(method("wastes").advice())
                .extracting(ChangedMethod.Remedy::line, ChangedMethod.Remedy::rule)
                .containsExactlyInAnyOrder(
                        tuple(22, "rebuilt-object"),
                        tuple(23, "routine-exception"),
                        tuple(24, "unbuffered-io"),
                        tuple(25, "unused-log-message"));
    }

    @Test
    void opensTheCommentWithTheMethodAndShowsTheSourceInThePage() throws IOException {
        assertThat(Files.readAllLines(folder.resolve("r.md")).subList(0, 7))
                .anyMatch(line -> line.contains("Cart.grows"));
        assertThat(Files.readString(folder.resolve("r.html")))
                .contains("grows()", "&lt;b&gt;[0-9]")
                .doesNotContain("<b>[0-9]");
    }

    private static ChangedMethod method(String name) {
        return methods.stream()
                .filter(each -> each.code().method().equals(Optional.of(name)))
                .findFirst()
                .orElseThrow();
    }
}
