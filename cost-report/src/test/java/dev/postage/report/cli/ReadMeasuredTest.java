package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.MeteredSuite.Edit;
import dev.postage.report.cli.MeteredSuite.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How {@code postage read} judges growth by the totals of methods in a saved baseline. */
final class ReadMeasuredTest extends ReadCommandFixture {
    private static final long GIANT = 9_000_000;

    private void save(MeteredSuite suite) throws IOException {
        read(0, suite.write(folder), "--save-baseline", "main");
    }

    private String check(int exitCode, MeteredSuite suite, String... options) throws IOException {
        Stream<String> words = Stream.concat(Stream.of(suite.write(folder), "--baseline", "main"), Stream.of(options));
        return read(exitCode, words.toArray(String[]::new)).out();
    }

    private static MeteredSuite suite() {
        return new MeteredSuite();
    }

    private static MeteredSuite edited(Edit edit) {
        return suite().edit(0, edit);
    }

    /** A test that spends all but 1,000 instructions in one call of a method. */
    private static Row calling(int method, long cost) {
        return new Row(1_000 + cost).runs(method, 1, cost);
    }

    @Test
    void savesEachMethodWithItsCalleesAndCalls() throws IOException {
        save(suite().test("a", new Row(900).allocating(64).runs(0, 3, 700)).test("b", calling(0, 50)));

        assertThat(text("baselines/main.tests"))
                .contains("baseline-version 10")
                .containsPattern("Cart m0 .* 750 0 64 4\n");
    }

    @Test
    void anotherMethodsSavingExcusesNothing() throws IOException {
        save(suite().test("a", calling(0, 100)).test("b", calling(1, 9_100)));
        MeteredSuite now = edited(Edit.NEW_CALL).edit(1, Edit.SAME_CALLS);

        assertThat(check(3, now.test("a", calling(0, 9_100)).test("b", calling(1, 100))))
                .contains("Cart.m0(Cart.java:1) has changed, and 1 test that uses it costs more");
    }

    @Test
    void aLargerSavingInTheSameMethodExcusesNothing() throws IOException {
        save(suite().test("a", new Row(10_000).runs(0, 1, 5_000)).test("b", calling(0, GIANT)));
        Row luckyGiant = calling(0, GIANT - 50_000);

        check(
                3,
                edited(Edit.SAME_CALLS)
                        .test("a", new Row(14_000).runs(0, 1, 9_000))
                        .test("b", luckyGiant));
        check(
                3,
                edited(Edit.SAME_CALLS)
                        .test("a", new Row(11_000).runs(0, 1, 6_000))
                        .test("b", luckyGiant),
                "--strict");
    }

    @Test
    void withoutTheCostsOfMethodsWorkThatMayHaveMovedGetsNoVerdict() throws IOException {
        save(suite().test("a", calling(0, 100)).test("b", calling(0, 9_100)));
        Files.writeString(
                folder.resolve("baselines/main.tests"),
                text("baselines/main.tests").replace(" 9200 0 0 2\n", " 2 0 0\n"));
        MeteredSuite moved =
                edited(Edit.SAME_CALLS).test("a", calling(0, 9_100)).test("b", calling(0, 100));
        MeteredSuite grown =
                edited(Edit.SAME_CALLS).test("a", calling(0, 9_100)).test("b", calling(0, 9_100));

        assertThat(check(4, moved)).contains("lacks the costs of methods");
        check(3, grown);
    }

    @Test
    void smallGrowthGetsANoticeOnlyInChangedCode() throws IOException {
        save(suite().test("a", new Row(10_000).runs(0, 1, 5_000)));
        MeteredSuite inside = edited(Edit.NEW_CALL).test("a", new Row(11_000).runs(0, 1, 5_500));
        MeteredSuite outside = edited(Edit.NEW_CALL).test("a", new Row(11_000).runs(0, 1, 5_499));

        assertThat(check(0, inside)).contains("Notices", "Cart.m0(Cart.java:1) has changed");
        check(3, inside, "--strict");
        assertThat(check(0, outside, "--strict"))
                .contains("does not account for")
                .doesNotContain("Notices");
        check(3, outside, "--strict", "--rerun", "a.counts");
    }

    @Test
    void aCallerLeadsOnlyIfItCallsMoreOften() throws IOException {
        save(suite().test("a", calling(0, 1_000).runs(1, 1, 500)));
        MeteredSuite now = edited(Edit.NEW_CALL).edit(1, Edit.SAME_CALLS);

        assertThat(check(3, now.test("a", calling(0, 51_009).runs(1, 1, 50_500))))
                .contains("Cart.m1(Cart.java:2) has changed");
        assertThat(check(3, now.test("a", calling(0, 51_009).runs(1, 101, 50_500))))
                .contains("Cart.m0(Cart.java:1) has changed");
    }

    @Test
    void anEditedTestThatGrowsLeavesNoVerdictAndASliverChecksNothing() throws IOException {
        save(suite().test("a", calling(0, 5_000)).test("b", calling(0, 100)));

        assertThat(check(
                                4,
                                edited(Edit.NEW_CALL)
                                        .test("a", calling(0, 40_000).edited())
                                        .test("b", calling(0, 84)))
                        .replaceAll("\\s+", " "))
                .contains(
                        "CartTest.a was edited and costs more (instructions 6,000 -> 41,000)",
                        "Cart.m0(Cart.java:1), with 2,550 -> 40,000 instructions per call",
                        "No verdict: an edited test may hide growth in the changed code",
                        "its tests have changed");
    }

    @Test
    void aLargerArrayGetsANotice() throws IOException {
        save(suite().test("a", new Row(900).allocating(1_000).runs(0, 1, 500)));

        assertThat(check(
                        0,
                        edited(Edit.SAME_CALLS)
                                .test("a", new Row(900).allocating(9_000).runs(0, 1, 500))))
                .contains("Notices", "Cart.m0(Cart.java:1) has changed, and 1 test that uses it");
    }

    @Test
    void aLargeGainThatTakesSomeMemoryGetsNoNotice() throws IOException {
        save(suite().test("a", new Row(900_000).allocating(1_000).runs(0, 1, 890_000)));
        MeteredSuite faster = edited(Edit.NEW_CALL)
                .test("a", new Row(20_000).allocating(9_000).runs(0, 1, 10_000));

        assertThat(check(0, faster)).contains("trades memory").doesNotContain("Notices");
        check(3, faster, "--strict");
    }

    @Test
    void aCacheThatAnotherTestNowFillsIsNoGrowth() throws IOException {
        save(suite().test("a", calling(0, 100)).test("b", calling(0, 50_000)));

        assertThat(check(0, edited(Edit.NEW_CALL).test("a", calling(0, 50_000)).test("b", calling(0, 100))))
                .contains("taken over work");
        check(3, edited(Edit.NEW_CALL).test("a", calling(0, 50_000)).test("b", calling(0, 50_000)));
    }

    @Test
    void aSubsetMayInheritOnlyWorkThatTheWholeSuiteDid() throws IOException {
        save(suite().test("a", calling(0, 100)).test("b", calling(0, 50_000).loading(7_000)));

        check(0, edited(Edit.SAME_CALLS).test("a", calling(0, 50_000).loading(7_000)));
        check(3, edited(Edit.SAME_CALLS).test("a", calling(0, 500_000).loading(7_000)));
        check(3, edited(Edit.SAME_CALLS).test("a", calling(0, 50_000)));
        check(3, edited(Edit.NEW_CALL).test("a", calling(0, 50_000).loading(7_000)));
    }

    @Test
    void unchangedCodeThatGrowsFailsOnlyIfAChangeCanHaveReachedIt() throws IOException {
        save(suite().edit(5, Edit.ABSENT).test("a", calling(1, 100).runs(0, 1, 5)));
        Row grown = calling(1, 50_000).runs(0, 1, 5);

        assertThat(check(3, edited(Edit.SAME_CALLS).test("a", grown)))
                .contains("Cart.m0(Cart.java:1) has changed, and 1 test that may depend on it");
        assertThat(check(3, suite().withOtherDeclaration().test("a", grown))).contains("Cart(Cart.java) has changed");
        // m5 is new, and nothing calls it
        assertThat(check(0, suite().test("a", grown))).contains("none of the code that it ran has changed");
    }

    @Test
    void aSavedImprovementCannotBeRevertedUnnoticed() throws IOException {
        save(suite().test("a", calling(1, 50_000).runs(0, 1, 5)));
        save(edited(Edit.SAME_CALLS).test("a", calling(1, 100).runs(0, 1, 5)));

        check(3, suite().test("a", calling(1, 50_000).runs(0, 1, 5)));
    }

    @Test
    void aLoopInTheTestItselfIsNotBlamedOnTheMainCode() throws IOException {
        save(suite().test("a", new Row(17_000).looping(16_000).runs(0, 1, 50)));

        assertThat(check(
                        0,
                        edited(Edit.NEW_CALL)
                                .test("a", new Row(40_000).looping(39_000).runs(0, 1, 50))))
                .contains("does not account for", "not checked");
    }

    @Test
    void savingAnOlderBaselineAgainAddsTheTotals() throws IOException {
        MeteredSuite same = suite().test("a", calling(0, 100));
        saveMain(same.write(folder));
        Files.writeString(
                folder.resolve("baselines/main.tests"),
                text("baselines/main.tests").replace(" 100 0 0 1\n", " 1 0 0\n"));
        save(same);

        assertThat(text("baselines/main.tests")).contains("baseline-version 10", " 100 0 0 1\n");
    }

    @Test
    void savingAddsTheTotalsAlthoughATestIsGone() throws IOException {
        save(suite().test("a", calling(0, 100)).test("gone", calling(0, 100)));
        Files.writeString(
                folder.resolve("baselines/main.tests"),
                text("baselines/main.tests").replace(" 200 0 0 2\n", " 2 0 0\n").replace(".gone()V", "Gone.a()V"));

        save(suite().test("a", calling(0, 100)));

        assertThat(text("baselines/main.tests")).contains("Gone.a()V", " 100 0 0 1\n");
    }
}
