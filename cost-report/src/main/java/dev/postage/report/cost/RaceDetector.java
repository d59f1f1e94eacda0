package dev.postage.report.cost;

import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Recognises threads that contend for one value. The loser retries, so its whole loop varies between JVMs, although
 * only the compare-and-set has a name that reveals the cause.
 */
public final class RaceDetector {
    /** Methods that change a value unless another thread was quicker. */
    static final String ATTEMPTS =
            "(java\\.util\\.concurrent\\.atomic\\.|java\\.lang\\.invoke\\.VarHandle|(jdk\\.internal|sun)\\.misc\\.Unsafe)"
                    + "[\\w$]*#(weakC|c)ompareAnd\\w+";

    /** Methods that each access through a {@code VarHandle} passes, not only the first. */
    static final String ON_THE_WAY =
            "java\\.lang\\.invoke\\.VarHandle(Guards|\\w+s\\$\\w+)#(guard_|get|set|runtimeTypeCheck)\\w*"
                    + "|java\\.lang\\.invoke\\.VarHandle#(check\\w+|isDirect|asDirect|target)"
                    + "|java\\.lang\\.invoke\\.VarForm#getMemberName\\w*"
                    + "|java\\.lang\\.Class#cast";

    /** Runs once for each access through a {@code VarHandle}, and again for each thread that comes there at the same time. */
    private static final Pattern LINKER =
            Pattern.compile("java\\.lang\\.invoke\\.MethodHandleNatives#varHandleOperationLinkerMethod");

    private static final Pattern ATTEMPT = Pattern.compile(ATTEMPTS + "|" + LINKER.pattern());
    private static final Pattern PASSED = Pattern.compile(ON_THE_WAY);

    /** Nearly every program with threads has suspects of these, so that they speak against no race. */
    private static final Set<Cause> COME_WITH_THREADS = Set.of(Cause.THREAD_START, Cause.IDENTITY_HASH);

    /** Attempts do not explain a method that differs by more than so many times their instructions. */
    private static final int LONGEST_LOOP = 100;

    /** What the names of the methods suggest that link an access; it looks types up in a table of weak references. */
    private static final Set<Cause> OF_LINKING = Set.of(Cause.LAZY_INITIALISATION, Cause.HASH_ORDER, Cause.COLLECTION);

    /** None of these executes more than so many times the linker's instructions. */
    private static final int LONGEST_LINKING = 10;

    private RaceDetector() {}

    /** Whether attempts to change a value are among these methods, and no method with another known cause differs more. */
    public static boolean among(List<MethodSpread> differing) {
        long attempts = attempts(differing);
        return attempts > 0
                && differing.stream().allMatch(spread -> switch (spread.cause()) {
                    case CONTENTION -> true;
                    case UNKNOWN -> width(spread) / LONGEST_LOOP <= attempts;
                    default -> width(spread) <= attempts;
                });
    }

    /**
     * The same methods, with contention as the cause of those that a race explains.
     *
     * @param suspects where one of them could steer a loop as well, the loop's cause stays unknown
     */
    public static List<MethodSpread> named(List<MethodSpread> differing, List<Exactness.Suspect> suspects) {
        boolean steered = !suspects.stream().map(Exactness.Suspect::cause).allMatch(COME_WITH_THREADS::contains);
        return withLoops(steered ? differing : withLinking(differing), steered);
    }

    /** Where one JVM linked nothing, it is a first use that came sooner or later. */
    private static List<MethodSpread> withLinking(List<MethodSpread> differing) {
        long again = differing.stream()
                .filter(spread -> is(LINKER, spread.method()) && spread.lowest().instructions() > 0)
                .mapToLong(RaceDetector::width)
                .sum();
        return contended(
                differing,
                spread -> OF_LINKING.contains(spread.cause())
                        && !spread.method().name().equals("<clinit>")
                        && width(spread) / LONGEST_LINKING < again);
    }

    private static List<MethodSpread> withLoops(List<MethodSpread> differing, boolean steered) {
        if (attempts(differing) == 0) {
            return differing;
        }
        boolean alone = !steered && among(differing);
        return contended(
                differing, spread -> spread.cause() == Cause.UNKNOWN && (alone || is(PASSED, spread.method())));
    }

    private static List<MethodSpread> contended(List<MethodSpread> differing, Predicate<MethodSpread> ofRace) {
        return differing.stream()
                .map(spread -> ofRace.test(spread)
                        ? new MethodSpread(spread.method(), spread.lowest(), spread.highest(), Cause.CONTENTION)
                        : spread)
                .toList();
    }

    private static long attempts(List<MethodSpread> differing) {
        return differing.stream()
                .filter(spread -> spread.cause() == Cause.CONTENTION && is(ATTEMPT, spread.method()))
                .mapToLong(RaceDetector::width)
                .sum();
    }

    private static long width(MethodSpread spread) {
        return spread.highest().instructions() - spread.lowest().instructions();
    }

    private static boolean is(Pattern names, MethodKey method) {
        return names.matcher(method.qualifiedName()).matches();
    }
}
