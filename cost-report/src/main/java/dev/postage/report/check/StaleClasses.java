package dev.postage.report.check;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.code.classpath.SourceMatcher;
import dev.postage.report.console.Session;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.process.ToolProcess;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps the counts of older code from getting a verdict, when somebody has edited a source file and not compiled it.
 *
 * <p>Class files have no checksum of their source. Only a source that is newer than its class is a suspect, so this
 * misses outdated classes that were copied after the edit. Checkouts and editors also touch files without changing
 * them, so a suspect is compiled again and compared.
 */
final class StaleClasses {
    private final Session session;

    /** Scenarios tend to share a class path, whose sources are then searched once. */
    private final Map<List<Path>, Sources> byClassPath = new HashMap<>();

    StaleClasses(Session session) {
        this.session = session;
    }

    /** The same report, without a verdict on the scenarios whose messages have run a stale class. */
    Report marked(Report report, List<ScenarioPlan> plans) throws LaunchException, InterruptedException {
        List<ScenarioResult> results = new ArrayList<>();
        for (ScenarioResult result : report.results()) {
            results.add(result instanceof Judged judged ? marked(judged, plans) : result);
        }
        return new Report(results, report.ratchet());
    }

    private Judged marked(Judged judged, List<ScenarioPlan> plans) throws LaunchException, InterruptedException {
        Cost cost = judged.cost();
        for (ScenarioPlan plan : plans) {
            if (programOf(cost).equals(plan.name())) {
                ClassPath classPath = plan.program().classPath();
                int javaRelease = cost.runs().fingerprint().javaRelease();
                List<String> stale = byClassPath
                        .computeIfAbsent(classPath.locations(), _ -> new Sources(classPath, javaRelease))
                        .staleIn(cost);
                return stale.isEmpty() ? judged : judged.blockedBy(new Verdict.Obstacle.StaleClasses(stale));
            }
        }
        return judged;
    }

    /** The sources of one class path. */
    private final class Sources {
        private final SourceMatcher matcher;
        private final ClassFiles measured;
        private final Recompiler compiler;
        private final Set<String> examined = new HashSet<>();
        private final Map<String, Path> stale = new TreeMap<>();

        Sources(ClassPath classPath, int javaRelease) {
            matcher = new SourceMatcher(classPath, javaRelease);
            measured = new ClassFiles(classPath, javaRelease);
            compiler = new Recompiler(session, classPath, measured);
        }

        /** The names of the changed source files that a cost depends on. */
        List<String> staleIn(Cost cost) throws LaunchException, InterruptedException {
            Set<String> classes = usedClasses(cost);
            Map<String, Path> suspects = new TreeMap<>();
            for (String name : classes) {
                if (examined.add(name)) {
                    matcher.newerSource(name).ifPresent(file -> suspects.put(name, file));
                }
            }
            Map<String, Boolean> sameCode = compiler.compare(suspects);
            for (String name : suspects.keySet()) {
                Path file = suspects.get(name);
                boolean onlyTouched = sameCode.containsKey(name) ? sameCode.get(name) : seemsOnlyTouched(name, file);
                if (!onlyTouched) {
                    stale.put(name, file);
                }
            }
            return stale.keySet().stream()
                    .filter(classes::contains)
                    .map(name -> stale.get(name).getFileName().toString())
                    .distinct()
                    .toList();
        }

        /**
         * The top-level classes of the program's own code that messages have run, and those that these name. A constant
         * is copied to where it is used, so its class need not run.
         */
        private Set<String> usedClasses(Cost cost) {
            OwnCode own = OwnCode.of(cost.runs().fingerprint());
            Set<String> run = new HashSet<>();
            cost.methods().keySet().stream().filter(own::declares).forEach(method -> run.add(method.className()));
            Set<String> named = new HashSet<>(run);
            for (String name : run) {
                measured.read(name).ifPresent(file -> named.addAll(file.classesNamed()));
            }
            return named.stream()
                    .filter(own::contains)
                    .map(CompiledClass::topLevel)
                    .collect(Collectors.toSet());
        }

        /** A source that javac alone cannot compile, as with Kotlin or Lombok, may only have been checked out. */
        private boolean seemsOnlyTouched(String className, Path file) throws InterruptedException {
            return matcher.fitsLines(className, file) && isCommitted(file);
        }
    }

    private static boolean isCommitted(Path file) throws InterruptedException {
        String name = file.getFileName().toString();
        ProcessBuilder status = new ProcessBuilder(
                        "git",
                        "-c",
                        "core.fsmonitor=",
                        "--no-optional-locks",
                        "--literal-pathspecs",
                        "status",
                        "--porcelain",
                        "--ignored",
                        "--",
                        name)
                .directory(file.getParent().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (ToolProcess git = new ToolProcess(status.start())) {
            return git.await().length == 0 && git.exitCode() == 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** The name of the scenario or service that a cost belongs to. */
    private static String programOf(Cost cost) {
        return cost.serviceRow().map(ServiceRow::service).orElse(cost.scenario().name());
    }
}
