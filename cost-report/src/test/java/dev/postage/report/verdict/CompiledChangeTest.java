package dev.postage.report.verdict;

import static dev.postage.report.sample.SampleMessages.broken;
import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.InstructionMix;
import dev.postage.agent.counts.InstructionMix.Shape;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Compilation;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.CompiledCode.Reason;
import dev.postage.report.runs.CompiledCode.Refusal;
import dev.postage.report.runs.CompiledCode.Survivor;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.RunException;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompiledChangeTest {
    private static final MethodKey ADD = new MethodKey("shop.Till", "add", "()V");
    private static final Refusal TOO_LONG = Refusal.tooLong(ADD);

    @Test
    void objectsThatTheJitRemovesBreakNoDefaultLimit() throws Exception {
        Judged judged = judge(baseline(), compiled(till(30), 24));

        assertThat(broken(judged)).isEmpty();
        assertThat(judged.checks())
                .filteredOn(check -> check.isWaivedBy(Waiver.REMOVED_BY_JIT))
                .map(LimitCheck::metric)
                .containsExactly(Metric.BLOCKS, Metric.BYTES);
    }

    @Test
    void anyChangeInTheCompiledBytesLeavesTheVerdictToTheCounts() throws Exception {
        assertThat(broken(judge(baseline(), compiled(till(2), 25)))).containsExactly("blocks");
        assertThat(broken(judge(baseline(), compiled(till(2), 23)))).containsExactly("blocks");
        assertThat(broken(judge(baseline(), Samples.cost("shop", till(2))))).containsExactly("blocks");
    }

    @Test
    void objectsThatTheCompiledMessagesNeverAllocateAreNotWaived() throws Exception {
        CompiledCode asBefore = compiled(till(1), 24).compiled().orElseThrow();

        assertThat(broken(judge(baseline(), new Compilation.Known(asBefore).addedTo(Samples.cost("shop", till(2))))))
                .containsExactly("blocks");
    }

    @Test
    void twoObjectsInThePlaceOfOneAreNotWaived() throws Exception {
        SampleProgram split = new SampleProgram()
                .method(ADD.className(), ADD.name(), ADD.descriptor(), counts(120, 2, 64), counts(10_000, 2, 24))
                .mix(mix(Shape.ORDINARY));

        assertThat(broken(judge(baseline(), compiled(split, 24)))).containsExactly("blocks");
    }

    @Test
    void theUsersOwnLimitAndAStrictBaselineAreNeverWaived() throws Exception {
        assertThat(broken(judge(baseline(), compiled(till(2), 24), "objects<=+2%")))
                .containsExactly("blocks");
        assertThat(broken(judge(baseline().strict(), compiled(till(2), 24)))).containsExactly("blocks");
    }

    @Test
    void theFiguresOfTwoJdksAreNotCompared() throws Exception {
        Cost updated = compiled(till(1).fingerprint("java.runtime.version", "17.0.16+8"), 48, TOO_LONG);

        assertThat(CompiledChange.of(judge(baseline(), updated))).isEmpty();
        assertThat(broken(judge(baseline(), updated))).isEmpty();
    }

    @Test
    void aCliffTakesBothMoreBytesAndANewRefusal() throws Exception {
        assertThat(broken(judge(baseline(), compiled(till(1), 48, TOO_LONG)))).containsExactly("compiled.bytes");
        assertThat(broken(judge(baseline(), compiled(till(1), 31, TOO_LONG)))).isEmpty();
        assertThat(broken(judge(baseline(), compiled(till(1), 48)))).isEmpty();
        assertThat(broken(judge(baseline(), compiled(till(1), 24, TOO_LONG)))).isEmpty();
        assertThat(broken(judge(baseline(TOO_LONG), compiled(till(1), 48, TOO_LONG))))
                .isEmpty();
    }

    @Test
    void bytesThatTheCountsExplainAreNoCliff() throws Exception {
        assertThat(broken(judge(baseline(), compiled(till(2), 48, TOO_LONG), "objects<=+100%")))
                .isEmpty();
    }

    @Test
    void theUsersLimitOnGrowthReplacesThatOnCliffs() throws Exception {
        assertThat(broken(judge(baseline(), compiled(till(1), 48, TOO_LONG), "compiled.bytes<=+100%")))
                .isEmpty();
        assertThat(broken(judge(baseline(), compiled(till(1), 48), "compiled.bytes<=47")))
                .containsExactly("compiled.bytes");
    }

    @Test
    void aRefusalInANewMethodIsNotWorthANotice() throws Exception {
        Refusal inNewMethod = new Refusal(Reason.MEGAMORPHIC, "shop.Till#audit", "shop.Rule#apply");
        Judged judged = judge(baseline(), compiled(till(1), 24, TOO_LONG, inNewMethod));

        assertThat(CompiledChange.of(judged).orElseThrow().newRefusals()).containsExactly(TOO_LONG);
    }

    @Test
    void onlyTheInstructionsOfTinyMethodsAreWaived() throws Exception {
        assertThat(broken(judge(baseline(), compiled(calling(Shape.ACCESSOR), 24))))
                .isEmpty();
        assertThat(broken(judge(baseline(), compiled(calling(Shape.ACCESSOR), 24, TOO_LONG))))
                .containsExactly("instructions");
        assertThat(broken(judge(baseline(), compiled(calling(Shape.ORDINARY), 24))))
                .containsExactly("instructions");
        // the estimate prices these at nearly nothing
        assertThat(broken(judge(baseline(), compiled(calling(Shape.INTRINSIC_LOOP), 24))))
                .containsExactly("instructions");
    }

    @Test
    void aMethodThatWasTooLongAlreadyDoesNotFail() throws Exception {
        Cost without = Compilation.withUncompiled(Samples.cost("shop", till(1)), Set.of());
        Cost with = Compilation.withUncompiled(Samples.cost("shop", till(1)), Set.of(ADD));

        assertThat(broken(judge(BaselineFile.of("main", List.of(without)), with)))
                .containsExactly("uncompiled.methods");
        assertThat(broken(judge(BaselineFile.of("main", List.of(with)), with))).isEmpty();
    }

    @Test
    void aSavedBaselineKeepsTheCompiledCodeAndItsStrictness(@TempDir Path folder) throws Exception {
        Baselines files = new Baselines(folder);
        files.write(baseline(TOO_LONG).strict());
        BaselineFile saved = files.read("main");
        Recorded entry = saved.scenarios().get("shop");

        assertThat(CompiledCode.Stored.in(entry.fingerprint()))
                .contains(
                        compiled(till(1), 24, TOO_LONG).compiled().orElseThrow().stored());
        assertThat(baseline()
                        .asStrictAs(saved)
                        .keeping(saved)
                        .scenarios()
                        .get("shop")
                        .isStrict())
                .isTrue();
        assertThat(baseline().keeping(saved).scenarios().get("shop").isStrict()).isFalse();
    }

    private static SampleProgram till(long objects) {
        return new SampleProgram()
                .method(
                        ADD.className(),
                        ADD.name(),
                        ADD.descriptor(),
                        counts(120, 2, 64),
                        counts(10_000, objects, 24 * objects))
                .mix(mix(Shape.ORDINARY));
    }

    private static SampleProgram calling(Shape shape) {
        return till(1).method("shop.Till", "price", "()I", counts(0, 0, 0), counts(1_000, 0, 0))
                .mix(mix(shape));
    }

    /** A quarter of its instructions are arithmetic. */
    private static InstructionMix mix(Shape shape) {
        return InstructionMix.of(shape, new long[] {1}, 4);
    }

    private static Cost compiled(SampleProgram program, long bytes, Refusal... refusals) throws RunException {
        Optional<List<Survivor>> survivors =
                Optional.of(List.of(new Survivor("shop.Till", "add", 7, "byte[]", 1000 * bytes)));
        CompiledCode code = CompiledCode.of(1000 * bytes, Set.of(refusals), survivors, "0a1b2c3d", Set.of());
        Cost counted = Samples.cost("shop", program);
        return new Compilation.Known(
                        code.withUnoptimisedBytes(counted.figures().steady().bytes()))
                .addedTo(counted);
    }

    private static BaselineFile baseline(Refusal... refusals) throws RunException {
        return BaselineFile.of("main", List.of(compiled(till(1), 24, refusals)));
    }

    private static Judged judge(BaselineFile baseline, Cost cost, String... limits) throws LimitException {
        List<Limit> own = new ArrayList<>();
        for (String limit : limits) {
            own.add(Limit.parse(limit, new Origin.CommandLine(limit)));
        }
        return new Judge(Optional.of(baseline), List.of()).judge(cost, own);
    }
}
