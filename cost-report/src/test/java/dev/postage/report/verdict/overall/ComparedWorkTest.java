package dev.postage.report.verdict.overall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.runs.MethodKey;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cost such as {@code 2x300} is two calls of 300 instructions each. */
final class ComparedWorkTest {
    private static final MethodKey PAGE = new MethodKey("shop.Orders", "page", "()V");

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # the compared part at the base, all work there, the same two today, whether it is most, whether too little
            the same tests,                    1x100, 1x100,  1x100, 1x100,  true,  false
            a deleted test did most of it,     1x100, 10x100, 1x100, 1x100,  false, true
            new tests make larger calls,       1x100, 1x100,  1x100, 2x9000, false, true
            new tests make more calls,         1x100, 1x100,  1x100, 10x100, false, false
            only old tests make small calls,   9x100, 9x100,  9x100, 1x900,  true,  false
            no test calls it any more,         1x100, 1x100,  '',    '',     false, false
            only a deleted test has called it, '',    1x100,  '',    '',     false, false
            """)
    void weighsTheComparedPartAgainstAllWork(
            String story, String before, String allBefore, String after, String all, boolean most, boolean tooSmall) {
        ComparedWork work = new ComparedWork(
                new MethodWorkload(
                        MethodWorkload.TESTS, costs(before), costs(after), costs(all), costs(allBefore), Set.of()),
                PAGE);

        assertThat(work.isMostOfBothSides()).as(story).isEqualTo(most);
        assertThat(work.isTooSmall()).as(story).isEqualTo(tooSmall);
    }

    @Test
    void aMethodThatNoTestCallsAnyMoreHasNotGrown() {
        MethodWorkload deleted =
                new MethodWorkload(MethodWorkload.TESTS, costs(""), costs(""), costs(""), costs("1x9000"), Set.of());

        assertThat(new ComparedWork(deleted, PAGE).mayHaveGrown()).isFalse();
    }

    private static Map<MethodKey, MethodCost> costs(String cost) {
        if (cost.isEmpty()) {
            return Map.of();
        }
        String[] factors = cost.split("x", 2);
        long calls = Long.parseLong(factors[0]);
        return Map.of(PAGE, DoublingRuleTest.cost(calls, calls * Long.parseLong(factors[1]), 0));
    }
}
