package dev.postage.agent.collect.totals;

import dev.postage.agent.boot.PostageMethodCosts;
import dev.postage.agent.boot.PostageMethodMeter;
import dev.postage.agent.boot.PostageRepeats;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.RepeatedCall;
import dev.postage.agent.counts.SourceSite;
import dev.postage.agent.library.Scaffolding;
import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sets up and reads each {@link PostageMethodMeter}. A reading is kept as a {@link CodeUse}, with one entry for a row's
 * main columns and one for each of its events. Thread-safe.
 */
public final class MethodMeters {
    /** The columns from {@link PostageMethodMeter#DEFERRED} on. */
    private static final List<String> EVENTS = List.of(
            InclusiveCost.DEFERRED,
            InclusiveCost.THROWN,
            InclusiveCost.PATTERNS,
            "file.writes",
            "file.bytes.written",
            "file.reads",
            "file.bytes.read",
            "socket.writes",
            "socket.bytes.written",
            InclusiveCost.COMPILING,
            InclusiveCost.FIRST_USES,
            InclusiveCost.OWN,
            "sql.statements",
            "http.calls",
            "socket.roundtrips",
            "exceptions.frames",
            "file.syncs",
            "file.operations",
            "sql.rows",
            InclusiveCost.LOCKS,
            InclusiveCost.SHARED_LOCKS,
            InclusiveCost.ARRAY_BYTES,
            InclusiveCost.SCAFFOLDING,
            InclusiveCost.SCAFFOLDING_OBJECTS,
            InclusiveCost.SCAFFOLDING_ARRAYS,
            InclusiveCost.INCIDENTAL,
            InclusiveCost.MOCK_CALLS,
            InclusiveCost.TURNS);

    private static final String PATTERN = "java.util.regex.Pattern";
    private static final int COLUMN_BITS = 5;
    private static final int ROW_BITS = 24;
    private static final byte IGNORED = -1;
    private static final byte[] COLUMN_OF_METRIC = new byte[BuiltInMetric.COUNT];

    static {
        for (BuiltInMetric metric : BuiltInMetric.values()) {
            // a row counts its shared locks once for each test, and a method once for each call
            int event = metric == BuiltInMetric.LOCKS_SHARED ? -1 : EVENTS.indexOf(metric.label());
            COLUMN_OF_METRIC[metric.number()] = event < 0 ? IGNORED : (byte) (PostageMethodMeter.DEFERRED + event);
        }
    }

    private final Map<Long, Integer> ids = new HashMap<>();

    /** By ID. */
    private final List<MethodName> names = new ArrayList<>();

    /** By ID, the calls in the rows that were too cheap to keep. */
    private long[] freeCalls = {};

    /** Tells the meters what the slots of a class count, before it can run. */
    public static void describe(int classNumber, ClassSites sites, boolean mainCode) {
        byte[] columns = new byte[sites.slots()];
        Arrays.fill(columns, IGNORED);
        int usual = mainCode && PostageMethodCosts.byLine
                ? PostageMethodMeter.OWN
                : Scaffolding.runsRecordMethods(sites.className())
                        ? PostageMethodMeter.INCIDENTAL
                        : PostageMethodMeter.INSTRUCTIONS;
        for (MethodSite method : sites.methods()) {
            boolean compiles = PostageMethodCosts.byLine && compilesPatterns(sites.className(), method.name());
            columns[method.slot()] = (byte) (compiles ? PostageMethodMeter.COMPILING : usual);
        }
        for (AllocationSite site : sites.allocations()) {
            boolean pattern = site.type().equals(PATTERN);
            columns[site.slot()] = (byte) (pattern ? PostageMethodMeter.PATTERNS : PostageMethodMeter.OBJECTS);
            if (site.measured()) {
                columns[site.slot() + 1] = PostageMethodMeter.ARRAY_BYTES;
            }
        }
        for (MetricSite site : sites.metrics()) {
            columns[site.slot()] = site.metric() < BuiltInMetric.COUNT ? COLUMN_OF_METRIC[site.metric()] : IGNORED;
        }
        PostageMethodCosts.describe(classNumber, columns);
    }

    /**
     * Whether a method is part of compiling a regular expression. The nested classes of {@code Pattern} do the
     * matching, once they have been built.
     */
    private static boolean compilesPatterns(String className, String method) {
        if (className.equals(PATTERN)) {
            return !method.startsWith("match")
                    && !method.startsWith("split")
                    && !method.startsWith("lambda$")
                    && !method.equals("inRange");
        }
        return className.startsWith(PATTERN) && (method.equals("<init>") || method.equals("study"));
    }

    /**
     * A request inside a test uses the test's meter, so that new tests add nothing to what is compared.
     *
     * @param outer the meter that the thread is using, or null
     */
    static void attach(PostageSheet sheet, PostageMethodMeter outer, boolean slice) {
        if (sheet.ownMeter == null || sheet.ownMeter.ended) {
            sheet.ownMeter = new PostageMethodMeter();
        }
        sheet.ownMeter.clear();
        sheet.ownMeter.ofSlice = slice;
        sheet.meter = outer == null || (slice && outer.ofSlice) ? sheet.ownMeter : outer;
        sheet.outerFrames = sheet.meter.top;
    }

    /** The rows that have ended in a sheet's own meter. Its thread may be waiting in the others. */
    CodeUse read(PostageSheet sheet) {
        PostageMethodMeter meter = sheet.ownMeter;
        return meter == null || meter.rows == 1 ? CodeUse.NONE : read(meter, meter.cells);
    }

    CodeUse read(PostageMethodMeter meter, long[] cells) {
        long[] row = new long[PostageMethodMeter.WIDTH];
        CodeUse.Builder reading = new CodeUse.Builder();
        for (long entry : sorted(meter, Math.min(meter.rows, cells.length / PostageMethodMeter.WIDTH))) {
            int start = (int) (entry & ((1 << ROW_BITS) - 1)) * PostageMethodMeter.WIDTH;
            System.arraycopy(cells, start, row, 0, row.length);
            meter.addTally(start, row);
            if (start > 0 && isFree(row)) {
                if (row[PostageMethodMeter.FIRST_USES] == 0) {
                    addFreeCalls((int) (entry >> ROW_BITS), row[PostageMethodMeter.CALLS]);
                    continue;
                }
                // the patterns and files of a first use are not waste
                Arrays.fill(row, PostageMethodMeter.PATTERNS, PostageMethodMeter.FIRST_USES, 0);
            }
            // a running thread may have spoilt an open call
            if (start > 0
                    && row[PostageMethodMeter.DEPTH] == 0
                    && row[PostageMethodMeter.ARRAY_BYTES] >= 0
                    && (row[PostageMethodMeter.INSTRUCTIONS] | row[PostageMethodMeter.OBJECTS]) >= 0) {
                add(reading, entry >> ROW_BITS << COLUMN_BITS, row);
            }
        }
        return reading.build();
    }

    /** By line, a call of the project's own code costs nothing. A large suite would have millions of such rows. */
    private static boolean isFree(long[] row) {
        boolean free = PostageMethodCosts.byLine && row[PostageMethodMeter.INSTRUCTIONS] == 0;
        for (int column = PostageMethodMeter.STATEMENTS; free && column < PostageMethodMeter.LOCKS; column++) {
            free = row[column] == 0;
        }
        return free;
    }

    private synchronized void addFreeCalls(int id, long calls) {
        freeCalls = id < freeCalls.length ? freeCalls : Arrays.copyOf(freeCalls, 2 * id + 1);
        freeCalls[id] += calls;
    }

    /** One reading for all tests, of the calls that cost nothing themselves but may be repeated work. */
    public synchronized CodeUse repeatedFreeCalls() {
        Set<String> sites = new HashSet<>();
        String findings = PostageMethodCosts.byLine ? PostageRepeats.first.findings() : "";
        for (RepeatedCall call :
                findings.isEmpty() ? List.<RepeatedCall>of() : RepeatedCall.in(Map.of(RepeatedCall.ENTRY, findings))) {
            sites.add(siteOf(call.call()));
        }
        CodeUse.Builder reading = new CodeUse.Builder();
        for (int id = 0; id < freeCalls.length; id++) {
            if (freeCalls[id] > 0 && sites.contains(siteOf(names.get(id).descriptor()))) {
                reading.add((long) id << COLUMN_BITS, freeCalls[id], 0, 0);
            }
        }
        return reading.build();
    }

    private static String siteOf(String descriptor) {
        return descriptor.substring(descriptor.indexOf(SourceSite.SEPARATOR) + 1);
    }

    /** The ID of each row's name, followed by the index of the row. */
    private synchronized long[] sorted(PostageMethodMeter meter, int rows) {
        String[] ofRows = meter.names;
        long[] entries = new long[rows];
        for (int row = 1; row < rows && row < ofRows.length && ofRows[row] != null; row++) {
            if (ofRows[row].isEmpty()) {
                continue;
            }
            Integer id = ids.get(meter.keys[row]);
            if (id == null) {
                id = names.size();
                ids.put(meter.keys[row], id);
                names.add(InclusiveCost.parse(ofRows[row]));
            }
            entries[row] = (long) id << ROW_BITS | row;
        }
        Arrays.sort(entries);
        return entries;
    }

    private static void add(CodeUse.Builder reading, long key, long[] row) {
        reading.add(
                key,
                row[PostageMethodMeter.CALLS] + row[PostageMethodMeter.DEFERRED],
                row[PostageMethodMeter.INSTRUCTIONS],
                row[PostageMethodMeter.OBJECTS]);
        for (int column = PostageMethodMeter.DEFERRED; column < PostageMethodMeter.WIDTH; column++) {
            if (row[column] != 0) {
                reading.add(key | column, row[column], 0, 0);
            }
        }
    }

    /** Names a sum of readings, for the counts file. */
    public synchronized List<InclusiveCost> named(CodeUse readings) {
        long[] rows = PostageMethodCosts.overflowed ? new long[0] : readings.toArray();
        List<InclusiveCost> costs = new ArrayList<>();
        for (int first = 0, next; first < rows.length; first = next) {
            Map<String, Long> events = new HashMap<>();
            for (next = first + CodeUse.ROW; next < rows.length && column(rows[next]) != 0; next += CodeUse.ROW) {
                events.put(EVENTS.get(column(rows[next]) - PostageMethodMeter.DEFERRED), rows[next + 1]);
            }
            Long firstUses = events.get(InclusiveCost.FIRST_USES);
            if (firstUses != null) {
                events.put(InclusiveCost.FIRST_USES, firstUses & ((1L << PostageMethodMeter.FIRST_USE_BITS) - 1));
                events.put(InclusiveCost.IN_FIRST_USES, firstUses >>> PostageMethodMeter.FIRST_USE_BITS);
            }
            MethodName name = names.get((int) (rows[first] >> COLUMN_BITS));
            costs.add(new InclusiveCost(name, rows[first + 1], rows[first + 2], rows[first + 3], events));
        }
        return costs;
    }

    private static int column(long key) {
        return (int) key & ((1 << COLUMN_BITS) - 1);
    }
}
