package dev.postage.report.document.flame;

import static dev.postage.report.sample.RandomInput.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.CallTreeBuilder;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.RandomInput;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CollapsedFlameTest {
    record Stack(List<String> methods, long number) {}

    @Test
    void hasALineForEachPathWhateverItsNames() throws IOException {
        assertThat(FlameSamples.text(FlameFormat.COLLAPSED, FlameSamples.hostile()))
                .isEqualTo("""
                        a.</script><script>alert(1)</script>.<init>() 7
                        a.</script><script>alert(1)</script>.<init>();a."'&amp_<!--.it's_a__test_with_lines____\ud83d\ude00() -2
                        thread_<b>_1_2 5
                        """);
    }

    @Test
    void comparisonsHaveTheEarlierNumberFirst() throws IOException {
        Caption caption = new Caption("any", "instructions", "any", List.of());
        CallTree after = tree(List.of(new Stack(List.of("a", "b"), 5), new Stack(List.of("a", "new"), 1)));
        CallTree before = tree(List.of(new Stack(List.of("a", "b"), 4), new Stack(List.of("a", "gone"), 2)));

        assertThat(FlameSamples.text(
                        FlameFormat.COLLAPSED,
                        FlameGraph.of(caption, Metric.INSTRUCTIONS, 1, after)
                                .comparedWith(new EarlierTree("before", "after", before))))
                .isEqualTo("""
                        Type.a();Type.b() 4 5
                        Type.a();Type.gone() 2 0
                        Type.a();Type.new() 0 1
                        """);
    }

    @Test
    void anExtraMetricIsDrawnWithoutTheFramesOfTypes() throws IOException {
        MetricId calls = MetricId.parse("calls(Type#b)").orElseThrow();
        FlameGraph graph = FlameGraph.of(
                        new Caption("any", calls.displayName(), "any", List.of()), calls, 1, calling(calls, 3))
                .comparedWith(new EarlierTree("before", "after", calling(calls, 1)));

        assertThat(FlameSamples.text(FlameFormat.COLLAPSED, graph)).isEqualTo("Type.a();Type.b() 1 3\n");
        assertThat(FlameSamples.text(FlameFormat.SPEEDSCOPE, graph)).contains("\"weights\":[3]", "\"weights\":[1]");
        assertThat(FlameSamples.text(FlameFormat.SVG, graph))
                .contains("calls(Type#b) of 1 message", "1.0 before, 3.0 after");
        assertThat(FlameSamples.text(FlameFormat.HTML, graph)).contains("\"self\":[0,3],\"selfBefore\":[0,1]");
    }

    private static CallTree calling(MetricId calls, long times) {
        CallTreeBuilder builder = new CallTreeBuilder();
        int callee =
                builder.call(builder.call(-1, new MethodKey("Type", "a", "()V")), new MethodKey("Type", "b", "()V"));
        builder.add(callee, calls.counts(times).plus(new Counts(9, 0, 0)));
        builder.add(builder.call(callee, new MethodKey("new byte[]", "", "")), new Counts(0, 1, 16));
        return builder.build();
    }

    @Test
    void canBeParsedBackIntoTheSameTree() {
        forAll(1000, input -> {
            List<Stack> stacks = input.list(0, 20, () -> randomStack(input));
            CallTree tree = tree(stacks);
            Caption caption = new Caption("any", "instructions", "any", List.of());

            String text =
                    FlameSamples.text(FlameFormat.COLLAPSED, FlameGraph.of(caption, Metric.INSTRUCTIONS, 1, tree));

            List<Stack> read = text.lines().map(CollapsedFlameTest::stack).toList();
            assertThat(tree(read)).isEqualTo(tree.minus(CallTree.EMPTY));
            assertThat(read.stream().mapToLong(Stack::number).sum())
                    .isEqualTo(tree.total().instructions());
        });
    }

    private static Stack randomStack(RandomInput input) {
        List<String> methods = input.list(1, 5, () -> input.oneOf(List.of("a", "b", "ab", "a$b", "<init>")));
        return new Stack(methods, input.longBetween(-1000, 1L << 52));
    }

    private static Stack stack(String line) {
        int space = line.lastIndexOf(' ');
        List<String> methods = List.of(line.substring(0, space).split(";")).stream()
                .map(name -> name.substring("Type.".length(), name.length() - "()".length()))
                .toList();
        return new Stack(methods, Long.parseLong(line.substring(space + 1)));
    }

    private static CallTree tree(List<Stack> stacks) {
        CallTreeBuilder builder = new CallTreeBuilder();
        for (Stack stack : stacks) {
            int call = -1;
            for (String method : stack.methods()) {
                call = builder.call(call, new MethodKey("Type", method, "()V"));
            }
            builder.add(call, new Counts(stack.number(), 0, 0));
        }
        return builder.build();
    }
}
