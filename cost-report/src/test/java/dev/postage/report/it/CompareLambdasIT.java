package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.ReportDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code postage compare} tells which lambdas and anonymous classes ran, although they share their costs with other
 * code.
 */
@Tag("ci")
final class CompareLambdasIT {
    /** Each edit is written as {@code [[old|new]]}. */
    private static final String CART = """
            package app;
            public class Cart {
                static void spin(int n) { while (n-- > 0) {} }
                static final String LABEL = String.valueOf([[1|2]]);
                static final Runnable GROWS = () -> spin([[1|100_000]]);
                [[|static Runnable first() { return new Runnable() { public void run() { spin(7); } }; }]]
                static Runnable old() { return new Runnable() { public void run() { spin(1); } }; }
                [[|static Runnable last() { return new Runnable() { public void run() { spin(9); spin(9); } }; }]]
                [[|static void used() { Runnable work = () -> spin(2); work.run(); }]]
                [[|static Runnable lazy() {]]
                    [[|return () -> spin(3); }]]
                static class Codes { static final Runnable SAME = () -> spin(4); static Object size = [[1|2]]; }
            }
            """;

    @TempDir
    private static Path folder;

    private static String screen;
    private static ReportDocument report;

    @BeforeAll
    static void compare() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        writeCart(shop, "$1");
        test(shop, "OldTest", "Cart.old().run(); Cart.Codes.SAME.run();");
        test(shop, "GrowsTest", "Cart.GROWS.run();");
        shop.commit();
        writeCart(shop, "$2");
        test(shop, "NewTest", "Cart.first(); Cart.last().run(); Cart.used(); Cart.lazy();");
        screen = shop.compareIn(".", "--json", "../r.json").ends(3).out();
        report = ReportDocument.read(Files.readString(folder.resolve("r.json")));
    }

    private static void writeCart(ShopProject shop, String side) throws IOException {
        shop.write("src/main/java/app/Cart.java", CART.replaceAll("\\[\\[(.*?)\\|(.*?)]]", side));
    }

    private static void test(ShopProject shop, String name, String body) throws IOException {
        shop.write(
                "src/test/java/app/" + name + ".java",
                "package app; public class %s { @org.junit.Test public void runs() { %s } }".formatted(name, body));
    }

    @Test
    void namesOnlyTheCodeThatNoTestRan() {
        assertThat(new Account(report).unmeasuredMethods())
                .map(code -> code.method().orElseThrow().replaceFirst("[0-9]+$", "") + ":"
                        + code.line().orElseThrow())
                .containsExactlyInAnyOrder("run:6", "lambda$lazy$:11");
    }

    @Test
    void doesNotChargeANewAnonymousClassWithTheCostOfAnOldOne() {
        // spin(n) takes 4 n + 4 instructions
        assertThat(methods("run")).flatMap(ChangedMethod::costs).singleElement().satisfies(cost -> {
            assertThat(cost.before()).isEmpty();
            assertThat(cost.after()).isEqualTo(new ChangedMethod.Totals(1, 85, 0, 0, 0, 0));
        });
    }

    @Test
    void listsAStaticInitialiserOnlyForALambdaThatHasChanged() {
        assertThat(methods("<clinit>")).map(method -> method.code().className()).containsExactly("app.Cart");
        assertThat(screen).containsPattern("Cart.lambda\\$static\\(Cart.java:5\\) .* FAIL\n");
    }

    private static List<ChangedMethod> methods(String name) {
        return ChangedMethod.in(report).stream()
                .filter(method -> method.code().method().orElseThrow().equals(name))
                .toList();
    }
}
