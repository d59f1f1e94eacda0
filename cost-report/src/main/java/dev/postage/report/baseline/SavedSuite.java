package dev.postage.report.baseline;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.MainResources;
import dev.postage.report.code.changes.Renames;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.cost.Owners;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.OutsideWork;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.PlatformChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a {@link SuiteBaseline}.
 *
 * @param code the code that the tests ran
 * @param strict whether small growth fails its gate too
 * @param outside the work outside the rows; empty if it is unknown
 */
public record SavedSuite(SavedRows rows, SavedCode code, boolean strict, Optional<OutsideWork> outside) {

    /** The key of an entry's only sum of methods. */
    static final MethodKey JDK = PackageSummary.ofPackage(Owners.JDK);

    private static final Pattern DESCRIPTOR_AND_PHASE = Pattern.compile("(\\(\\S*\\)\\[*([A-Z]|L\\S+;))? \\w+$");

    /** Its entries, without their drift. */
    public BaselineFile file() {
        return rows.file();
    }

    /**
     * What an entry says besides its totals.
     *
     * @param oneTime the one-time work in all its runs, which the totals include
     * @param request empty for a test, and for a listener that was counted without the work that it hands over
     * @param ownThread whether it is a test that was counted without the work that it hands over
     * @param accepted if it has drifted past a gate that is not strict, its own cost per run before that or now, whichever is lower. Small steps add up from there
     * @param scaffolding what its totals leave out; empty if they include the scaffolding
     */
    public record Details(
            Counts oneTime,
            Input input,
            Optional<Request> request,
            boolean ownThread,
            Optional<Counts> accepted,
            Optional<Counts> scaffolding) {

        /** Details as a file has them, without drift and test data. */
        static Details of(
                Counts oneTime, int arguments, Optional<Request> request, boolean ownThread, Optional<Counts> leftOut) {
            Input input = new Input(arguments, Optional.empty());
            return new Details(oneTime, input, request, ownThread, Optional.empty(), leftOut);
        }

        /** A row without a request is a test that was counted without the work that it hands over. */
        Details withRequest(Optional<Request> found) {
            return of(oneTime, input.arguments(), found, found.isEmpty(), Optional.empty());
        }

        Details withData(Optional<String> digest) {
            Input changed = new Input(input.arguments(), digest);
            return new Details(oneTime, changed, request, ownThread, accepted, scaffolding);
        }

        Details withScaffolding(Counts leftOut) {
            return new Details(oneTime, input, request, ownThread, accepted, Optional.of(leftOut));
        }

        private Details withAccepted(Optional<Counts> cost) {
            return new Details(oneTime, input, request, ownThread, cost, scaffolding);
        }

        private Details plus(Counts perRun, Counts moreOneTime) {
            Optional<Request> adjusted = request.map(each ->
                    new Request(each.kind(), each.cheapest().plus(perRun).positivePart()));
            return new Details(
                    oneTime.plus(moreOneTime), input, adjusted, ownThread, accepted.map(perRun::plus), scaffolding);
        }
    }

    /**
     * What a test was given.
     *
     * @param arguments as in {@link dev.postage.report.cost.suite.TestDetails}
     * @param data the digest of its test data, with the marks of {@link SavedTestData}; empty if it has none, or if
     *     that is unknown
     */
    public record Input(int arguments, Optional<String> data) {}

    /**
     * What the entries of an endpoint, listener or job add.
     *
     * @param cheapest as in {@link TestCost#cheapest}, in the metrics that have default limits
     */
    public record Request(RowKind kind, Counts cheapest) {}

    /** The first runs or the later runs of a test. */
    public record Entry(String name, Recorded costs, Optional<Details> details) {
        /** As in {@link Details}. */
        public Optional<Request> request() {
            return details.flatMap(Details::request);
        }

        /** As in {@link Details}. */
        public Optional<Counts> scaffolding() {
            return details.flatMap(Details::scaffolding);
        }

        /** Its totals without one-time work. */
        public Counts own() {
            return costs.figures().steady().minus(details.map(Details::oneTime).orElse(Counts.ZERO));
        }

        /** How many runs it has. */
        public long runs() {
            return costs.figures().messages();
        }

        /** The part of {@link #own} that is in the JDK's classes, in the standard metrics; empty if it is unknown. */
        public Optional<Counts> inJdk() {
            return Optional.ofNullable(costs.methods().get(JDK));
        }

        /** This entry with more or less work of its own and one-time work, both as totals of its runs. */
        public Entry adjusted(Counts own, Counts oneTime) {
            Counts perRun = own.map(total -> total / runs());
            return new Entry(
                    name, costs.shiftedBy(own.plus(oneTime)), details.map(known -> known.plus(perRun, oneTime)));
        }

        private Entry moved(Counts drift, boolean strict) {
            if (drift.equals(Counts.ZERO) || details.isEmpty()) {
                return this;
            }
            // two branches may both have recorded the same saving
            Counts change = drift.combine(own(), (more, total) -> Math.max(more, -total));
            Counts accepted = change.combine(
                            own(), (more, total) -> (total + Math.max(Math.min(0, more), -total / 2)) / runs())
                    .filter(_ -> false);
            Entry moved = adjusted(change, Counts.ZERO);
            Details known = moved.details.orElseThrow().withAccepted(strict ? Optional.empty() : Optional.of(accepted));
            return new Entry(name, moved.costs, Optional.of(known));
        }
    }

    /** The same content under another name and with other names for its rows. */
    public SavedSuite named(String name, UnaryOperator<String> rowNames) {
        UnaryOperator<String> entry = key -> rowNames.apply(withoutPhase(key))
                + key.substring(withoutPhase(key).length());
        return new SavedSuite(rows.renamed(name, entry, UnaryOperator.identity()), code, strict, outside);
    }

    /** A copy with only the entries that have such a name, and so without the totals of a whole run. */
    public SavedSuite withOnly(Predicate<String> names) {
        return new SavedSuite(rows.withOnly(names), code, strict, Optional.empty());
    }

    /** The name of each of its tests, by that name followed by its descriptor. */
    public Map<String, String> testNames() {
        return file().scenarios().keySet().stream()
                .filter(key -> isFirst(key) && kind(key) == RowKind.TEST)
                .collect(Collectors.toMap(SavedSuite::withoutPhase, SavedSuite::rowName));
    }

    private static String withoutPhase(String key) {
        return key.substring(0, key.lastIndexOf(' '));
    }

    /** This baseline with the names that its classes, methods and tests have in a suite. */
    public SavedSuite renamedFor(SuiteCost suite) {
        Renames renames = new Renames(code, suite.code());
        if (renames.isEmpty()) {
            return this;
        }
        SavedRows renamedRows = rows.renamed(file().name(), renames::ofRow, renames::ofRow);
        SavedSuite renamed = new SavedSuite(renamedRows, renames.code(), strict, outside);
        // without the build's folders, a class that a partial run did not load looks as if it were gone
        return suite.code().files().isComplete() || renamed.isMostlyIn(suite) ? renamed : this;
    }

    /** The entry for a test's first runs ({@link Phase#COLD}) or later runs, under either of its names and with its drift. */
    public Optional<Entry> find(TestCost test, Phase phase) {
        return findAsWritten(test, phase)
                .map(entry -> entry.moved(rows.drift().of(entry.name(), entry.costs()), strict))
                // with call paths, for example, the agent cannot count the scaffolding separately
                .map(entry -> test.whole().isEmpty() && entry.scaffolding().isPresent()
                        ? entry.adjusted(entry.scaffolding().get(), Counts.ZERO)
                        : entry);
    }

    /** Like {@link #find}, but without the entry's drift. */
    public Optional<Entry> findAsWritten(TestCost test, Phase phase) {
        // every rule asks this for every test, so it avoids streams
        for (String name : test.names()) {
            String key = key(name, test.method().descriptor(), phase);
            Recorded costs = file().scenarios().get(key);
            if (costs != null) {
                return Optional.of(
                        new Entry(key, costs, Optional.ofNullable(rows.details().get(key))));
            }
        }
        return Optional.empty();
    }

    /** Gives each row what its entry covers, which may include scaffolding, or lack the work of other threads. */
    public SuiteCost comparable(SuiteCost suite) {
        return suite.withTests(suite.tests().stream()
                .map(test -> includesScaffolding(test) ? test.withScaffolding() : test)
                .map(test -> hasOwnThreadOnly(test) ? test.ownThread().orElse(test) : test)
                .toList());
    }

    /** Whether a row's entry includes its scaffolding. */
    private boolean includesScaffolding(TestCost test) {
        return findAsWritten(test, Phase.COLD)
                .filter(entry -> entry.scaffolding().isEmpty())
                .isPresent();
    }

    /** Whether a row's entry lacks the work that it hands to other threads. */
    public boolean hasOwnThreadOnly(TestCost test) {
        return findAsWritten(test, Phase.COLD)
                .filter(entry -> entry.details().map(Details::ownThread).orElse(true))
                .isPresent();
    }

    /** Whether this baseline has only the own costs of methods, while the suite also has their costs with callees. */
    public boolean lacksMethodCosts(SuiteCost suite) {
        if (code.hasTotals()) {
            return false;
        }
        return SuiteCost.methodTotals(suite.tests()).keySet().stream()
                .anyMatch(method -> code.costOf(method).instructions() > 0);
    }

    /** What it knows about the data that its tests ran with. */
    public SavedTestData testData() {
        return new SavedTestData(this);
    }

    /** Whether a suite has nine in ten of these entries. The rest may be tests that were disabled or deleted. */
    public boolean isMostlyIn(SuiteCost suite) {
        return 10 * absentFrom(suite).size() <= file().scenarios().size();
    }

    /** The names of the entries whose rows a suite lacks, without those of set-up methods. */
    public Set<String> absentFrom(SuiteCost suite) {
        Set<String> absent = new TreeSet<>(file().scenarios().keySet());
        absent.removeIf(key -> kind(key) == RowKind.SET_UP);
        for (Phase phase : List.of(Phase.COLD, Phase.STEADY)) {
            suite.tests()
                    .forEach(test -> findAsWritten(test, phase).map(Entry::name).ifPresent(absent::remove));
            suite.problems()
                    .leftOut()
                    .keySet()
                    .forEach(row -> absent.remove(key(TestCost.nameOf(row), row.descriptor(), phase)));
        }
        return absent;
    }

    /** The names of its tests that a suite lacks. */
    public List<String> absentTests(SuiteCost suite) {
        return absentFrom(suite).stream()
                .filter(key -> isFirst(key) && kind(key) == RowKind.TEST)
                .map(SavedSuite::rowName)
                .toList();
    }

    /**
     * The endpoints and listeners that got no request although no test was left out: the name of each row by that of its entry.
     * Whether a job runs depends on the clock, so jobs are never among them.
     */
    public SortedMap<String, String> vanishedFrom(SuiteCost suite) {
        Set<String> absent = absentFrom(suite);
        SortedMap<String, String> vanished = new TreeMap<>();
        if (absent.stream().noneMatch(key -> kind(key) == RowKind.TEST)) {
            absent.stream().filter(key -> kind(key) != RowKind.JOB).forEach(key -> vanished.put(key, rowName(key)));
        }
        return vanished;
    }

    /** How many requests it has for the endpoint with this name. */
    public long requests(String endpoint) {
        return Stream.of(Phase.COLD, Phase.STEADY)
                .flatMap(phase -> Stream.ofNullable(file().scenarios().get(key(endpoint, "", phase))))
                .mapToLong(entry -> entry.figures().messages())
                .sum();
    }

    /** What the entry with this name stands for. */
    public RowKind kind(String entry) {
        return Optional.ofNullable(rows.details().get(entry))
                .flatMap(Details::request)
                .map(Request::kind)
                .orElse(RowKind.TEST);
    }

    /**
     * Whether saving a suite drops an entry with these conditions. Those of another platform stay if only a part of the
     * suite has run.
     */
    Predicate<Fingerprint> outdatedBy(SuiteCost suite) {
        Fingerprint now = suite.fingerprint();
        boolean whole = isMostlyIn(suite);
        return saved -> !PlatformChange.obstaclesAmong(saved.differencesTo(now)).isEmpty()
                || (whole && PlatformChange.between(saved, now).isPresent());
    }

    static String rowName(String key) {
        return DESCRIPTOR_AND_PHASE.matcher(key).replaceFirst("");
    }

    static boolean isFirst(String key) {
        return key.endsWith(key("", "", Phase.COLD));
    }

    static String key(String name, String descriptor, Phase phase) {
        return name + descriptor + (phase == Phase.COLD ? " first" : " later");
    }

    /** The main resources that have changed since, as in {@code MainResources.changesSince}. */
    public List<CodeChange> changedResources(SuiteCost suite) {
        MainResources now = suite.code().files().resources();
        MainResources before = code.inventory().resources();
        return now.equals(before) ? List.of() : now.changesSince(before, hasItsModulesIn(suite));
    }

    /** Whether few rows are absent, or only those of classes that the run has loaded. */
    boolean hasItsModulesIn(SuiteCost suite) {
        return isMostlyIn(suite)
                || absentFrom(suite).stream()
                        .allMatch(row -> suite.code().files().loaded().stream()
                                .anyMatch(type -> row.startsWith(type.name() + ".")));
    }
}
