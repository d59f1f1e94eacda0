package dev.postage.report.verdict;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.MethodKey;
import java.util.Optional;

/**
 * Large growth that the limits of no row have caught.
 *
 * @param before per message for {@link Part#MESSAGE} and {@link Part#OWN_CODE}, and otherwise a total
 * @param fails whether it fails the check; otherwise it is a notice
 * @param site where it most likely comes from
 */
public record LargeGrowth(Part part, MetricId metric, Amount before, Amount now, boolean fails, Optional<Site> site) {
    /** The part of the work that grew. */
    public enum Part {
        /** The steady cost of a row. */
        MESSAGE,
        /** The cold start, or a suite's one-time work and set-up. */
        STARTUP,
        /** The largest run, if neither its startup nor its messages explain the growth. */
        WHOLE_RUN,
        /** What a suite's background threads do for no test or request. */
        REMAINDER,
        /** One method of a service that runs outside its rows, without what it calls. Any growth there may hide more. */
        OWN_CODE
    }

    /**
     * A place in the code.
     *
     * @param className binary name, or the file name of a library or resource
     * @param method empty for a library or resource
     * @param file the name of the source file, without folders
     * @param line from 1
     */
    public record Site(String className, Optional<String> method, Optional<String> file, Optional<Integer> line) {
        /** A method whose source is unknown. */
        public static Site of(MethodKey method) {
            return new Site(method.className(), Optional.of(method.name()), Optional.empty(), Optional.empty());
        }

        /** The changed line of a method, or a changed library. */
        public static Site of(CodeChange change) {
            boolean wholeFile = change.kind().isFile();
            return new Site(
                    wholeFile ? change.key().descriptor() : change.key().className(),
                    Optional.of(change.key().name()).filter(_ -> !wholeFile),
                    Optional.of(change.sourceFile()).filter(file -> !file.isEmpty()),
                    Optional.of(change.line()).filter(line -> line > 0));
        }
    }

    /** Whether a count has grown by more than a profile allows; false if the profile does not limit the metric. */
    public static boolean exceeds(LimitProfile profile, MetricId metric, Amount before, Amount now) {
        return Limit.defaultsFor(profile, metric).stream().anyMatch(limit -> !limit.permits(before, now));
    }

    /** The same growth, which no longer fails. */
    public LargeGrowth asNotice() {
        return new LargeGrowth(part, metric, before, now, false, site);
    }
}
