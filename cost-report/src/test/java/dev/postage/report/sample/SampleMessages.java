package dev.postage.report.sample;

import dev.postage.agent.counts.MessageLog;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.SteadyMessages;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Costs of 1,000 steady messages that are known one by one. */
public final class SampleMessages {
    /** What an ordinary message costs, in instructions. */
    public static final long USUAL = 10_000;

    private SampleMessages() {}

    /**
     * The cost of the scenario {@code shop}, in which every hundredth message is of the kind {@code refund}.
     *
     * @param added by the index of a message, the instructions that it has beyond the usual ones
     */
    public static Cost cost(IntToLongFunction added) throws RunException {
        return cost(added, _ -> 0);
    }

    /** The same, given for each message how many classes it is the first to use. */
    public static Cost cost(IntToLongFunction added, IntToLongFunction firstUses) throws RunException {
        long[] each = IntStream.range(0, 1000)
                .mapToLong(message -> USUAL + added.applyAsLong(message))
                .toArray();
        List<String> kinds = IntStream.range(0, 1000)
                .mapToObj(message -> message % 100 == 0 ? "refund" : "order")
                .toList();
        SteadyMessages messages = SteadyMessages.of(
                new MessageLog(
                        kinds,
                        Map.of(
                                "instructions",
                                each,
                                MessageLog.FIRST_USES,
                                IntStream.range(0, 1000).mapToLong(firstUses).toArray()),
                        -1,
                        ""),
                1000);
        long[] mean = Samples.counts(LongStream.of(each).sum() / 1000, 3, 96);
        SampleProgram program = new SampleProgram().method("shop.Till", "add", "()V", Samples.counts(120, 2, 64), mean);
        List<Run> runs = new ArrayList<>(Samples.runs(program).runs());
        runs.add(runs.removeLast().with(messages));
        return Samples.proved("shop", RunSet.of(runs));
    }

    /** A baseline called {@code main} with that cost. */
    public static BaselineFile baseline(IntToLongFunction added) throws RunException {
        return new BaselineFile("main", true, new TreeMap<>(Map.of("shop", Recorded.of(cost(added)))));
    }

    /** The verdict on that cost. */
    public static Judged judge(BaselineFile baseline, IntToLongFunction added, String... limits)
            throws RunException, LimitException {
        List<Limit> own = new ArrayList<>();
        for (String limit : limits) {
            own.add(Limit.parse(limit, new Origin.CommandLine(limit)));
        }
        return new Judge(Optional.of(baseline), List.of()).judge(cost(added), own);
    }

    /** The labels of the measures whose limits are broken. */
    public static List<String> broken(Judged judged) {
        return judged.checks().stream()
                .filter(LimitCheck::fails)
                .map(check -> check.limit().measure().label())
                .toList();
    }
}
