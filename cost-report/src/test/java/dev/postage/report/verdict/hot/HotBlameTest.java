package dev.postage.report.verdict.hot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.SourceSite;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.directives.HotPath;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.SampleSuite;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.change.SuiteChanges;
import dev.postage.report.verdict.suite.SuiteJudge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles both sides of each case in {@code hot-blame.txt}, which explains the notation. */
final class HotBlameTest {
    private static final String SHOP = """
            class Shop extends Store { %s
            }
            class Store { String text; boolean cached; int size; void close() {} }
            """;
    private static final Pattern METHOD =
            Pattern.compile("void (\\w+)\\(.* // (\\d+|new)(?: \\(own (\\d+)\\))? -> (\\d+)");
    private static final Pattern CALL = Pattern.compile("(?://|,) ([\\w.]+#\\S+) (\\d+)");

    @TempDir
    private Path folder;

    record Case(List<String> code, Map<String, String> keys) {
        Case(String text) {
            this(
                    text.lines().filter(line -> !line.startsWith("@")).toList(),
                    text.lines()
                            .filter(line -> line.startsWith("@"))
                            .map(line -> line.substring(1).split(" ", 2))
                            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1].translateEscapes())));
            assertThat(keys.keySet()).isSubsetOf("blames", "calls", "metric", "work", "library", "Log", "ShopTest");
        }

        Metric metric() {
            return switch (keys.getOrDefault("metric", "")) {
                case "objects" -> Metric.BLOCKS;
                case "bytes" -> Metric.BYTES;
                default -> Metric.INSTRUCTIONS;
            };
        }
    }

    static Stream<Named<Case>> cases() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/suite/hot-blame.txt"));
        return Stream.of(text.replaceAll("(?m)^#.*\\R", "").split("(?m)^== ", 0))
                .skip(1)
                .map(each -> each.strip().split("\\R", 2))
                .map(parts -> Named.of(parts[0], new Case(parts[1])));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void blames(Case story) throws Exception {
        SuiteCost earlier = side(story, "$1");
        SavedSuite base = SuiteBaseline.of(earlier);
        SuiteCost now = side(story, "$2");
        SuiteChanges changes = new SuiteChanges(
                base,
                new SuiteJudge(Optional.of(base), List.of()).judge(now),
                Set.of(),
                InlinedChanges.NONE,
                List.of());
        Edits edits = BuiltCode.of(classesOf(earlier)).editsIn(classesOf(now));

        assertThat(new HotBlame(sampleOf(story), story.metric(), edits, changes)
                        .cause()
                        .map(HotBlameTest::describe)
                        .orElse("nothing"))
                .isEqualTo(story.keys.get("blames"));
    }

    private static Map<String, List<CompiledClass>> classesOf(SuiteCost suite) {
        return Map.of("", suite.code().files().loaded());
    }

    private SuiteCost side(Case story, String side) throws IOException {
        Map<String, String> files = new HashMap<>(story.keys);
        files.keySet().retainAll(Set.of("Log", "ShopTest"));
        files.put("Shop", SHOP.formatted(String.join("\n", story.code)));
        SampleSuite suite = new SampleSuite();
        files.forEach((name, text) -> suite.source(name, text.replaceAll("\\[\\[(.*?)\\|(.*?)]]", side)));
        boolean upgraded = story.keys.containsKey("library") && side.equals("$2");
        return suite.row("ShopTest.parses", 1, 10, upgraded ? "json-2.jar" : "json-1.jar")
                .read(folder);
    }

    private static HotSample sampleOf(Case story) {
        Map<MethodKey, Counts> earlier = new HashMap<>();
        Map<MethodKey, MethodCost> later = new HashMap<>();
        MethodKey method = key("handle");
        for (int line = 1; line <= story.code.size(); line++) {
            Matcher totals = METHOD.matcher(story.code.get(line - 1));
            Matcher call = CALL.matcher(story.code.get(line - 1));
            if (totals.find()) {
                method = key(totals.group(1));
                later.put(method, new MethodCost(oneCall(story, totals.group(4)), Map.of()));
                if (!totals.group(2).equals("new")) {
                    long own = totals.group(3) == null ? 0 : Long.parseLong(totals.group(3));
                    earlier.put(
                            method,
                            oneCall(story, totals.group(2)).plus(MethodCost.event(BaseCommit.OWN_INSTRUCTIONS, own)));
                }
            }
            while (call.find()) {
                SourceSite site = new SourceSite("Shop.java", line, "", call.group(1));
                later.merge(
                        method,
                        new MethodCost(Counts.ZERO, Map.of(site, oneCall(story, call.group(2)))),
                        MethodCost::plus);
            }
        }
        Counts work = new Counts(Long.parseLong(story.keys.getOrDefault("work", "0")), 0, 0);
        later.merge(key("handle"), new MethodCost(work, Map.of()), MethodCost::plus);
        Set<MethodKey> reach = Stream.of(("handle " + story.keys.getOrDefault("calls", "")).split(" ", 0))
                .map(HotBlameTest::key)
                .collect(Collectors.toSet());
        HotPath path =
                new HotPath(key("handle"), reach, reach, "used".equals(story.keys.get("library")), /* byName= */ false);
        return new HotSample(path, Optional.empty(), earlier, later);
    }

    private static Counts oneCall(Case story, String cost) {
        long amount = Long.parseLong(cost);
        Counts counts = switch (story.metric()) {
            case BLOCKS -> new Counts(0, amount, 0);
            case BYTES -> new Counts(0, 0, amount);
            default -> new Counts(amount, 0, 0);
        };
        return counts.plus(MethodCost.event(MethodCost.ENTRIES, 1));
    }

    private static MethodKey key(String method) {
        return new MethodKey("Shop", method, "()V");
    }

    private static String describe(HotCause cause) {
        CodeChange change = cause.change();
        String place = change.key().name().equals(MethodCode.LIBRARY)
                ? change.key().descriptor()
                : change.key().name() + ":" + change.line();
        return ((cause.measured() ? "" : "probably ") + place + " " + cause.action()).strip();
    }
}
