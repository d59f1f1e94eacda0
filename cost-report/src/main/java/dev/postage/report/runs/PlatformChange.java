package dev.postage.report.runs;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A move to another operating system, processor, JDK vendor or update of the same Java release. It prevents no
 * comparison, but the JDK's classes may cost more or less.
 *
 * @param before the conditions of a baseline
 * @param now the conditions of a new measurement
 */
public record PlatformChange(Fingerprint before, Fingerprint now) {
    /** Name of the entry for the operating system, which older files lack. */
    public static final String SYSTEM = "os.name";

    /** Name of the entry for a digest of the class path. A resource may hold a password, so it is too short to confirm a guess. */
    public static final String PROGRAM_DIGEST = Fingerprint.PROGRAM + "digest";

    /** Name of the entry for a digest of the program's harmless arguments, such as sizes. Older files lack it. */
    public static final String ARGUMENTS_DIGEST = Fingerprint.PROGRAM + "arguments";

    /** The names of the entries that identify a platform. */
    public static final List<String> ENTRIES =
            List.of(SYSTEM, "os.arch", "java.vendor", "java.vm.name", Fingerprint.JAVA_VERSION);

    /** The intrinsics that must be disabled for all bytecode to be counted differ between builds. */
    private static final String DISABLED_INTRINSICS = "jvm.intrinsics.off";

    private static final Pattern DISABLE_INTRINSIC_FLAG = Pattern.compile("-XX:DisableIntrinsic=\\S+ ?");
    private static final Pattern AFTER_FEATURE_VERSION = Pattern.compile("[^0-9].*");

    /** Empty if both come from the same platform, as far as they say. */
    public static Optional<PlatformChange> between(Fingerprint before, Fingerprint now) {
        return Optional.of(new PlatformChange(before, now))
                .filter(_ -> before.obstaclesTo(now).stream().anyMatch(each -> ENTRIES.contains(each.name())));
    }

    /** The differences that prevent a comparison: none if another platform explains them all. */
    public static List<Fingerprint.Difference> obstaclesAmong(List<Fingerprint.Difference> differences) {
        List<Fingerprint.Difference> known = differences.stream()
                .filter(each -> !each.name().equals(SYSTEM)
                        || (each.before().isPresent() && each.now().isPresent()))
                .toList();
        boolean moved = known.stream().anyMatch(each -> ENTRIES.contains(each.name()));
        return moved && known.stream().allMatch(PlatformChange::explains) ? List.of() : known;
    }

    private static boolean explains(Fingerprint.Difference difference) {
        return switch (difference.name()) {
            case Fingerprint.JAVA_VERSION -> isSameWithout(AFTER_FEATURE_VERSION, difference);
            case Fingerprint.FLAGS -> isSameWithout(DISABLE_INTRINSIC_FLAG, difference);
            case DISABLED_INTRINSICS -> true;
            default -> ENTRIES.contains(difference.name());
        };
    }

    private static boolean isSameWithout(Pattern part, Fingerprint.Difference difference) {
        return Redaction.match(
                difference.name(),
                part.matcher(difference.before().orElse("")).replaceFirst(""),
                part.matcher(difference.now().orElse("")).replaceFirst(""));
    }

    /** Whether both had the same classes, resources, libraries and arguments. */
    public boolean hasSameProgram() {
        return before.entries().containsKey(PROGRAM_DIGEST)
                && hasSame(PROGRAM_DIGEST)
                && (!before.entries().containsKey(ARGUMENTS_DIGEST) || hasSame(ARGUMENTS_DIGEST));
    }

    /** Whether the messages ran the same classes of the JDK on both, byte for byte. */
    public boolean hasSameJdkClasses() {
        return before.entries().containsKey(Fingerprint.JDK_CLASSES) && hasSame(Fingerprint.JDK_CLASSES);
    }

    /**
     * Whether the operating system is probably another. All versions of Windows count as one. A baseline that names none
     * is taken to come from Linux, unless its processor differs, as that of any Mac does.
     */
    public boolean mayBeOtherSystem() {
        return !family(before).equals(family(now)) || (!before.entries().containsKey(SYSTEM) && !hasSame("os.arch"));
    }

    private boolean hasSame(String name) {
        return Objects.equals(before.entries().get(name), now.entries().get(name));
    }

    private static String family(Fingerprint conditions) {
        return conditions.entries().getOrDefault(SYSTEM, "Linux").replaceFirst(" .*", "");
    }

    /** The baseline's platform, such as {@code Linux, amd64, Debian, 17.0.15+6}. */
    public String origin() {
        return Stream.of(SYSTEM, "os.arch", "java.vendor", Fingerprint.JAVA_VERSION)
                .map(name -> before.entries().get(name))
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
    }
}
