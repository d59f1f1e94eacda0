package dev.postage.report.bench;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Describes the machine and the commit that throughput is measured on. */
final class MachineInfo {
    private static final Path PROCESSORS = Path.of("/proc/cpuinfo");
    private static final String MODEL = "model name";

    private MachineInfo() {}

    static Conditions.Machine facts() {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new Conditions.Machine(
                Runtime.getRuntime().availableProcessors(),
                model(),
                system.getTotalMemorySize(),
                system.getName() + " " + release(system.getVersion()) + " " + system.getArch());
    }

    /** Removes the vendor's suffix. */
    private static String release(String version) {
        return version.replaceFirst("[^0-9.].*", "");
    }

    private static String model() {
        if (!Files.isReadable(PROCESSORS)) {
            return "";
        }
        try (var lines = Files.lines(PROCESSORS, StandardCharsets.UTF_8)) {
            return lines.filter(line -> line.startsWith(MODEL))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    /** The checked-out commit, followed by {@code +} if there are uncommitted changes; empty without a repository or Git. */
    static String commit(Path folder) throws InterruptedException {
        String commit = git(folder, "rev-parse", "--short=12", "HEAD");
        return commit.isEmpty()
                        || git(folder, "status", "--porcelain", "--untracked-files=no")
                                .isEmpty()
                ? commit
                : commit + "+";
    }

    private static String git(Path folder, String... words) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "--no-optional-locks"));
        command.addAll(List.of(words));
        try {
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? output.strip() : "";
        } catch (IOException _) {
            return "";
        }
    }
}
