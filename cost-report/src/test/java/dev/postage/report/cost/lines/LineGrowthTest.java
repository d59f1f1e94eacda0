package dev.postage.report.cost.lines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LineGrowthTest {
    private static final Line FIRST = new Line("fee", 1, "aaaa", 4);

    /** A line of the class {@code Tariff}. */
    private record Line(
            String method,
            int number,
            String digest,
            long instructions,
            Map<String, Counts> actions,
            Map<MethodKey, MeasuredLine.Call> callees) {
        Line(String method, int number, String digest, long instructions) {
            this(method, number, digest, instructions, Map.of(), Map.of());
        }

        Line calling(String library, long cost) {
            Map<String, Counts> more = new TreeMap<>(actions);
            more.put(library, new Counts(cost, 0, 0));
            return new Line(method, number, digest, instructions, more, callees);
        }

        Line reaching(String own, String action, long cost) {
            Map<MethodKey, MeasuredLine.Call> call = Map.of(key(own), new MeasuredLine.Call(action, cost));
            return new Line(method, number, digest, instructions, actions, call);
        }

        MeasuredLine measured() {
            Counts own = new Counts(instructions, 0, 0);
            return new MeasuredLine(
                    LineCost.at("shop.Tariff", method, "Tariff.java", number).with("", own),
                    key(method),
                    new RecordedLine("Tariff." + method, digest, instructions, new TreeMap<>(actions)),
                    callees);
        }
    }

    private static MethodKey key(String method) {
        return new MethodKey("shop.Tariff", method, "()V");
    }

    private static List<String> grown(List<Line> before, Line... now) {
        List<RecordedLine> recorded =
                before.stream().map(line -> line.measured().recorded()).toList();
        return LineGrowth.between(recorded, Stream.of(now).map(Line::measured).toList(), Counts::instructions).stream()
                .map(line -> line.line() + " " + line.description() + " +"
                        + line.counts().instructions())
                .toList();
    }

    @Test
    void aRenamedMethodHasNotGrown() {
        Line costly = new Line("fee", 2, "bbbb", 3).calling("Map.get", 900);

        assertThat(grown(
                        List.of(FIRST, costly),
                        new Line("price", 11, "aaaa", 4),
                        new Line("price", 12, "bbbb", 3).calling("Map.get", 900),
                        new Line("price", 13, "cccc", 2).calling("String.trim", 50)))
                .containsExactly("13 calls String.trim +52");
    }

    @Test
    void blamesAnEditedLineOnlyForWhatItAdds() {
        Line before = new Line("fee", 2, "bbbb", 3).calling("Map.get", 900);
        Line now = new Line("fee", 2, "cccc", 4).calling("Map.get", 900).calling("String.trim", 50);

        assertThat(grown(List.of(FIRST, before), FIRST, now)).containsExactly("2 calls String.trim +51");
    }

    @Test
    void aCallThatMovedToAnotherLineHasNotGrown() {
        Line before = new Line("fee", 2, "bbbb", 5).calling("Map.get", 900);
        Line regression = new Line("fee", 3, "eeee", 2).calling("Map.get", 50);

        assertThat(grown(
                        List.of(FIRST, before),
                        FIRST,
                        regression,
                        new Line("fee", 4, "cccc", 5).calling("Map.get", 100),
                        new Line("extracted", 9, "dddd", 3).calling("Map.get", 800)))
                .containsExactly("3 calls Map.get +52", "9  +3");
    }

    @Test
    void blamesANewStepOfAPipelineAndNotTheLineThatRunsIt() {
        Line end = new Line("fee", 4, "bbbb", 3);

        assertThat(grown(
                        List.of(FIRST, end.calling("Stream.collect", 900)),
                        FIRST,
                        new Line("fee", 2, "cccc", 1).calling("Stream.sorted", 99),
                        new Line("fee", 3, "dddd", 1).calling("String.trim", 9),
                        end.calling("Stream.collect", 1_700)))
                .containsExactly("2 calls Stream.sorted +900", "3 calls String.trim +10");
    }

    @Test
    void ofTwoEqualLinesTheOneThatGrewIsNamed() {
        Line cheap = new Line("fee", 2, "bbbb", 3).calling("Map.get", 20);
        Line costly = new Line("fee", 3, "bbbb", 3).calling("Map.get", 900);

        assertThat(grown(List.of(cheap, costly), cheap.calling("Map.get", 1_500), costly))
                .containsExactly("2 calls Map.get +1480");
    }

    @Test
    void aHarmlessEditIsNotBlamedForALibraryThatGrew() {
        Line callee = new Line("rate", 9, "dddd", 3).calling("Map.get", 20);

        assertThat(grown(
                        List.of(FIRST, new Line("fee", 2, "bbbb", 3), callee),
                        FIRST,
                        new Line("fee", 2, "cccc", 3).reaching("rate", "Tariff.rate", 503),
                        callee.calling("Map.get", 500)))
                .containsExactly("9 calls Map.get +480");
    }

    @Test
    void blamesACallbackThatALibraryRunsMoreOften() {
        Line caller = new Line("fee", 2, "bbbb", 3).reaching("each", "Channel.write", 300);

        assertThat(grown(
                        List.of(FIRST, caller, new Line("each", 9, "dddd", 3)),
                        FIRST,
                        caller,
                        new Line("each", 9, "dddd", 300)))
                .containsExactly("9  +297");
    }

    @Test
    void growthPassesThroughAMethodWithABranchThatRunsAsOftenAsBefore() {
        Line otherBranch = new Line("send", 7, "eeee", 2);

        assertThat(grown(
                        List.of(FIRST, new Line("send", 5, "dddd", 3).calling("Socket.write", 100), otherBranch),
                        FIRST,
                        new Line("fee", 2, "bbbb", 2).reaching("send", "Tariff.send", 103),
                        new Line("send", 5, "dddd", 6).calling("Socket.write", 200),
                        otherBranch))
                .containsExactly("2 calls Tariff.send +105");
    }

    @Test
    void blamesTheLinesOfANewMethodThatNoChangedLineCalls() {
        assertThat(grown(
                        List.of(FIRST),
                        FIRST,
                        new Line("audit", 8, "bbbb", 2),
                        new Line("audit", 9, "cccc", 3).calling("String.format", 800)))
                .containsExactly("9 calls String.format +803", "8  +2");
    }

    @Test
    void methodsThatCallEachOtherEndTheSearch() {
        assertThat(grown(
                        List.of(new Line("even", 1, "aaaa", 1), new Line("odd", 2, "bbbb", 1)),
                        new Line("even", 1, "aaaa", 9).reaching("odd", "Tariff.odd", 9),
                        new Line("odd", 2, "bbbb", 5).reaching("even", "Tariff.even", 9)))
                .containsExactly("1  +8", "2  +4");
    }

    @Test
    void workThatHasLeftALineDoesNotHideItsNewCost() {
        assertThat(grown(
                        List.of(
                                FIRST,
                                new Line("fee", 2, "bbbb", 3)
                                        .calling("Map.get", 900)
                                        .calling("List.get", 10)
                                        .calling("Map.put", 500)),
                        FIRST,
                        new Line("fee", 2, "cccc", 3)
                                .calling("Map.get", 900)
                                .calling("List.get", 10)
                                .calling("String.trim", 50),
                        new Line("fee", 3, "dddd", 0).calling("Map.put", 500)))
                .containsExactly("2 calls String.trim +50");
    }
}
