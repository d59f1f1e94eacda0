package dev.postage.report.verdict.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AttributionTest {
    @Test
    void aLikelierCauseIsListedOnceAndTheOldOneRemainsPossible() {
        CodeChange add = changed("add");
        CodeChange price = changed("price");
        CodeChange log = changed("log");
        Attribution first = new Attribution(add, /* measured= */ true, List.of(price), List.of(price, log));

        assertThat(first.inFavourOf(price))
                .isEqualTo(new Attribution(price, /* measured= */ true, List.of(), List.of(add, log)));
    }

    private static CodeChange changed(String method) {
        MethodKey key = new MethodKey("Cart", method, "()V");
        return new CodeChange(
                CodeChange.Kind.CHANGED, key, "Cart.java", 1, /* ofTests= */ false, /* callsMore= */ false);
    }
}
