package dev.postage.report.verdict.overall;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.read.SuiteGate;
import dev.postage.report.sample.SampleSuite;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.cause.UnreliableRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges the work outside the rows of a shop, whose courier has a thread of its own. */
record OutsideShop(Path folder) {
    /** The usual instructions of startup, and those of the background. */
    static final long USUAL = 100_000_000;

    /** What starts the JVM and the tests. */
    static final String LAUNCHER = "org.junit.Launcher.launch";

    /** A shop with two tests, of which only one uses the courier's class. */
    static SampleSuite shop() {
        return service()
                .source("ShopTest", "class ShopTest { void sells() {} void helps() {} void fakesCourier() {} }")
                .row("ShopTest.sells", 1, 1_000, "ShopTest.sells", "Shop.sell")
                .row("ShopTest.helps", 1, 1_000, "ShopTest.helps", "Help.show");
    }

    /** The same shop without any row. */
    static SampleSuite service() {
        return new SampleSuite()
                .source("Shop", """
                        class Shop { void open() {} void sell() { new Courier(); } }
                        class Courier { void ship() {} void cancel() {} }
                        class Help { void show() {} }
                        """)
                .startup(LAUNCHER, USUAL - 1_000)
                .startup("Shop.open", 1_000)
                .background("Courier.ship", 100, USUAL, 0);
    }

    /** The growth since a saved baseline, such as {@code remainder fails: Courier.ship}; empty if there is none. */
    String sinceSaving(SampleSuite before, SampleSuite now) throws IOException, LimitException {
        return sinceSaving(before.read(folder), now.read(folder));
    }

    String sinceSaving(SuiteCost before, SuiteCost now) throws IOException, LimitException {
        Optional<String> name = Optional.of("main");
        SuiteGate gate =
                new SuiteGate(Files.createTempDirectory(folder, "project"), List.of(), name, name, Optional.empty());
        gate.save(before);
        return describe(gate.judge(now, Optional.empty()));
    }

    /** The same between two commits. */
    String betweenCommits(SampleSuite before, SampleSuite now) throws IOException, LimitException {
        Optional<SavedSuite> saved = Optional.of(SuiteBaseline.of(before.read(folder)));
        BaseCommit base = new BaseCommit(
                "base", Map.of(), UnreliableRows.NONE, Map.of(), Set.of(), InlinedChanges.NONE, List.of());
        return describe(
                SuiteGate.judge(now.read(folder), saved, base, new Rerun.NotTried(), List.of(), /* strict= */ false));
    }

    private static String describe(JudgedSuite judged) {
        if (!judged.isCompared()) {
            throw new AssertionError(
                    "the suite was not compared: " + judged.comparability().differences());
        }
        return judged.coverage().outside().stream().map(OutsideShop::describe).collect(Collectors.joining("; "));
    }

    private static String describe(LargeGrowth growth) {
        return growth.part().name().toLowerCase(Locale.ROOT)
                + (growth.fails() ? " fails" : " notice")
                + growth.site()
                        .map(site -> ": " + site.className()
                                + site.method().map(name -> "." + name).orElse(""))
                        .orElse("");
    }
}
