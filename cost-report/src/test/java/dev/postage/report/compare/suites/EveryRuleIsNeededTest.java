package dev.postage.report.compare.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.HotMethod;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.overall.ExitPolicy;
import dev.postage.report.verdict.overall.QueryRules;
import dev.postage.report.verdict.overall.ShardPolicy;
import dev.postage.report.verdict.suite.SuiteRules;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Leaves out each rule in turn. If no case of its table notices, write the case that needs it, or delete the rule. */
final class EveryRuleIsNeededTest {
    @TempDir
    private Path folder;

    /**
     * {@link ShardsTest} has the case for merged shards, {@code QueryComparisonTest} those for queries, and {@code
     * ExitPolicyTest} that for benchmarks. {@code BuildServerReadTest} has the one without limits, and
     * {@link RunawaysTest} that for tests which no longer finish.
     */
    static Stream<Named<Rule<?>>> rules() {
        return SuiteRules.all()
                .filter(rule -> !List.of(
                                ShardPolicy.RULE,
                                QueryRules.READ_FOR_EACH_ITEM,
                                QueryRules.LOST_CONDITION,
                                ExitPolicy.SKIPPED_BENCHMARKS,
                                ExitPolicy.RUNAWAY_TEST,
                                ExitPolicy.NO_LIMIT)
                        .contains(rule))
                .map(rule -> Named.of(rule.name(), rule));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void someCaseChangesWithoutIt(Rule<?> rule) throws Exception {
        assertThat(anyChangesWithout(rule, VerdictTableTest.cases(), ScriptedBuilds::compare)
                        || anyChangesWithout(
                                rule, VerdictTableTest.savedBaselines(), ScriptedBuilds::checkAgainstSaved))
                .isTrue();
    }

    @Test
    void casesNeedOnlyRulesThatExist() throws Exception {
        List<String> names = SuiteRules.all().map(Rule::name).toList();

        assertThat(Stream.concat(VerdictTableTest.cases(), VerdictTableTest.savedBaselines())
                        .flatMap(each -> namedIn(scriptOf(each))))
                .isSubsetOf(names);
    }

    private interface Gate {
        Result check(ScriptedBuilds builds) throws Exception;
    }

    private boolean anyChangesWithout(Rule<?> rule, Stream<Arguments> cases, Gate gate) throws Exception {
        for (Map<String, String> script : cases.map(EveryRuleIsNeededTest::scriptOf)
                .filter(each -> namedIn(each).anyMatch(rule.name()::equals))
                .toList()) {
            Callable<List<Object>> outcome = () -> outcome(gate.check(new ScriptedBuilds(folder, script)));
            if (!without(rule, outcome).equals(outcome.call())) {
                return true;
            }
        }
        return false;
    }

    /** The rules are constants, so that no user can switch one off. Only reflection can, for every thread. */
    static <T> T without(Rule<?> rule, Callable<T> check) throws Exception {
        Field condition = Rule.class.getDeclaredField("condition");
        condition.setAccessible(true);
        Object original = condition.get(rule);
        Predicate<Object> never = facts -> false;
        condition.set(rule, never);
        try {
            return check.call();
        } finally {
            condition.set(rule, original);
        }
    }

    /** What a user acts on. Another name or reason for the same result does not make a rule necessary. */
    private static List<Object> outcome(Result report) {
        TestSuite suite = report.suites().get(0);
        return List.of(
                report.exitCode(),
                suite.causes(),
                suite.notices(),
                suite.checked().compared().notChecked(),
                report.findings(HotMethod.class).stream().map(HotMethod::fails).toList(),
                report.findings(ChangedMethod.class).stream()
                        .map(ChangedMethod::doubled)
                        .toList());
    }

    private static Stream<String> namedIn(Map<String, String> script) {
        return Stream.of("rule", "needs")
                .flatMap(key -> Stream.ofNullable(script.get(key)))
                .flatMap(names -> Stream.of(names.split("; ", 0)));
    }

    @SuppressWarnings("unchecked") // JUnit's arguments have no types
    private static Map<String, String> scriptOf(Arguments arguments) {
        return (Map<String, String>) arguments.get()[1];
    }
}
