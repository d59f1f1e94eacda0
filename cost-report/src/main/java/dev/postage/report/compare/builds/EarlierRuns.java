package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Fact;
import dev.postage.report.compare.builds.BuildExchange.Facts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What the runs of the user's own build have done so far, so that the next one can continue their work. */
final class EarlierRuns {

    /** A step reports these about its module when it runs, so they are missing from a run that leaves it out. */
    private static final Set<String> LASTING =
            Set.of("tests", "classpath", "jdk", "main-classes", "test-classes", "unsplit");

    private final List<Fact> facts = new ArrayList<>();
    private Set<Path> failed = Set.of();

    /** Adds what the earlier runs have found out about the modules to the facts of a new run. */
    Facts completed(Facts latest) {
        List<Fact> all = new ArrayList<>(latest.all());
        facts.stream().filter(fact -> LASTING.contains(fact.key())).forEach(all::add);
        return new Facts(all.stream().distinct().toList());
    }

    /** @param failedModules the modules whose tests have to run again */
    void add(Facts run, Set<Path> failedModules) {
        facts.addAll(run.all());
        failed = Set.copyOf(failedModules);
    }

    void writeTo(BuildExchange exchange) throws IOException {
        exchange.set("failed", failed);
        exchange.set("counted", rows("counting"));
        for (String key : List.of("finished", "sets-properties", "made")) {
            exchange.set(key, rows(key));
        }
    }

    private List<String> rows(String key) {
        return new Facts(facts)
                .withKey(key)
                .map(fact -> fact.module() + "\t" + String.join("\t", fact.values()))
                .toList();
    }
}
