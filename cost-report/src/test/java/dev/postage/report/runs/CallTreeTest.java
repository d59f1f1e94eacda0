package dev.postage.report.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CallTreeTest {
    @Test
    void mergesPathsOfTheSameMethodsWhateverTheirOrder() {
        assertThat(tree("b;c 1", "a 2", "b;a 4", "b;c 8")).isEqualTo(tree("a 2", "b;a 4", "b;c 9"));
        assertThat(texts(tree("b;c 1", "a 2", "b;a 4", "b;c 8"))).containsExactly("a 2", "b 0", "b;a 4", "b;c 9");
    }

    @Test
    void addsUpWhatACallCostsWithItsCallees() {
        CallTree tree = tree("a 1", "a;b 2", "a;b;c 4", "d 8");

        assertThat(tree.total().instructions()).isEqualTo(15);
        assertThat(tree.inclusive().stream().map(Counts::instructions)).containsExactly(7L, 6L, 4L, 8L);
    }

    @Test
    void subtractsByPathAndDropsUnchangedPaths() {
        CallTree more = tree("a 5", "a;b 7", "a;c 1", "x;y 3").minus(tree("a 5", "a;b 4", "a;d 2", "x;y 3"));

        assertThat(texts(more)).containsExactly("a 0", "a;b 3", "a;c 1", "a;d -2");
    }

    @Test
    void foldsRecursionIntoTheFirstCall() {
        assertThat(texts(tree("a;b 1", "a;b;c 2", "a;b;c;b 4", "a;b;c;b;d 8").withoutRecursion()))
                .containsExactly("a 0", "a;b 5", "a;b;c 2", "a;b;d 8");
    }

    @Test
    void chargesAllocationsToTheAllocatingMethod() {
        CallTreeBuilder builder = new CallTreeBuilder();
        int caller = builder.call(-1, method("a"));
        builder.add(caller, new Counts(7, 0, 0));
        builder.add(builder.call(caller, MethodKey.allocated("byte[]")), new Counts(0, 2, 48));
        builder.add(builder.call(caller, MethodKey.allocated("A")), new Counts(0, 1, 16));
        CallTree tree = builder.build();

        assertThat(tree.hasTypes()).isTrue();
        assertThat(tree.withoutTypes().calls())
                .containsExactly(new CallTree.Call(-1, method("a"), new Counts(7, 3, 64)));
        assertThat(tree.withoutTypes().hasTypes()).isFalse();
    }

    @Test
    void handlesDeepTreesWithoutOverflowingTheStack() {
        CallTreeBuilder builder = new CallTreeBuilder();
        int call = -1;
        for (int i = 0; i < 100_000; i++) {
            call = builder.call(call, method(i % 2 == 0 ? "even" : "odd"));
            builder.add(call, new Counts(1, 0, 0));
        }
        CallTree deep = builder.build();

        assertThat(deep.inclusive().get(0).instructions()).isEqualTo(100_000);
        assertThat(deep.minus(deep)).isEqualTo(CallTree.EMPTY);
        assertThat(deep.withoutRecursion().calls()).hasSize(2);
        assertThat(deep.path(99_999)).hasSize(100_000);
    }

    @Test
    void refusesACallBeforeItsCaller() {
        CallTree.Call call = new CallTree.Call(0, method("a"), Counts.ZERO);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> new CallTree(List.of(call)))
                .withMessage("call 0 has caller 0, but a caller must come before its callees");
    }

    /** From collapsed stacks whose number is that of instructions. */
    private static CallTree tree(String... stacks) {
        CallTreeBuilder builder = new CallTreeBuilder();
        for (String stack : stacks) {
            String[] parts = stack.split("[; ]", -1);
            int call = -1;
            for (int i = 0; i < parts.length - 1; i++) {
                call = builder.call(call, method(parts[i]));
            }
            builder.add(call, new Counts(Long.parseLong(parts[parts.length - 1]), 0, 0));
        }
        return builder.build();
    }

    private static List<String> texts(CallTree tree) {
        return java.util.stream.IntStream.range(0, tree.calls().size())
                .mapToObj(i -> String.join(
                                ";", tree.path(i).stream().map(MethodKey::name).toList())
                        + " " + tree.calls().get(i).self().instructions())
                .toList();
    }

    private static MethodKey method(String name) {
        return new MethodKey("Program", name, "()V");
    }
}
