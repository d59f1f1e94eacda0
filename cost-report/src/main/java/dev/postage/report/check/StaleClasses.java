package dev.postage.report.check;

import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.code.classpath.SourceMatcher;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.ServiceRow;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Notices that somebody has edited a source file and forgotten to compile it.
 *
 * <p>Class files have no checksum of their source, so this goes by dates, and misses outdated classes that were copied
 * after the edit.
 */
final class StaleClasses {
    private static final int MAX_NAMED = 3;

    private StaleClasses() {}

    /** Empty unless messages have run a class of the program that is older than its source. */
    static Optional<String> warning(List<ScenarioPlan> plans, List<Cost> costs) {
        // scenarios tend to share a class path, whose sources are then searched once
        Map<List<Path>, SourceMatcher> matchers = new HashMap<>();
        Set<String> seen = new TreeSet<>();
        Set<String> files = new TreeSet<>();
        for (ScenarioPlan plan : plans) {
            ClassPath classPath = plan.program().classPath();
            for (Cost cost : costs) {
                if (programOf(cost).equals(plan.name())) {
                    int javaRelease = cost.runs().fingerprint().javaRelease();
                    SourceMatcher matcher = matchers.computeIfAbsent(
                            classPath.locations(), _ -> new SourceMatcher(classPath, javaRelease));
                    ownClasses(cost).stream()
                            .filter(seen::add)
                            .forEach(name -> matcher.newerSource(name).ifPresent(files::add));
                }
            }
        }
        if (files.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(PlainText.abridged(List.copyOf(files), ", ", MAX_NAMED, "file")
                + (files.size() == 1 ? " is newer than its class" : " are newer than their classes")
                + ", so these numbers may be of older code. Build, and measure again");
    }

    /** The name of the scenario or service that a cost belongs to. */
    static String programOf(Cost cost) {
        return cost.serviceRow().map(ServiceRow::service).orElse(cost.scenario().name());
    }

    /** The top-level classes of the program's own code that messages have run. */
    static Set<String> ownClasses(Cost cost) {
        OwnCode own = OwnCode.of(cost.runs().fingerprint());
        return cost.methods().keySet().stream()
                .filter(own::declares)
                .map(MethodKey::className)
                .map(name -> name.split("\\$", 2)[0])
                .collect(Collectors.toSet());
    }
}
