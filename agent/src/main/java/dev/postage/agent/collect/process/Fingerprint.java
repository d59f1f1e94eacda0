package dev.postage.agent.collect.process;

import dev.postage.agent.boot.PostageInvocations;
import dev.postage.agent.boot.PostageLayout;
import dev.postage.agent.boot.PostageReads;
import dev.postage.agent.boot.PostageRepeats;
import dev.postage.agent.boot.PostageTasks;
import dev.postage.agent.boot.PostageUncounted;
import dev.postage.agent.counts.OptionRedactor;
import dev.postage.agent.counts.ReadPath;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.UncountedCode;
import dev.postage.agent.library.LibraryCheck;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the settings that this JVM's counts depend on: the JDK, its flags, the object layout and other agents. */
public final class Fingerprint {
    private static final String[] PROPERTIES = {
        "java.vendor", "java.vm.name", "java.runtime.version", "os.arch", "os.name"
    };

    /**
     * Raise it when a change moves cold costs or estimates but keeps the version, so that older baselines get their
     * allowance for that.
     */
    private static final String REVISION = "+4";

    private final Instrumentation vm;
    private final String pinned;
    private final String unit;
    private final LibraryCheck libraries;
    private final List<String> uncountedAgents;
    private final CompilerSettings execution;
    private final SortedMap<String, String> properties = new TreeMap<>();

    /**
     * To be made before the program runs, which may change properties.
     *
     * @param pinned what is fixed in this JVM
     * @param unit what instructions are counted
     * @param uncountedAgents the arguments that load agents on which the counts do not depend
     */
    public Fingerprint(
            Instrumentation vm, String pinned, String unit, LibraryCheck libraries, List<String> uncountedAgents) {
        this.vm = vm;
        this.pinned = pinned;
        this.unit = unit;
        this.libraries = libraries;
        this.uncountedAgents = uncountedAgents;
        this.execution = new CompilerSettings(System.getProperty("java.vm.info", ""));
        for (String property : PROPERTIES) {
            properties.put(property, System.getProperty(property, "unknown"));
        }
    }

    public SortedMap<String, String> read() {
        SortedMap<String, String> entries = new TreeMap<>(properties);
        entries.put("agent.version", version());
        entries.put("object.alignment", String.valueOf(PostageLayout.alignment));
        entries.put("array.header", String.valueOf(PostageLayout.arrayBase[8]));
        entries.put("reference.size", String.valueOf(1 << PostageLayout.arrayShift[1]));
        entries.put("pinned", pinned);
        entries.put("unit.counted", unit);
        if (PostageTasks.followedAny) {
            entries.put("program.followedTasks", "true");
        }
        if (PostageTasks.pending() > 0) {
            entries.put("program.pendingTasks", String.valueOf(PostageTasks.pending()));
        }
        if (PostageInvocations.uncountedInBackground != null) {
            entries.put(
                    UncountedCode.IN_BACKGROUND,
                    PostageInvocations.uncountedBackgroundRuns + " " + PostageInvocations.uncountedInBackground);
        }
        String passes = PostageUncounted.describe();
        if (!passes.isEmpty()) {
            entries.put(UncountedCode.PASSES, passes);
        }
        if (!libraries.warnings().isEmpty()) {
            entries.put("program.libraryWarnings", String.join(" ", libraries.warnings()));
        }
        if (PostageRepeats.first != null) {
            entries.put(RepeatedCall.ENTRY, PostageRepeats.first.findings());
        }
        String reads = PostageReads.recorder == null ? "" : PostageReads.recorder.findings();
        if (!reads.isEmpty()) {
            entries.put(ReadPath.ENTRY, reads);
        }
        execution.describe(entries);
        arguments(entries);
        return entries;
    }

    /** The agent's version. Only the package of the agent's class loader was defined with the jar's manifest. */
    private static String version() {
        Package loader = Fingerprint.class.getClassLoader().getClass().getPackage();
        String version = loader.getImplementationVersion();
        return version == null ? "unknown" : version.concat(REVISION);
    }

    private void arguments(SortedMap<String, String> entries) {
        List<String> arguments =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        arguments.removeAll(uncountedAgents);
        List<String> flags = new ArrayList<>();
        for (String argument : arguments) {
            if (!OptionRedactor.isAgent(argument)) {
                flags.add(OptionRedactor.redact(argument));
            }
        }
        entries.put("jvm.flags", String.join(" ", flags));
        OtherAgents.describe(arguments, vm, entries);
    }
}
