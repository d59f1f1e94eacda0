package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The newest JDK on which each module was counted. Later runs use no older one, because the counts of two releases of Java cannot
 * be compared, and only the newer one can run both sides. Not thread-safe.
 */
final class TestJdks {
    private record Jdk(int version, String executable) {}

    private final Map<Path, Jdk> newest = new HashMap<>();
    private boolean raised;

    void learn(Facts facts) {
        for (Fact fact : facts.withKey("java").toList()) {
            Jdk used = new Jdk(Integer.parseInt(fact.value()), fact.values().get(1));
            if (used.version()
                    > newest.computeIfAbsent(fact.module(), _ -> used).version()) {
                newest.put(fact.module(), used);
                raised = true;
            }
        }
    }

    /** Whether a module has needed a newer JDK than in an earlier run. */
    boolean raised() {
        return raised;
    }

    void writeTo(BuildExchange exchange) throws IOException {
        exchange.set(
                "newest-java",
                newest.entrySet().stream()
                        .map(each -> each.getKey() + "\t" + each.getValue().version() + "\t"
                                + each.getValue().executable())
                        .toList());
    }
}
