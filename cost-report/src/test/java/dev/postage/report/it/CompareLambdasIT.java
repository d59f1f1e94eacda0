package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.ChangedMethodChecks;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
    private static final String CART = """
            package cart;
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

    private static final String TEST = "package cart; public class %s { @org.junit.Test public void runs() { %s } }";

    static final Map<String, String> FILES = Map.of(
            "src/main/java/cart/Cart.java",
            CART,
            "src/test/java/cart/OldTest.java",
            TEST.formatted("OldTest", "Cart.old().run(); Cart.Codes.SAME.run();"),
            "src/test/java/cart/GrowsTest.java",
            TEST.formatted("GrowsTest", "Cart.GROWS.run();"),
            "src/test/java/cart/NewTest.java",
            "[[|" + TEST.formatted("NewTest", "Cart.first(); Cart.last().run(); Cart.used(); Cart.lazy();") + "]]");

    private static ComparisonResult found;

    @BeforeAll
    static void compare(@TempDir Path folder) throws Exception {
        found = Regressions.compare(folder);
    }

    @Test
    void namesOnlyTheCodeThatNoTestRan() {
        assertThat(new ChangedMethodChecks(found.report()).unmeasured())
                .filteredOn(code -> code.className().startsWith("cart."))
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
        assertThat(methods("<clinit>")).map(method -> method.code().className()).containsExactly("cart.Cart");
        assertThat(found.details()).containsPattern("Cart.lambda\\$static:5 .* FAIL\n");
    }

    private static List<ChangedMethod> methods(String name) {
        return found.methodsIn("cart").stream()
                .filter(method -> method.code().method().orElseThrow().equals(name))
                .toList();
    }
}
