package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.cost.BlockedTime;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Unit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The outcome of judging one scenario's cost. */
public sealed interface Verdict {

    /** Why the cost, or a part of it, cannot be compared. */
    default List<Obstacle> obstacles() {
        return List.of();
    }

    /** All checked limits are met. Metrics may have moved in both directions, see {@link Judged#movement()}. */
    record Pass() implements Verdict {}

    /**
     * All limits are met, and the steady cost is lower than the baseline's in some metrics and higher in none.
     *
     * @param metrics the metrics that are lower, at least one
     */
    record Improved(List<MetricId> metrics) implements Verdict {
        public Improved {
            metrics = List.copyOf(metrics);
        }
    }

    /**
     * A limit is broken.
     *
     * @param broken the broken limits, at least one
     * @param grown at most five methods whose steady cost grew most in the metrics of the broken limits; empty without
     *     a baseline or if only cold costs are over their limit
     * @param types at most five allocated types that grew most, if a broken limit is on objects or bytes; empty if
     *     {@code grown} is, or if the baseline has no types
     * @param items for each metric with a broken limit, at most five items that grew most; empty without a baseline
     * @param obstacles why the rest of the cost cannot be compared
     */
    record Breach(
            List<LimitCheck> broken,
            List<MethodGrowth> grown,
            List<TypeGrowth> types,
            List<ItemGrowth> items,
            List<Obstacle> obstacles)
            implements Verdict {
        public Breach {
            broken = List.copyOf(broken);
            grown = List.copyOf(grown);
            types = List.copyOf(types);
            items = List.copyOf(items);
        }
    }

    /**
     * The requested baseline does not exist or has no entry for the scenario.
     *
     * @param absent what is missing
     */
    record NoBaseline(Baseline.Absent absent) implements Verdict {}

    /**
     * The counts cannot be compared with the baseline or the limits.
     *
     * @param obstacles why, at least one reason
     */
    record NotComparable(List<Obstacle> obstacles) implements Verdict {
        public NotComparable {
            obstacles = List.copyOf(obstacles);
        }
    }

    /**
     * A scenario expected to be exact is not. At least one of the two components is present.
     *
     * @param measurements how the numbers of several JVMs differ
     * @param growth how the cost of later messages differs from that of earlier ones
     */
    record NotExact(Optional<Exactness.Differing> measurements, Optional<Linearity> growth) implements Verdict {}

    /**
     * A limit lies inside the measured range, so it is neither met nor broken.
     *
     * @param limits the undecided limits, at least one
     */
    record Undecided(List<LimitCheck> limits) implements Verdict {
        public Undecided {
            limits = List.copyOf(limits);
        }
    }

    /** A reason not to compare. */
    sealed interface Obstacle {

        /** Whether part of the cost can still be compared, so that a limit broken by that part counts as broken. */
        default boolean ofAPart() {
            return switch (this) {
                case OtherThreads _,
                        OutdatedBaseline _,
                        LaterWork _,
                        UnmeasuredMetric _,
                        LowerCoverage _,
                        SkippedMethods _ -> true;
                case OtherFingerprint _,
                        FailedClasses _,
                        OtherUnit _,
                        StoredState _,
                        OtherMessages _,
                        OtherInput _,
                        StaleClasses _ -> false;
            };
        }

        /**
         * The baseline was recorded under different conditions.
         *
         * @param differences entries that differ, at least one
         */
        record OtherFingerprint(List<Fingerprint.Difference> differences) implements Obstacle {
            public OtherFingerprint {
                differences = List.copyOf(differences);
            }
        }

        /**
         * The program was given other work than when the baseline was saved.
         *
         * @param inputs what differs, such as {@code argument 2}; at least one
         */
        record OtherInput(List<String> inputs) implements Obstacle {
            public OtherInput {
                inputs = List.copyOf(inputs);
            }
        }

        /**
         * Methods that the baseline counted inside did not run, so their work may be done where nothing counts it.
         *
         * @param methods as the user named them; at least one
         */
        record SkippedMethods(List<String> methods) implements Obstacle {
            public SkippedMethods {
                methods = List.copyOf(methods);
            }
        }

        /**
         * The counts are those of older code, because sources were edited and not compiled.
         *
         * @param files the names of those sources, without folders; at least one
         */
        record StaleClasses(List<String> files) implements Obstacle {
            public StaleClasses {
                files = List.copyOf(files);
            }
        }

        /**
         * Another release of Postage saved the baseline, and did not measure some values as this one does.
         *
         * @param measures the measures whose growth cannot be checked, at least one
         */
        record OutdatedBaseline(List<Measure> measures) implements Obstacle {
            public OutdatedBaseline {
                measures = List.copyOf(measures);
            }
        }

        /**
         * Some classes could not be instrumented, so the counts are a lower bound.
         *
         * @param classes the classes and the reasons, at least one
         */
        record FailedClasses(List<Coverage.Uncounted> classes) implements Obstacle {
            public FailedClasses {
                classes = List.copyOf(classes);
            }
        }

        /**
         * More classes of one kind ran uncounted than when the baseline was recorded.
         *
         * @param kind of class
         * @param before the number of uncounted classes in the baseline
         * @param now the number of uncounted classes now
         */
        record LowerCoverage(Kind kind, long before, long now) implements Obstacle {

            /** Why a class is not counted although nothing failed. */
            public enum Kind {
                /**
                 * The code is a hidden class that was loaded before the agent started. Only older results have this.
                 */
                HIDDEN,
                /** The code is excluded deliberately. */
                EXCLUDED
            }
        }

        /**
         * Absolute limits assume that every instruction is counted, but this run left some out.
         *
         * @param unit what was counted
         */
        record OtherUnit(Unit unit) implements Obstacle {}

        /**
         * Threads that handle no deliveries also do work for each message, the user has not chosen which threads to count,
         * and the baseline has no figure for them. Only stored results have this.
         *
         * @param pools their work over all messages, by thread name with {@code #} for numbers
         * @param messages the number of messages, at least 1
         * @param delivering names of the threads whose work is counted
         */
        record OtherThreads(SortedMap<String, Counts> pools, long messages, List<String> delivering)
                implements Obstacle {
            public OtherThreads {
                pools = Collections.unmodifiableSortedMap(new TreeMap<>(pools));
                delivering = List.copyOf(delivering);
            }
        }

        /**
         * The counted threads keep working after the last message has been handled, and the counts do not include that
         * work.
         *
         * @param more that work, over all messages
         * @param messages the number of messages, at least 1
         */
        record LaterWork(Counts more, long messages) implements Obstacle {}

        /**
         * The runs found what earlier runs had stored, so they did different work for the same messages.
         *
         * @param metric the label of a metric that shows it
         */
        record StoredState(String metric) implements Obstacle {}

        /**
         * The baseline's steady cost covers a different number of messages.
         *
         * @param before the number of messages in the baseline
         * @param now the number of messages now
         */
        record OtherMessages(long before, long now) implements Obstacle {}

        /**
         * A limit needs a metric that was not measured.
         *
         * @param metric the metric's label
         * @param inBaseline true if the baseline lacks it, false if this measurement does
         * @param reason why this measurement lacks it, as sentences; empty if that is unknown or the baseline lacks it
         * @param lacksSizes whether the metric was counted, but not at the sizes that a limit on complexity needs
         */
        record UnmeasuredMetric(String metric, boolean inBaseline, Optional<String> reason, boolean lacksSizes)
                implements Obstacle {

            public UnmeasuredMetric(String metric, boolean inBaseline, Optional<String> reason) {
                this(metric, inBaseline, reason, false);
            }

            /** A metric that this measurement lacks, given the reasons by label. */
            public static UnmeasuredMetric of(MetricId metric, Map<String, String> reasons) {
                return new UnmeasuredMetric(
                        metric.label(),
                        false,
                        metric.type().isMeasured()
                                ? Optional.of(BlockedTime.NOT_A_COUNT)
                                : Optional.ofNullable(reasons.get(metric.label())));
            }
        }
    }
}
