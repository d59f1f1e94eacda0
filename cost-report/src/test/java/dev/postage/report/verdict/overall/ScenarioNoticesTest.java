package dev.postage.report.verdict.overall;

import static dev.postage.report.sample.Samples.counts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.runs.ThreadFilter;
import dev.postage.report.sample.BuiltIns;
import dev.postage.report.sample.SampleProgram;
import dev.postage.report.sample.Samples;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Judging;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The notices that a program or a row of a service gets for large growth that breaks no limit. */
final class ScenarioNoticesTest {
    private static final long START = 10_000_000;

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a tripled count,                   sql.rows,        5,  20, ,                    true
            a count that has not tripled,      sql.rows,        5,  14, ,                    false
            a few more of something cheap,     native.calls,    1,  50, ,                    false
            calls that the user asked for,     calls(Shop#add), 1,  4,  ,                    true
            growth that the user allows,       sql.rows,        5,  20, sql.rows<=+900%,     false
            growth below a fixed limit,        sql.rows,        5,  20, sql.rows<=30,        true
            a limit on another metric,         sql.rows,        5,  20, instructions<=+900%, true
            a failure that lists what grew,    sql.rows,        5,  20, instructions<=1,     false
            one more read lock among many,     locks.read,      10, 11, ,                    true
            the same number of read locks,     locks.read,      10, 10, ,                    false
            """)
    void aMessageThatCostsMuchMore(String story, String metric, long before, long now, String limit, boolean notice)
            throws Exception {
        Judged judged = judge(shop(START).metric(metric, before), shop(START).metric(metric, now), optional(limit));

        assertThat(notices(judged)).as(story).isEqualTo(notice ? "MESSAGE " + metric : "");
    }

    @ParameterizedTest(name = "{1} in {0}")
    @CsvSource(textBlock = """
            GET /,        exceptions, true
            GET /,        waits,      true
            (background), exceptions, true
            (background), waits,      false
            (total),      exceptions, false
            """)
    void aServiceRepeatsNothingInItsTotalAndMayIdleInItsBackground(String row, String metric, boolean notice)
            throws Exception {
        Judged judged = judgeWithoutDefaults(
                cost(inRow(row, shop(START)).metric(metric, 1)),
                cost(inRow(row, shop(START)).metric(metric, 9)));

        assertThat(notices(judged)).isEqualTo(notice ? "MESSAGE " + metric : "");
    }

    @Test
    void aLimitThatCannotBeDecidedDoesNotReplaceTheNotice() throws Exception {
        Judged held =
                judge(shop(START).metric("exceptions", 1), shop(START).metric("exceptions", 4), "exceptions<=+300%");
        List<LimitCheck> undecided = held.checks().stream()
                .map(check -> check.hasDefaultLimit() ? check : check.withOutcome(LimitCheck.Outcome.UNCHECKED))
                .toList();
        Judged judged =
                new Judged(held.cost(), held.baseline(), held.build(), undecided, held.replaced(), held.verdict());

        assertThat(notices(held)).isEmpty();
        assertThat(notices(judged)).isEqualTo("MESSAGE exceptions");
    }

    @Test
    void theWorkOfOtherThreadsIsNotChargedToAMessage() throws Exception {
        assertThat(notices(judgeWithoutDefaults(
                        BuiltIns.of("background.bytes", 1_000).cost(),
                        BuiltIns.of("background.bytes", 900_000).cost())))
                .isEmpty();
    }

    @Test
    void aNewReadLockIsChargedToTheMethodThatTakesIt() throws Exception {
        assertThat(siteOf("locks.read")).isEqualTo("lookUp");
    }

    @Test
    void otherGrowthIsChargedToTheOwnMethodThatGrewMost() throws Exception {
        assertThat(siteOf("calls(Shop#add)")).isEqualTo("price");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            without a limit,             ,                            STARTUP instructions
            below a fixed limit,         cold.instructions<=90000000, STARTUP instructions
            with growth that is allowed, cold.instructions<=+900%,    ''
            beyond a limit,              cold.instructions<=1000,     ''
            """)
    void aSlowerStartup(String story, String limit, String expected) throws Exception {
        Judged judged = judge(shop(START), shop(4 * START), optional(limit));

        assertThat(notices(judged)).as(story).isEqualTo(expected);
        assertThat(ScenarioNotices.grownAtStartup(judged))
                .isEqualTo(expected.isEmpty() ? List.of() : List.of(Metric.INSTRUCTIONS));
    }

    @Test
    void aSlowerWarmUpIsNotBlamedOnStartup() throws Exception {
        Judged judged = judgeSlowerWarmUp();

        assertThat(notices(judged)).isEqualTo("WHOLE_RUN instructions");
        assertThat(ScenarioNotices.grownAtStartup(judged)).isEmpty();
    }

    @Test
    void theUserMayAllowASlowerWarmUp() throws Exception {
        assertThat(notices(judgeSlowerWarmUp("run.instructions<=+900%"))).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"(total), STARTUP instructions", "(background), ''", "GET /, ''"})
    void onlyTheTotalOfAServiceReportsItsStartup(String row, String expected) throws Exception {
        assertThat(notices(judge(inRow(row, shop(START)), inRow(row, shop(2 * START)))))
                .isEqualTo(expected);
    }

    @Test
    void startupMayCostTwiceAsMuchOnAnotherPlatform() throws Exception {
        assertThat(notices(judge(shop(START), onUpdatedJdk(2 * START)))).isEmpty();
        assertThat(notices(judge(shop(START), onUpdatedJdk(4 * START)))).isEqualTo("STARTUP instructions");
    }

    /** The method that is named if {@code lookUp} begins to count a metric, while {@code price} grows a little. */
    private static String siteOf(String metric) throws Exception {
        List<LargeGrowth> notices =
                ScenarioNotices.notices(judge(twoMethods(100, metric, 0), twoMethods(120, metric, 4)));
        return notices.get(0).site().flatMap(LargeGrowth.Site::method).orElseThrow();
    }

    private static SampleProgram twoMethods(long price, String metric, long count) {
        return shop(START)
                .method("Shop", "price", "()V", counts(0, 0, 0), counts(price, 0, 0))
                .method("Shop", "lookUp", "()V", counts(0, 0, 0), counts(100 + count, 0, 0))
                .metric(metric, count);
    }

    private static SampleProgram shop(long startup) {
        return new SampleProgram().method("Shop", "sell", "()V", counts(startup, 0, 0), counts(20_000, 1, 16));
    }

    private static SampleProgram onUpdatedJdk(long startup) {
        return shop(startup).fingerprint(Fingerprint.JAVA_VERSION, "17.0.16+8");
    }

    static SampleProgram inRow(String row, SampleProgram program) {
        return program.fingerprint(StoredMetadata.SERVICE, "shop").fingerprint("service.row", row);
    }

    @Test
    void thereAreNoneWithoutABaseline() throws Exception {
        Judged judged = Judge.withoutBaseline().judge(cost(shop(START)), List.of());

        assertThat(ScenarioNotices.notices(judged)).isEmpty();
    }

    private static Judged judge(SampleProgram before, SampleProgram now, String... limits)
            throws RunException, LimitException {
        return Judging.judge(List.of(), cost(before)).judge(cost(now), Judging.limits(limits));
    }

    /** The first message costs what it did, and the one-time work that follows it has grown. */
    private static Judged judgeSlowerWarmUp(String... limits) throws RunException, LimitException {
        List<Run> runs = new ArrayList<>();
        for (long n : List.of(1L, 1_000L, 2_000L)) {
            runs.add(Run.withDeliveryPoint(n, shop(n == 1 ? START : 4 * START).counts(n), ThreadFilter.standard()));
        }
        return Judging.judge(List.of(), cost(shop(START)))
                .judge(Samples.proved("shop", RunSet.of(runs)), Judging.limits(limits));
    }

    /** An empty cell of a table is null. */
    private static String[] optional(String cell) {
        return Stream.ofNullable(cell).toArray(String[]::new);
    }

    /** An earlier release saved some rows without default limits. */
    private static Judged judgeWithoutDefaults(Cost before, Cost now) {
        Recorded entry = Comparisons.withoutDefaultLimits(Recorded.of(before));
        BaselineFile file = new BaselineFile(
                "main", true, new TreeMap<>(Map.of(before.scenario().name(), entry)));
        return new Judge(Optional.of(file), List.of()).judge(now, List.of());
    }

    private static Cost cost(SampleProgram program) throws RunException {
        return Samples.cost("shop", program);
    }

    private static String notices(Judged judged) {
        assertThat(judged.comparable()).as("%s", judged.verdict()).isPresent();
        return ScenarioNotices.notices(judged).stream()
                .map(notice -> notice.part() + " " + notice.metric().label())
                .collect(Collectors.joining(", "));
    }
}
