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
     * @throws IOException if standard input cannot be read, or if intrinsics may have replaced counted methods
     */
    static Run addTo(Run run, SharedRunState shared, ScenarioPlan plan, Program filled, Optional<PatchedJdk> base)
            throws IOException {
        ChildJvm jvm = shared.jvm();
        String classPathDigest = shared.classPathDigest(filled);

        List<String> intrinsics = jvm.mode().intrinsics(jvm.java());
        TreeMap<String, String> entries =
                new TreeMap<>(ExecutionMode.entries(run.fingerprint().entries(), intrinsics));
        if (ExecutionMode.unitBroken(run.fingerprint().entries(), intrinsics)) {
            throw new IOException(
                    "the JVM ran with compiler or intrinsic settings that are not on its command line. Pass JIT flags"
                            + " on the command line, not in a file");
        }
        entries.put(Fingerprint.PROGRAM + "classPath", classPathDigest);
        entries.put(PlatformChange.PROGRAM_DIGEST, classPathDigest.substring(0, SHORT_DIGEST_DIGITS));
        entries.putAll(shared.codeFingerprint(plan).entries());
        entries.putAll(InputConditions.of(plan.program()));
        entries.putAll(scope(plan));
        if (plan.rules().clock() == Clock.WORK) {
            entries.put(
                    Fingerprint.CLOCK,
                    base.orElseThrow().hasWorkClock(filled)
                            ? plan.rules().clock().word()
                            : OWN_BASE);
        }
        InheritedOptions inherited = new InheritedOptions(plan.inheritedOptions());
        entries.putAll(inherited.entries(run.fingerprint()));
        if (!run.fingerprint().flags().isEmpty()) {
            String flags = String.join(" ", run.fingerprint().flags());
            InheritedOptions cap = new InheritedOptions(HeapCap.ofMeasured(plan, filled, jvm.environment()));
            String own = JvmCommands.withoutTuning(cap.removedFromFlags(inherited.removedFromFlags(flags)));
            String same = base.map(jdk -> jdk.withoutPaths(own)).orElse(own);
            entries.put(
                    Fingerprint.FLAGS, shortened(unfilled(same, plan.program().words(), filled.words())));
        }
        run.fingerprint().agentArguments().ifPresent(agents -> {
            String same =
                    unfilled(inherited.removedFromAgents(agents), plan.program().words(), filled.words());
            entries.put(Fingerprint.AGENT_ARGUMENTS, FOLDERS.matcher(same).replaceAll(""));
        });
        entries.putAll(HostConditions.of(filled, jvm.environment()));
        return run.withFingerprint(entries);
    }

    /** The entries that say what was counted. */
    private static Map<String, String> scope(ScenarioPlan plan) {
        Map<String, String> entries = new TreeMap<>();
        if (plan.isService() && !plan.sizes().isEmpty()) {
            // its total and its background have no curves from which a baseline could tell the sizes
            entries.put(
                    "sizes", plan.sizes().values().stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        // counting fewer threads or classes lowers the numbers without being an improvement
        entries.put(
                Fingerprint.THREADS,
                plan.rules().threads().isByDeliveries()
                        ? Fingerprint.DELIVERING
                        : patterns(plan.rules().threads().globs().stream().map(Glob::pattern)));
        if (!plan.rules().inside().isEmpty()) {
            entries.put(Fingerprint.INSIDE, patterns(plan.rules().inside().stream()));
        }
        BenchmarkCase.of(plan)
                .ifPresent(benchmark -> entries.put(Fingerprint.OPERATIONS, Long.toString(benchmark.operations())));
        entries.put("counted.without", patterns(plan.rules().excluded().stream()));
        return entries;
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
