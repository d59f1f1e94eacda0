package dev.postage.report.verdict.diff;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import dev.postage.report.runs.PlatformChange;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How the steady cost of a scenario has changed in the JDK's classes, in its own code and in its libraries. */
public record ChangeByOwner(Part jdk, Part own, Part libraries) {
    private static final Owners OWNERS = Owners.standard();

    /**
     * The totals of some methods over all messages, without their callees.
     *
     * @param more the increase in those whose cost rose
     * @param less the decrease in those whose cost fell, at least 0
     */
    public record Part(Counts before, Counts more, Counts less) {
        private static final Part NONE = new Part(Counts.ZERO, Counts.ZERO, Counts.ZERO);

        private static Part of(Counts before, Counts now) {
            return new Part(
                    before, now.minus(before).positivePart(), before.minus(now).positivePart());
        }

        private Part plus(Part other) {
            return new Part(before.plus(other.before), more.plus(other.more), less.plus(other.less));
        }

        public Counts change() {
            return more.minus(less);
        }

        /** Whether its instructions have risen or fallen by more than this. */
        public boolean movedBeyond(long instructions) {
            return Math.abs(change().instructions()) > instructions;
        }
    }

    public static ChangeByOwner of(Recorded before, Cost cost, PlatformChange platform) {
        Map<MethodKey, Counts> later = before.methodsLikeThese(cost.methods());
        Predicate<String> own = OwnCode.of(platform.now())::contains;
        Predicate<String> jdk = name ->
                OWNERS.ownerOf(name).equals(Owners.JDK) || (platform.mayBeOtherSystem() && isNettyTransport(name));
        return new ChangeByOwner(
                part(before.methods(), later, jdk.and(own.negate())),
                part(before.methods(), later, own),
                part(before.methods(), later, own.or(jdk).negate()));
    }

    /**
     * Whether a name belongs to Netty's transport. Netty's native transport can replace the JDK's channels. A large
     * baseline has one sum for all of Netty.
     */
    private static boolean isNettyTransport(String name) {
        return name.startsWith("io.netty.channel") || name.equals("io.netty.*");
    }

    private static Part part(Map<MethodKey, Counts> earlier, Map<MethodKey, Counts> later, Predicate<String> classes) {
        return Stream.concat(earlier.keySet().stream(), later.keySet().stream())
                .distinct()
                .filter(method -> classes.test(method.className()))
                .map(method ->
                        Part.of(earlier.getOrDefault(method, Counts.ZERO), later.getOrDefault(method, Counts.ZERO)))
                .reduce(Part.NONE, Part::plus);
    }
}
