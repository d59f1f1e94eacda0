package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cause;
import dev.postage.report.cost.Disturbance;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Loop;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MethodChange;
import dev.postage.report.cost.MethodSpread;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.RunCosts;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.result.AtLeast;
import dev.postage.report.result.Note;
import dev.postage.report.result.OmittedIfEmpty;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.UnwrappedMethod;
import dev.postage.report.runs.CompiledCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.LineCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.ThreadTotals;
import dev.postage.report.runs.Unit;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.Lack;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.MethodGap;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.Movement;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.ReplacedLimit;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.Verdict.Obstacle;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.accept.Acceptance;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import tools.jackson.databind.EnumNamingStrategies.KebabCaseStrategy;
import tools.jackson.databind.annotation.EnumNaming;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.StdConverter;

/**
 * Jackson annotations for records of other packages, which must not depend on Jackson. Each record here has the same
 * components as the record that it annotates.
 */
final class JsonMixIns {
    private static final Map<Class<?>, Class<?>> SHAPES = Map.ofEntries(
            Map.entry(Result.class, ResultShape.class),
            Map.entry(Amount.class, AmountShape.class),
            Map.entry(Counts.class, CountsShape.class),
            Map.entry(Allowance.class, AllowanceShape.class),
            Map.entry(MethodKey.class, MethodShape.class),
            Map.entry(LineCost.class, SourceLineShape.class),
            Map.entry(MethodGrowth.class, GrowthShape.class),
            Map.entry(MethodSpread.class, SpreadShape.class),
            Map.entry(MethodChange.class, ChangeShape.class),
            Map.entry(Exactness.Suspect.class, SuspectShape.class),
            Map.entry(Disturbance.class, DisturbanceShape.class),
            Map.entry(Linearity.class, LinearityShape.class),
            Map.entry(ThreadTotals.class, ThreadShape.class),
            Map.entry(Coverage.class, CoverageShape.class),
            Map.entry(Coverage.Uncounted.class, UncountedShape.class),
            Map.entry(Limit.class, LimitShape.class),
            Map.entry(Bound.AtMost.class, AtMostShape.class),
            Map.entry(LimitCheck.class, CheckShape.class),
            Map.entry(Acceptance.class, AcceptanceShape.class),
            Map.entry(Curve.class, CurveShape.class),
            Map.entry(Waste.class, WasteShape.class),
            Map.entry(Obstacle.OtherThreads.class, OthersShape.class),
            Map.entry(ReplacedLimit.class, ReplacedShape.class),
            Map.entry(Origin.class, OriginShape.class),
            Map.entry(Origin.ConfigurationLine.class, LineShape.class),
            Map.entry(Obstacle.class, ObstacleShape.class),
            Map.entry(Obstacle.OtherFingerprint.class, EntriesShape.class),
            Map.entry(Obstacle.UnmeasuredMetric.class, UnmeasuredShape.class),
            Map.entry(Obstacle.LowerCoverage.class, LowerShape.class),
            Map.entry(Fingerprint.Difference.class, DifferenceShape.class),
            Map.entry(Measure.class, Labelled.class),
            Map.entry(Movement.class, MovementShape.class),
            Map.entry(RunCosts.class, RunsShape.class),
            Map.entry(MetricId.class, Labelled.class),
            Map.entry(Unit.class, Labelled.class),
            Map.entry(Complexity.class, Keyed.class),
            Map.entry(Cause.class, Labelled.class),
            Map.entry(LargeGrowth.Site.class, SiteShape.class),
            Map.entry(LargeGrowth.Part.class, KebabCase.class),
            Map.entry(Waiver.Granted.class, WaiverShape.class),
            Map.entry(TestSuite.Check.class, TestCheckShape.class),
            Map.entry(Coverage.Kind.class, KebabCase.class),
            Map.entry(Waiver.class, KebabCase.class),
            Map.entry(CompiledCode.Reason.class, KebabCase.class),
            Map.entry(Note.Topic.class, KebabCase.class),
            Map.entry(Unchecked.class, KebabCase.class),
            Map.entry(MethodGap.class, KebabCase.class),
            Map.entry(Lack.class, KebabCase.class),
            Map.entry(Loop.class, KebabCase.class),
            Map.entry(Leaks.Kind.class, KebabCase.class),
            Map.entry(RowKind.class, KebabCase.class),
            Map.entry(CodeChange.Kind.class, KebabCase.class),
            Map.entry(Expectation.class, KebabCase.class),
            Map.entry(LimitCheck.Outcome.class, KebabCase.class),
            Map.entry(Obstacle.LowerCoverage.Kind.class, KebabCase.class));

    private JsonMixIns() {}

    static void addTo(SimpleModule module) {
        SHAPES.forEach(module::setMixInAnnotation);
    }

    /** The class that has the annotations of this type: its mix-in, or else the type itself. */
    static Class<?> annotated(Class<?> type) {
        return SHAPES.getOrDefault(type, type);
    }

    /** Writes the constant {@code TWO_WORDS} as {@code two-words}. */
    @EnumNaming(KebabCaseStrategy.class)
    private interface KebabCase {}

    private interface Labelled {
        @JsonValue
        String label();
    }

    private record WasteShape(
            String rule,
            LineCost line,
            String remedy,

            @JsonInclude(Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean needsEqualMessages) {}

    private interface Keyed {
        @JsonValue
        String key();
    }

    private record WaiverShape(
            @JsonProperty("waiverReason") Waiver reason,
            @JsonProperty("waiver") String sentence) {}

    private record TestCheckShape(
            String name,
            String descriptor,
            Measure measure,
            LimitCheck.Outcome outcome,
            Amount actual,
            Optional<Amount> baseline,
            Optional<Allowance> allowed,
            Optional<Limit> limit,

            @JsonUnwrapped @JsonDeserialize(using = WaiverDeserializer.class)
            Optional<Waiver.Granted> waiver,

            Optional<Amount> lastSaved) {}

    @JsonSerialize(converter = ToDocument.class)
    @JsonDeserialize(converter = ToResult.class)
    private interface ResultShape {}

    private static final class ToDocument extends StdConverter<Result, ReportDocument> {
        @Override
        public ReportDocument convert(Result result) {
            return ReportDocument.of(result);
        }
    }

    private static final class ToResult extends StdConverter<ReportDocument, Result> {
        @Override
        public Result convert(ReportDocument document) {
            return document.result();
        }
    }

    private record AmountShape(long difference, @AtLeast(1) long messages) {}

    private record CountsShape(
            long instructions,
            long blocks,
            long bytes,

            @JsonProperty("metrics") @OmittedIfEmpty @JsonSerialize(converter = WithoutItems.class)
            SortedMap<String, Long> extra) {}

    /** A scenario lists its items once, and not again in each run and thread. */
    private static final class WithoutItems extends StdConverter<SortedMap<String, Long>, SortedMap<String, Long>> {
        @Override
        public SortedMap<String, Long> convert(SortedMap<String, Long> extra) {
            return Items.removedFrom(new Counts(0, 0, 0, extra)).extra();
        }
    }

    @JsonIgnoreProperties("mixed")
    private interface MovementShape {}

    private record RunsShape(@AtLeast(0) long runs, Counts total, Counts lowest, Counts highest) {}

    private record AllowanceShape(
            @JsonProperty("difference") BigDecimal total,
            @AtLeast(1) long messages) {}

    private record MethodShape(
            @JsonProperty("class") String className,
            @JsonProperty("method") String name,
            String descriptor) {}

    private interface SourceLineShape {
        @JsonProperty
        @OmittedIfEmpty
        List<String> callers();

        @JsonProperty
        @OmittedIfEmpty
        List<String> callees();
    }

    private record GrowthShape(
            @UnwrappedMethod MethodKey method,
            Counts before,
            Counts now,
            @JsonProperty("renamedFrom") Optional<MethodKey> earlier) {}

    @JsonPropertyOrder({UnwrappedMethod.NAME, "cause"})
    private record SpreadShape(@UnwrappedMethod MethodKey method, Counts lowest, Counts highest, Cause cause) {}

    @JsonPropertyOrder({UnwrappedMethod.NAME, "cause"})
    private record ChangeShape(@UnwrappedMethod MethodKey method, Counts earlier, Counts later, Cause cause) {}

    private record SuspectShape(
            @UnwrappedMethod MethodKey method,
            Cause cause,
            @JsonProperty("calledIn") Optional<String> caller) {}

    private record DisturbanceShape(@AtLeast(1) long deliveries, Counts more, Optional<MethodSpread> method) {}

    @JsonPropertyOrder("linear")
    private record LinearityShape(
            @AtLeast(2) long first,
            @AtLeast(1) long messages,
            Counts earlier,
            Counts later,
            List<MethodChange> methods) {
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        boolean linear() {
            return methods.isEmpty();
        }
    }

    @JsonInclude(Include.ALWAYS)
    private record ThreadShape(@JsonUnwrapped Counts counts, OptionalLong vmBytes, boolean included) {}

    private record CoverageShape(
            @AtLeast(0) long classes,
            @AtLeast(0) long methods,
            @AtLeast(0) long hiddenCounted,
            @AtLeast(0) long hiddenUncounted,
            List<Coverage.Uncounted> excluded,
            List<Coverage.Uncounted> failed) {}

    private record UncountedShape(
            @JsonProperty("class") String className, String reason, Optional<Coverage.Kind> kind) {}

    private record SiteShape(
            @JsonProperty("class") String className,
            Optional<String> method,
            Optional<String> file,
            Optional<Integer> line) {}

    private record LimitShape(
            Measure measure,

            @JsonUnwrapped @JsonDeserialize(using = BoundDeserializer.class)
            Bound bound,

            Origin origin,
            Optional<Complexity> complexity) {}

    private record AtMostShape(@JsonProperty("atMost") BigDecimal value) {}

    @JsonPropertyOrder({"limit", "outcome"})
    private record CheckShape(
            @JsonUnwrapped Limit limit,
            Amount actual,
            @JsonProperty("baseline") Optional<Amount> before,
            Optional<Allowance> allowed,
            LimitCheck.Outcome outcome,

            @JsonUnwrapped @JsonDeserialize(using = WaiverDeserializer.class)
            Optional<Waiver.Granted> waiver,

            Optional<LimitCheck.Classes> classes) {}

    private record AcceptanceShape(
            String cause,
            boolean accepted,
            String suggested,
            Optional<Acceptance.Given> given,
            @JsonUnwrapped Acceptance.Growth worst,
            Optional<String> partOf) {}

    private record CurveShape(
            String metric,
            List<Curve.Point> points,
            Optional<Formula> formula,
            Complexity atLeast,
            Complexity atMost,
            @JsonUnwrapped Curve.Contributors contributors) {}

    private record ReplacedShape(@JsonProperty("limit") Limit replaced, Limit by, boolean loosened) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(name = "command-line", value = Origin.CommandLine.class),
        @JsonSubTypes.Type(name = "configuration", value = Origin.ConfigurationLine.class),
        @JsonSubTypes.Type(name = "built-in", value = Origin.BuiltIn.class)
    })
    private interface OriginShape {}

    private record LineShape(String file, @AtLeast(1) int line) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
    @JsonSubTypes({
        @JsonSubTypes.Type(name = "other-fingerprint", value = Obstacle.OtherFingerprint.class),
        @JsonSubTypes.Type(name = "outdated-baseline", value = Obstacle.OutdatedBaseline.class),
        @JsonSubTypes.Type(name = "failed-classes", value = Obstacle.FailedClasses.class),
        @JsonSubTypes.Type(name = "lower-coverage", value = Obstacle.LowerCoverage.class),
        @JsonSubTypes.Type(name = "other-unit", value = Obstacle.OtherUnit.class),
        @JsonSubTypes.Type(name = "other-threads", value = Obstacle.OtherThreads.class),
        @JsonSubTypes.Type(name = "later-work", value = Obstacle.LaterWork.class),
        @JsonSubTypes.Type(name = "stored-state", value = Obstacle.StoredState.class),
        @JsonSubTypes.Type(name = "other-input", value = Obstacle.OtherInput.class),
        @JsonSubTypes.Type(name = "skipped-methods", value = Obstacle.SkippedMethods.class),
        @JsonSubTypes.Type(name = "stale-classes", value = Obstacle.StaleClasses.class),
        @JsonSubTypes.Type(name = "other-messages", value = Obstacle.OtherMessages.class),
        @JsonSubTypes.Type(name = "unmeasured-metric", value = Obstacle.UnmeasuredMetric.class)
    })
    private interface ObstacleShape {}

    private record EntriesShape(@JsonProperty("entries") List<?> differences) {}

    private record OthersShape(
            @JsonProperty("threads") SortedMap<String, Counts> pools,
            @AtLeast(1) long messages,
            List<String> delivering) {}

    private record UnmeasuredShape(
            String metric,
            boolean inBaseline,
            Optional<String> reason,
            @JsonSetter(nulls = Nulls.AS_EMPTY) boolean lacksSizes) {}

    private record LowerShape(@JsonProperty("of") Obstacle.LowerCoverage.Kind kind, long before, long now) {}

    @JsonInclude(Include.ALWAYS)
    private interface DifferenceShape {}
}
