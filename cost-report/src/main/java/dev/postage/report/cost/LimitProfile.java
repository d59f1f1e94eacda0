package dev.postage.report.cost;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The table of all default limits on growth. {@code +10%+256} allows 10 % more per message, and 256 more in any case. A profile that
 * refines another lists only what differs. A metric that neither lists may grow freely.
 *
 * <p>With sizes, a worse complexity class breaks a default limit too. That rule has no number, and so is not listed here.
 */
public enum LimitProfile {
    /** Also applies to tests with {@code @MessageCost}. */
    PROGRAM("a program or scenario", """
            instructions             +5%
            objects                  +2%
            bytes                    +10%+256
            time                     +25%+5
            bytes.direct             +10%+256
            retained.objects         +10%+0.5
            retained.bytes           +10%+32
            retained.direct          +10%+64
            peak.bytes               +25%+4096
            uncompiled.methods       +0%
            socket.writes            +5%+0.2
            socket.bytes.written     +10%+64
            socket.connections       +5%+0.1
            socket.roundtrips        +5%+0.2
            socket.writes.delayed    +5%+0.2
            file.writes              +5%+0.2
            file.bytes.written       +10%+64
            file.syncs               +5%+0.1
            file.operations          +5%+0.2
            sql.statements           +0%+0.2
            sql.commits              +0%+0.2
            http.calls               +0%+0.2
            waits                    +50%+0.4
            waits.micros             +50%+500
            handoffs                 +10%+0.5
            threads.started          +10%+0.2
            background.instructions  +200%+10000
            background.bytes         +200%+100000
            background.sql.statements +0%+0.2
            background.sql.commits   +0%+0.2
            background.http.calls    +0%+0.2
            background.file.syncs    +5%+0.1
            exceptions               +25%+0.5
            classes                  +10%+0.2
            locks.shared             +5%+0.5
            locks.instructions       +100%+500
            """),

    /** Also applies to hot methods, which someone has asked to keep as they are. */
    PROGRAM_STRICT(PROGRAM, "a program or scenario with --strict", """
            objects                  +0%
            """),

    /**
     * A baseline does not list these. They compare each message with itself, and only apply if the mean keeps its
     * limit.
     */
    MESSAGE("a single message, with the prefix max.", """
            instructions             +15%+500
            objects                  +25%+20
            bytes                    +25%+1024
            sql.statements           +25%
            sql.commits              +25%
            http.calls               +25%
            file.syncs               +25%
            file.writes              +25%+2
            socket.writes            +25%+2
            """),

    /** Real time can only be compared if both sides were just measured on the same machine. */
    UPGRADE(PROGRAM, "a program that waits for answers, in postage upgrade or compare", """
            socket.micros            +100%+1000
            """),

    /**
     * Timing decides how often a server parks, wakes a selector or finds a result ready, and which thread writes to a
     * shared connection. Observed: the counts of a Spring service move by under 1 % between JVMs.
     */
    ENDPOINT(PROGRAM, "an endpoint under load, or a @MessageCost test that counts requests", """
            objects                  +2%+2
            time                     +50%+5
            socket.writes            +25%+0.5
            socket.bytes.written     +50%+64
            """),

    /** A consumer that Postage does not recognise works in the background, next to timers and selectors. */
    SERVICE_BACKGROUND("a service's background", """
            instructions             +200%+10000
            objects                  +200%+100
            bytes                    +200%+100000
            sql.statements           +0%+0.2
            http.calls               +0%+0.2
            """),

    /** Such work comes from a timer, which does more of it on a slower machine. */
    SERVICE_TIMERS(SERVICE_BACKGROUND, "a metric of a service's background that differs between rounds", """
            sql.statements           +300%+0.2
            http.calls               +300%+0.2
            """),

    /** Retained memory is only known for the whole process. */
    SERVICE_TOTAL("a service's total", """
            retained.objects         +10%+0.5
            retained.bytes           +10%+32
            retained.direct          +10%+64
            """),

    /** All threads are counted, so timing decides more here than in a row. Objects depend on it least. */
    SERVICE_WHOLE(SERVICE_TOTAL, "a service without rows", """
            instructions             +25%+500
            objects                  +10%+5
            bytes                    +25%+1024
            sql.statements           +0%+0.2
            http.calls               +0%+0.2
            """),

    /**
     * A baseline does not list these, so other values need a new version of its format. They come from the replay in
     * {@code docs/results/suites.md}. The floor on bytes leaves room for pooled buffers. Copying includes one-time work,
     * and has doubled in an ordinary commit. The limits on I/O and processed bytes have no data behind them.
     */
    SUITE("a row of a test suite", """
            instructions             +75%+2000
            objects                  +75%+100
            bytes                    +75%+100000
            bytes.direct             +75%+20000000
            bytes.copied             +300%+20000000
            bytes.processed          +300%+50000
            sql.statements           +0%+0.2
            sql.commits              +0%+0.2
            http.calls               +0%+0.2
            file.syncs               +5%+0.1
            socket.writes            +75%+10
            socket.writes.delayed    +75%+10
            socket.connections       +75%+3
            file.writes              +75%+10
            file.reads               +75%+100
            file.operations          +75%+100
            file.bytes.read          +75%+1000000
            file.bytes.written       +75%+1000000
            socket.bytes.read        +75%+1000000
            socket.bytes.written     +75%+1000000
            exceptions               +75%+100
            waits.micros             +75%+4000
            """),

    /** A baseline does not list this either. */
    SUITE_REPEATABLE(SUITE, "a test whose cost does not depend on timing", """
            instructions             +30%+2000
            """),

    /** A suite has no spread, so these metrics must not depend on timing or on which test ran before. */
    STRICT("a row of a test suite with --strict; without it, such growth is a notice", """
            instructions             +5%
            objects                  +0%
            bytes                    +10%+256
            sql.statements           +0%+0.2
            sql.commits              +0%+0.2
            http.calls               +0%+0.2
            file.syncs               +5%+0.1
            """),

    /** The order of the tests decides which one fills a cache. */
    STRICT_FIRST_RUN(STRICT, "a row's first run", """
            objects                  +5%
            sql.statements           +5%+0.2
            sql.commits              +5%+0.2
            http.calls               +5%+0.2
            """),

    /** A full buffer is charged to whichever run comes next. */
    STRICT_MANY_RUNS(STRICT, "a row with enough runs to even out buffering", """
            socket.writes            +5%+0.2
            socket.bytes.written     +10%+64
            file.writes              +5%+0.2
            file.bytes.written       +10%+64
            """),

    /** One null check can be over 5 % of a tiny test. */
    STRICT_TEST(STRICT, "a test", """
            instructions             +5%+50
            """),

    /**
     * Pools and per-thread caches fill at different moments. Observed: the mean of ten requests to Spring MVC varies by
     * 0.3 %, and the cheapest by 2 %.
     */
    STRICT_REQUEST(STRICT, "an endpoint, or a listener whose messages differ", """
            objects                  +5%
            """),

    /** Limits on the totals of a suite's background threads. A baseline does not list them. */
    SUITE_REMAINDER("a suite's background threads", """
            instructions             +200%+1000000
            objects                  +200%+10000
            bytes                    +200%+20000000
            """),

    /** Limits on the totals of startup. The floors leave room for loading a few more classes. */
    STARTUP("startup; such growth is a notice", """
            instructions             +25%+5000000
            objects                  +25%+50000
            bytes                    +25%+2000000
            """),

    /** Keeps growth from going unmentioned, as in a metric without a default limit. */
    NOTICE(PROGRAM, "a count that has tripled without breaking a limit; such growth is a notice", """
            instructions             +200%+10000
            objects                  +200%+100
            bytes                    +200%+100000
            socket.bytes.read        +200%+10000
            file.reads               +200%+10
            file.bytes.read          +200%+10000
            sql.rows                 +200%+10
            locks                    +200%+100
            exceptions               +200%+0.5
            exceptions.frames        +200%+100
            native.calls             +200%+100
            bytes.copied             +200%+10000
            bytes.processed          +200%+10000
            """);

    private final Optional<LimitProfile> refines;
    private final String appliesTo;

    @SuppressWarnings("ImmutableEnumChecker") // only the constructor changes it
    private final Map<MetricType, String> own = new LinkedHashMap<>();

    LimitProfile(String appliesTo, String table) {
        this(null, appliesTo, table);
    }

    LimitProfile(LimitProfile refines, String appliesTo, String table) {
        this.refines = Optional.ofNullable(refines);
        this.appliesTo = appliesTo;
        table.lines()
                .map(line -> line.strip().split(" +", -1))
                .forEach(row -> own.put(MetricId.parse(row[0]).orElseThrow().type(), row[1]));
    }

    /** What gets these limits, in words for users. */
    public String appliesTo() {
        return appliesTo;
    }

    /** The profile that has the limits which this one does not list. */
    public Optional<LimitProfile> refines() {
        return refines;
    }

    /** The growth that it allows, such as {@code +5%+0.2}; empty for any growth. */
    public Optional<String> growth(MetricType metric) {
        return ownGrowth(metric).or(() -> refines.flatMap(base -> base.growth(metric)));
    }

    /** The growth that this profile itself allows, ignoring the profile that it refines. */
    public Optional<String> ownGrowth(MetricType metric) {
        return Optional.ofNullable(own.get(metric));
    }

    /** All of its limits in the order of the table, as users write them: {@code objects<=+0%}. */
    public List<String> limits() {
        return all().entrySet().stream()
                .map(limit -> limit.getKey().syntax() + "<=" + limit.getValue())
                .toList();
    }

    private Map<MetricType, String> all() {
        Map<MetricType, String> all = refines.map(LimitProfile::all).orElseGet(LinkedHashMap::new);
        all.putAll(own);
        return all;
    }
}
