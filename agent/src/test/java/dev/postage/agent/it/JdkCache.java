package dev.postage.agent.it;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A cache of instrumented JDK classes, which saves a JVM with {@code pin=on} two seconds. Creating one takes five.
 *
 * @param jdk whose classes it holds
 * @param verified whether it is for JVMs with {@code -Xverify:all}; others show the agent no stack map frames of the
 *     classes that were loaded before it
 * @param options the agent's options that affect how JDK classes are instrumented
 */
record JdkCache(TestJdk jdk, boolean verified, List<String> options) {
    static final String PINNED = "pin=on";
    private static final String CLASSES = "classes";
    private static final String STARTUP = "startup.jar";

    JdkCache {
        options = List.copyOf(options);
    }

    /** The cache that fits a JVM with these flags and agent options, which must include {@code pin=on}. */
    static JdkCache of(TestJdk jdk, List<String> flags, List<String> agentOptions) {
        List<String> options = new ArrayList<>(List.of(unit(flags, agentOptions)));
        agentOptions.stream()
                .map(option -> option.equals("tree=deliveries") ? "tree=on" : option)
                .filter(List.of(PINNED, "tree=on", "clock=work")::contains)
                .sorted()
                .forEach(options::add);
        return new JdkCache(jdk, flags.contains(ChildRun.VERIFY_ALL), options);
    }

    /** The cache for a JVM in one of the {@linkplain Mode modes} that has {@code pin=on} and counts in the default way. */
    static JdkCache pinned(TestJdk jdk, boolean verified) {
        return new JdkCache(jdk, verified, List.of("unit=instructions", PINNED));
    }

    private static String unit(List<String> flags, List<String> agentOptions) {
        boolean exact =
                flags.stream().anyMatch(flag -> flag.equals("-Xint") || flag.startsWith("-XX:DisableIntrinsic="));
        return agentOptions.stream()
                .filter(option -> option.startsWith("unit="))
                .findFirst()
                .orElse(exact ? "unit=instructions" : "unit=outside-intrinsics");
    }

    /** The agent option that names the cache, which is created if necessary. */
    String option() throws IOException {
        return "jdk=" + files().resolve(CLASSES);
    }

    /** Makes the {@link PinnedBase} among these flags start with instrumented classes, as in the JVMs that Postage starts. */
    List<String> withStartupClasses(List<String> flags) throws IOException {

        String plain = PinnedBase.flag(jdk);
        String both = plain.replace("=java.base=", "=java.base=" + files().resolve(STARTUP) + File.pathSeparator);
        return flags.stream().map(flag -> flag.equals(plain) ? both : flag).toList();
    }

    private Path files() throws IOException {
        List<String> flags = new ArrayList<>(List.of("-Xshare:off"));
        if (verified) {
            flags.add(ChildRun.VERIFY_ALL);
        }
        flags.add(PinnedBase.flag(jdk));
        String name = String.join("_", options).replace('=', '-') + (verified ? "_verified" : "");
        return SharedFiles.get(
                jdk, name, folder -> create(flags, Files.createDirectory(folder).resolve(CLASSES)));
    }

    private void create(List<String> flags, Path file) {
        List<String> command = new ArrayList<>(flags);
        command.add("-javaagent:%s=out=%s,%s,woven=%s,startup=%s"
                .formatted(
                        ChildRun.AGENT,
                        file.resolveSibling("run.counts"),
                        String.join(",", options),
                        file,
                        file.resolveSibling(STARTUP)));
        command.addAll(List.of("-cp", ChildRun.AGENT.toString(), "dev.postage.agent.JdkClassPreloader"));
        ChildJvm.runTool(jdk, command, file.getParent());
    }
}
