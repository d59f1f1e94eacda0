package dev.postage.report.cost;

import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Attributes a cause to methods by their names.
 *
 * @param names matches {@code package.Class#method}
 */
record CauseRule(Cause cause, Pattern names) {
    /** A rule for the methods that match any of the regular expressions. */
    static CauseRule rule(Cause cause, String... names) {
        return new CauseRule(cause, Pattern.compile(String.join("|", names)));
    }

    /** The cause of the first rule that matches the method. */
    static Optional<Cause> firstMatch(List<CauseRule> rules, MethodKey method) {
        String name = method.qualifiedName();
        return rules.stream()
                .filter(rule -> rule.names.matcher(name).matches())
                .map(CauseRule::cause)
                .findFirst();
    }
}
