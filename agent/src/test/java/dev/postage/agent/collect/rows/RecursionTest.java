package dev.postage.agent.collect.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CodeCounts;
import dev.postage.agent.counts.MethodName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecursionTest {
    private static final List<CodeCounts.Unit> OWN = Stream.of("add", "close", "flush")
            .<CodeCounts.Unit>map(name -> new CodeCounts.Method(new MethodName("shop.Line", name, "()V")))
            .toList();

    @ParameterizedTest
    @CsvSource(textBlock = """
            shop.Line#close,                   50, shop.Line.close recursed until it overflowed
            shop.Line#flush shop.Line#close,   50, shop.Line.close recursed until it overflowed
            org.Proxy#invoke shop.Line#flush,  50, shop.Line.flush recursed until it overflowed
            org.Json#write org.Json#field,     50, org.Json.field recursed until it overflowed
            shop.Line#close,                   3,  it overflowed
            """)
    void namesAMethodOfTheCycleRatherThanTheTopOfTheStack(String cycle, int turns, String reason) {
        StackTraceElement[] stack = Stream.of(("shop.Line#add" + (" " + cycle).repeat(turns)).split(" "))
                .map(frame -> frame.split("#"))
                .map(names -> new StackTraceElement(names[0], names[1], null, 1))
                .toArray(StackTraceElement[]::new);

        assertThat(Recursion.explain("it overflowed", stack, OWN)).isEqualTo(reason);
    }
}
