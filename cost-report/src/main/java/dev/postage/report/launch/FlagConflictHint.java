package dev.postage.report.launch;

import dev.postage.agent.counts.OptionRedactor;
import dev.postage.report.code.classpath.ClassPath;
import dev.postage.report.launch.process.Command;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names the program's flags that kept a measured JVM from starting. The JVM's own message may blame a flag of Postage,
 * which the user has never seen.
 */
final class FlagConflictHint {
    /** What HotSpot and its launcher print when the JVM does not start. */
    private static final Pattern NOT_STARTED =
            Pattern.compile("Error occurred during (initialization of VM|CDS dumping)"
                    + ".*|Error: Could not create the Java Virtual Machine.*");

    /** Failures that no combination of flags explains. */
    private static final Pattern OTHER_REASON = Pattern.compile("(?i)^(Unrecognized|Improperly specified|Invalid"
            + "|Error opening|Could not find agent)|agent library|(could not|unable to|failed to) (reserve|allocate)");

    /** The flags that require an archive of classes, or create one. */
    private static final Pattern ARCHIVE = Pattern.compile("-Xshare:(on|dump)|-XX:(AOTMode=(on|record|create)"
            + "|(AOTCacheOutput|AOTConfiguration|ArchiveClassesAtExit)=.*"
            + "|\\+(RequireSharedSpaces|RecordDynamicDumpInfo|AutoCreateSharedArchive))");

    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+(Use\\w+GC|AggressiveHeap)");

    /** Its group is the name by which the JVM's messages refer to a flag. */
    private static final Pattern FLAG_NAME = Pattern.compile("^-X(?:X:[+-]?)?(\\w*).*");

    private FlagConflictHint() {}

    /**
     * A clause that says which flags to remove; empty if the JVM started, or the program's flags are not the reason.
     *
     * @param lastLines the end of what it printed
     */
    static Optional<String> of(Command command, List<String> lastLines) {
        List<String> flags = programsFlags(command);
        if (flags.isEmpty()
                || lastLines.stream().noneMatch(NOT_STARTED.asMatchPredicate())
                || lastLines.stream().anyMatch(OTHER_REASON.asPredicate())) {
            return Optional.empty();
        }
        String output = String.join("\n", lastLines);
        List<String> collectors = matching(flags, COLLECTOR);
        if (collectors.size() == 1 && output.contains("Multiple garbage collectors")) {
            return Optional.of(". " + listed(collectors) + " selects a garbage collector, and so does Postage's"
                    + " -XX:+UseSerialGC. Remove it from the program's options");
        }
        List<String> archives = matching(flags, ARCHIVE);
        if (!archives.isEmpty()) {
            return Optional.of(". Postage adds an agent and patches java.base, so the JVM can neither use nor create an"
                    + " AOT cache or a CDS archive. Remove " + listed(archives) + " from the program's options");
        }
        List<String> named =
                flags.stream().filter(flag -> isNamedIn(output, flag)).toList();
        List<String> suspects = named.isEmpty() ? flags : named;
        return Optional.of(". The JVM did not start with Postage's flags and the program's " + listed(suspects)
                + ". If the program starts without Postage, remove "
                + (suspects.size() == 1 ? "that option" : "the one that the JVM's message is about"));
    }

    /** Those after Postage's agent, which is its last option, and those from argument files and variables. */
    private static List<String> programsFlags(Command command) {
        List<String> own = command.words().stream()
                .dropWhile(word -> !word.startsWith("-javaagent:"))
                .toList();
        return ClassPath.of(own, command.environment(), command.directory()).java().options().stream()
                .filter(option -> option.startsWith("-X"))
                .toList();
    }

    private static List<String> matching(List<String> flags, Pattern kind) {
        return flags.stream().filter(kind.asMatchPredicate()).toList();
    }

    private static boolean isNamedIn(String output, String flag) {
        String name = FLAG_NAME.matcher(flag).replaceFirst("$1");
        return Pattern.compile("(\\b|-X)" + Pattern.quote(name) + "\\b")
                .matcher(output)
                .find();
    }

    /** The message is published, and a flag's value may be a secret. */
    private static String listed(List<String> flags) {
        return String.join(", ", flags.stream().map(OptionRedactor::redact).toList());
    }
}
