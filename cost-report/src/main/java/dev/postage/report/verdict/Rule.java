package dev.postage.report.verdict;

import java.util.List;
import java.util.function.Predicate;

/**
 * One decision of the gate for test suites. {@code SuiteRules} lists them all, and each needs a case that it decides.
 *
 * @param <C> the facts that it looks at
 */
public final class Rule<C> {
    /** What reports give as the rule of a row that only its limits have decided. */
    public static final String LIMITS = "limits";

    private final String name;
    private final String sentence;
    private final Predicate<C> condition;

    /**
     * @param name a few words in lower case, which reports and their JSON give
     * @param sentence what it decides, with its numbers; reports show it, and the manual has it or a summary
     */
    public Rule(String name, String sentence, Predicate<C> condition) {
        this.name = name;
        this.sentence = sentence;
        this.condition = condition;
    }

    public String name() {
        return name;
    }

    public String sentence() {
        return sentence;
    }

    public boolean appliesTo(C facts) {
        return condition.test(facts);
    }

    /** The names of those of these rules that apply. */
    public static <C> List<String> applying(List<Rule<C>> rules, C facts) {
        return rules.stream()
                .filter(rule -> rule.appliesTo(facts))
                .map(Rule::name)
                .toList();
    }
}
