package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What saving a suite's baseline again changes, and how the results of two branches merge. */
final class ReadRenewalTest extends ReadCommandFixture {
    private static final String FILE = "baselines/main.tests";
    private static final long COST = 1_000_000;

    private String original;

    @BeforeEach
    void saveBaseline() throws IOException {
        original = save(cart(0, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--strict", "--no-strict"})
    void unchangedCodeChangesNoLine(String gate) throws IOException {
        original = save(cart(0, 0), gate).replace("\n", "\r\n");
        Files.writeString(folder.resolve(FILE), original);
        CartCountsFile byChance = new CartCountsFile(0, 0);
        byChance.oneTime = 500;

        assertThat(save(byChance.test("pays", 3 * COST).test("adds", 10).test("adds_pays", COST + 1)))
                .isEqualTo(original);
    }

    @Test
    void anAcceptedNoticeTakesOneLineAndIsNotRepeated() throws IOException {
        assertThat(save(cart(1, 0)).lines().filter(line -> !original.contains(line)))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("code Cart add "),
                        line -> assertThat(line).startsWith("drift Cart.add "));
        check(0, cart(1, 0), "--limit", "*:instructions<=+0%");
    }

    @Test
    void smallStepsAddUpAcrossRenewals() throws IOException {
        save(cart(1, 0));
        check(0, cart(2, 0));
        save(cart(2, 0));
        check(3, cart(4, 0));
        save(cart(4, 0));
        check(0, cart(5, 0));
    }

    @Test
    void growthThatNoOtherTestHasShedIsSavedEvenOnUnchangedCode() throws IOException {
        assertThat(save(new CartCountsFile(0, 0)
                        .test("adds", 5 * COST)
                        .test("pays", COST)
                        .test("adds_pays", COST)))
                .contains("steady 5000000 ");
    }

    @Test
    void savingWithALimitAcceptsWhatBreaksIt() throws IOException {
        CartCountsFile moreData = new CartCountsFile(0, 0).test("adds", COST + 1);
        save(moreData, "--limit", "*:instructions<=+0%");

        check(0, moreData, "--limit", "*:instructions<=+0%");
    }

    @Test
    void aDeletedTestLosesItsEntry() throws IOException {
        assertThat(save(new CartCountsFile(0, 0).test("adds", COST))).doesNotContain("pays");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--strict", "--no-strict"})
    void editsOfNeighbouringMethodsMergeAndAddUpWithoutAnyAttributes(String gate) throws Exception {
        save(cart(0, 0), gate);
        Files.delete(folder.resolve("baselines/.gitattributes"));
        String merged = merge(cart(1, 0), cart(0, 1));

        check(0, cart(1, 1), "--limit", "*:instructions<=+0%");
        assertThat(save(cart(1, 1))).isEqualTo(merged);
    }

    @Test
    void editsOfTwoOverloadsMergeInTheSameWay() throws Exception {
        Files.delete(folder.resolve(FILE));
        save(overloaded(0, 0), "--strict");
        Files.delete(folder.resolve("baselines/.gitattributes"));
        String merged = merge(overloaded(1, 0), overloaded(0, 1));

        check(0, overloaded(1, 1), "--limit", "*:instructions<=+0%");
        assertThat(save(overloaded(1, 1))).isEqualTo(merged);
    }

    @Test
    void aRenewalKeepsWindowsLineEndings() throws IOException {
        String renewed = save(cart(1, 0));
        Files.writeString(folder.resolve(FILE), original.replace("\n", "\r\n"));

        assertThat(save(cart(1, 0))).isEqualTo(renewed.replace("\n", "\r\n"));
    }

    @Test
    void newTestsInTheSamePlaceMergeAndSoDoTwoRewritesOfOneEntry() throws Exception {
        merge(cart(9, 0).test("addsMore", 5), cart(0, 8).test("addsMost", 6));
        CartCountsFile both = cart(9, 8).test("addsMore", 5).test("addsMost", 6);

        assertThat(check(0, both)).doesNotContain("Not in the baseline");
        assertThat(save(both)).containsOnlyOnce("adds_pays()V").contains("steady 3040000 ");
    }

    @Test
    void readsAStoredFileOfVersion5() throws IOException {
        Files.writeString(folder.resolve(FILE), Files.readString(STORED.resolve("version-5.tests")));

        check(0, cart(1, 0), "--limit", "*:instructions<=+0%");
        check(0, cart(2, 0));
        check(3, cart(2, 0), "--strict");
        // the costs of methods mean something else in version 8, and are recorded again
        String costOfMethod = "(?m)(?<=^code .{1,80}) \\d+ 0 0$";
        assertThat(save(cart(1, 0)).replaceAll(costOfMethod, ""))
                .isEqualTo(Files.readString(STORED.resolve("version-5.tests"))
                        .replace("version 5", "version 10")
                        .replaceAll(costOfMethod, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bcf328e.tests", "03a0c88-cart.tests"})
    void anEarlierFormatGetsTheDefaultGateAndKeepsItsLicence(String name) throws IOException {
        String licence = "# Licensed to you\n#\n\n";
        Files.writeString(folder.resolve(FILE), licence + Files.readString(STORED.resolve(name)));
        Files.delete(folder.resolve("baselines/.gitattributes"));

        assertThat(save(cart(0, 0))).startsWith(licence + "# This file").contains("gate default");
        assertThat(text("baselines/.gitattributes")).contains("*.tests merge=union");
        assertThat(save(cart(0, 0), "--strict"))
                .startsWith(licence)
                .containsOnlyOnce("# This file")
                .contains("gate strict");
    }

    @Test
    void aTestThatUsesOtherThreadsMayGrowFurther() throws IOException {
        CartCountsFile atLimit = new CartCountsFile(1, 0);
        atLimit.handedOver = COST * 3 / 4;
        CartCountsFile above = new CartCountsFile(1, 0);
        above.handedOver = atLimit.handedOver + 1;

        check(0, atLimit.test("adds", COST));
        check(3, above.test("adds", COST));
    }

    @Test
    void workOnOtherThreadsCountsExceptForFixedLimitsAndABaselineThatLacksIt() throws IOException {
        CartCountsFile threaded = new CartCountsFile(1, 0);
        threaded.handedOver = 9 * COST;
        threaded.test("adds", 10).test("pays", COST).test("test0", 10);

        assertThat(check(3, threaded)).contains("Cart.add(");
        read(0, "cart.counts", "--no-baseline", "--limit", "*.adds:instructions<=10");
        Files.writeString(folder.resolve(FILE), Files.readString(STORED.resolve("03a0c88-cart.tests")));
        assertThat(check(4, threaded)).contains("lacks work on other threads");
    }

    @Test
    void anUnfinishedTestKeepsItsEntry() throws IOException {
        CartCountsFile timedOut = new CartCountsFile(1, 0);
        timedOut.unfinished = true;

        assertThat(save(timedOut.test("adds", 7))).contains("adds()V first | messages 1 | steady 1000000 ");
    }

    /** Each version of a method adds 12 % of the original cost to the tests that run it. */
    private static CartCountsFile cart(int add, int pay) {
        long step = COST * 12 / 100;
        return new CartCountsFile(add, pay)
                .test("adds", COST + add * step)
                .test("pays", COST + pay * step)
                .test("adds_pays", COST + (add + pay) * step);
    }

    private static CartCountsFile overloaded(int add, int pay) {
        CartCountsFile counts = cart(add, pay);
        counts.overloaded = true;
        return counts;
    }

    private String save(CartCountsFile counts, String... options) throws IOException {
        readWith(0, counts, "--save-baseline", options);
        return text(FILE);
    }

    private String check(int exitCode, CartCountsFile counts, String... options) throws IOException {
        return readWith(exitCode, counts, "--baseline", options);
    }

    private String readWith(int exitCode, CartCountsFile counts, String use, String... options) throws IOException {
        return read(
                        exitCode,
                        Stream.concat(Stream.of(counts.write(folder), use, "main"), Stream.of(options))
                                .toArray(String[]::new))
                .out();
    }

    private String merge(CartCountsFile theirs, CartCountsFile ours) throws Exception {
        git("init", "add baselines", "commit -m base", "checkout -b theirs");
        save(theirs);
        git("commit -am theirs", "checkout -b ours HEAD~");
        save(ours);
        git("commit -am ours", "merge --no-edit theirs");
        return text(FILE);
    }

    private void git(String... commands) throws Exception {
        for (String command : commands) {
            ProcessBuilder builder = new ProcessBuilder(
                    ("git -c user.name=Test -c user.email=test@example.com " + command).split(" ", -1));
            builder.environment().keySet().retainAll(Set.of("PATH"));
            Process git =
                    builder.directory(folder.toFile()).redirectErrorStream(true).start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(git.waitFor()).as(output).isZero();
        }
    }
}
