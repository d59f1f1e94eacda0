package dev.postage.report.measure.runner;

import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.ChildJvm;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.HeapCap;
import dev.postage.report.launch.JvmCommands;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.Operations;
import dev.postage.report.runs.PlatformChange;
import dev.postage.report.runs.Redaction;
import dev.postage.report.runs.Run;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes a run's fingerprint with the conditions that only the launching side knows. */
final class RunConditions {
    /** The agent's entry for the JVM's flags. */
    private static final String FLAGS = "jvm.flags";

    /** The directory part of an absolute path, which differs between machines and runs. */
    private static final Pattern FOLDERS =
            Pattern.compile("(?<=[=:,;])(?:/(?:[^=:,; ]*/)?|[A-Za-z]:\\\\(?:[^=:,; ]*\\\\)?)");

    /** The list of all intrinsics has about 6,000 characters, so it is recorded by its length and hash. */
    private static final Pattern INTRINSICS = Pattern.compile("(-XX:DisableIntrinsic=)(\\S{80,})");

    private static final String OWN_BASE = Fingerprint.REAL_CLOCK + "because the program replaces classes of java.base";

    private static final int SHORT_DIGEST_DIGITS = 4;

    private RunConditions() {}

    /**
     * Adds the class path, the scope and unit of the counts, the inputs and the host to the run's fingerprint, and
     * removes from its flags whatever varies between runs.
     *
     * @param plan with the program's placeholders
     * @param filled the program as it ran
     * @param base the patched classes, if any, whose folder has a different name each time
     * @param code the entries that list the own packages and the libraries
     * @throws IOException if standard input cannot be read, or if intrinsics may have replaced counted methods
     */
    public static Run addTo(
            Run run,
            ChildJvm jvm,
            ScenarioPlan plan,
            Program filled,
            Optional<PatchedJdk> base,
            String classPathDigest,
            Map<String, String> code)
            throws IOException {
        List<String> intrinsics = JvmCommands.intrinsics(jvm);
        TreeMap<String, String> entries =
                new TreeMap<>(ExecutionMode.entries(run.fingerprint().entries(), intrinsics));
        if (ExecutionMode.unitBroken(run.fingerprint().entries(), intrinsics)) {
            throw new IOException(
                    "the JVM ran with compiler or intrinsic settings that are not on its command line. Pass JIT flags"
                            + " on the command line, not in a file");
        }
        entries.put(Fingerprint.PROGRAM + "classPath", classPathDigest);
        entries.put(PlatformChange.PROGRAM_DIGEST, classPathDigest.substring(0, SHORT_DIGEST_DIGITS));
        entries.putAll(code);
        entries.putAll(InputConditions.of(plan.program()));
        if (plan.isService() && !plan.sizes().isEmpty()) {
            // its total and its background have no curves from which a baseline could tell the sizes
            entries.put(
                    "sizes", plan.sizes().values().stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        // counting fewer threads or classes lowers the numbers without being an improvement
        entries.put(
                Fingerprint.THREADS,
                plan.threads().isByDeliveries()
                        ? Fingerprint.DELIVERING
                        : patterns(plan.threads().globs().stream().map(Glob::pattern)));
        if (!plan.inside().isEmpty()) {
            entries.put(Fingerprint.INSIDE, patterns(plan.inside().stream()));
        }
        BenchmarkCase.of(plan)
                .ifPresent(benchmark -> entries.put(Operations.PER_DELIVERY, Long.toString(benchmark.operations())));
        if (plan.clock() == Clock.WORK) {
            entries.put(
                    Fingerprint.CLOCK,
                    base.orElseThrow().hasWorkClock(filled) ? plan.clock().word() : OWN_BASE);
        }
        entries.put("counted.without", patterns(plan.excluded().stream()));
        InheritedOptions inherited = new InheritedOptions(plan.inheritedOptions());
        entries.putAll(inherited.entries(run.fingerprint()));
        String flags = run.fingerprint().entries().get(FLAGS);
        if (flags != null) {
            InheritedOptions cap = new InheritedOptions(HeapCap.ofMeasured(plan, filled, jvm.environment()));
            String own = JvmCommands.withoutTuning(cap.removedFromFlags(inherited.removedFromFlags(flags)));
            String same = base.map(jdk -> jdk.withoutPaths(own)).orElse(own);
            entries.put(FLAGS, shortened(unfilled(same, plan.program().words(), filled.words())));
        }
        String agents = run.fingerprint().entries().get(Fingerprint.AGENT_ARGUMENTS);
        if (agents != null) {
            String same =
                    unfilled(inherited.removedFromAgents(agents), plan.program().words(), filled.words());
            entries.put(Fingerprint.AGENT_ARGUMENTS, FOLDERS.matcher(same).replaceAll(""));
        }
        entries.putAll(HostConditions.of(filled, jvm.environment()));
        return run.withFingerprint(entries);
    }

    private static String patterns(Stream<String> patterns) {
        return patterns.sorted().collect(Collectors.joining(" "));
    }

    private static String unfilled(String flags, List<String> template, List<String> filled) {
        String result = flags;
        for (int i = 0; i < template.size(); i++) {
            if (!template.get(i).equals(filled.get(i)) && filled.get(i).startsWith("-")) {
                result = result.replace(Redaction.option(filled.get(i)), Redaction.option(template.get(i)));
            }
        }
        return result;
    }

    private static String shortened(String flags) {
        Matcher list = INTRINSICS.matcher(flags);
        return list.replaceAll(found -> {
            String names = found.group(2);
            return found.group(1) + names.split(",", -1).length + "-names-" + Integer.toHexString(names.hashCode());
        });
    }
}
