package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.counts.TypeCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counters by call path are the same counts, told apart further. */
@Tag("ci")
class PathsIT {
    private static final String PROGRAMS = "dev.postage.agent.programs.";
    private static final String THREADS = PROGRAMS + "ThreadsProgram";
    private static final int DEEP = 100_000;

    /** Paths are kept up to so many methods. */
    private static final int LONGEST = 3_000;

    /** All threads together may have so many. */
    private static final int MOST = 1_000_000;

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void addUpToWhatMethodsCostWithoutThem() throws IOException {
        Subject subject = Subject.all().stream()
                .filter(each -> each.program().equals(PROGRAMS + "ExceptionsProgram"))
                .findFirst()
                .orElseThrow();
        assertSame(subject);
    }

    @Tag("by-hand")
    @Test
    void addUpInEveryProgram() throws IOException {
        for (Subject subject : Subject.all()) {
            assertSame(subject);
        }
    }

    private void assertSame(Subject subject) throws IOException {
        RawCounts flat = run(subject, "tree=off");
        RawCounts byPath = run(subject, "tree=on");
        assertThat(flat.paths()).isEmpty();
        AgentWindow expected = AgentWindow.after(subject.lastMark(), flat, "units");
        AgentWindow found = AgentWindow.after(subject.lastMark(), byPath, "units");
        assertThat(found.differencesTo(expected)).as(subject.toString()).isEmpty();
        assertThat(found.cost()).as(subject.toString()).isEqualTo(expected.cost());
        assertThat(sums(byPath, Mark.Kind.EXIT)).isEqualTo(totals(byPath));
        assertThat(onPaths(byPath)).as(subject.toString()).isEqualTo(types(byPath));
    }

    /** What each type's paths have, all threads together. */
    private static SortedMap<String, Cost> onPaths(RawCounts counts) {
        SortedMap<String, Cost> types = new TreeMap<>();
        for (PathCounts paths : counts.paths()) {
            for (int i = 0; i < paths.size(); i++) {
                MethodCounts at = paths.at(i, Mark.Kind.EXIT);
                if (at.method() >= 0 && counts.methods().get(at.method()).isAllocated()) {
                    String name = counts.methods().get(at.method()).className();
                    types.merge(name, new Cost(at.instructions(), at.blocks(), at.bytes(), 0), Cost::plus);
                }
            }
        }
        return types;
    }

    private static SortedMap<String, Cost> types(RawCounts counts) {
        SortedMap<String, Cost> types = new TreeMap<>();
        for (ThreadCounts thread :
                counts.snapshots().get(counts.snapshots().size() - 1).threads()) {
            for (TypeCounts type : thread.types()) {
                String name = "new " + counts.types().get(type.type());
                types.merge(name, new Cost(0, type.blocks(), type.bytes(), 0), Cost::plus);
            }
        }
        return types;
    }

    private RawCounts run(Subject subject, String option) throws IOException {
        return ChildRun.ofProgram(jdk, Mode.FIRST_COMPILER, subject.program(), 2 * subject.lastMark())
                .with(option)
                .withJdkCache()
                .counts(Files.createTempDirectory(folder, "run"));
    }

    /** The program goes deeper than paths are kept, and its counts are right. */
    @Test
    void tellNoPathsApartBeyondTheLongest() throws IOException {
        RawCounts counts = threads("deep", Integer.toString(DEEP));
        PathCounts deep = counts.paths().stream()
                .filter(paths -> paths.thread().equals("deep"))
                .findFirst()
                .orElseThrow();
        long within = 0;
        long beyond = 0;
        for (int i = 0; i < deep.size(); i++) {
            MethodCounts at = deep.at(i, Mark.Kind.EXIT);
            if (at.method() >= 0 && counts.methods().get(at.method()).name().equals("down")) {
                int caller = deep.caller(i);
                boolean limit = deep.at(caller, Mark.Kind.EXIT).method() == PathCounts.LIMIT_REACHED;
                within += limit ? 0 : at.instructions();
                beyond += limit ? at.instructions() : 0;
            }
        }
        assertThat(within + beyond).isEqualTo(7L * DEEP + 3);
        assertThat(within).isBetween(7L * (LONGEST - 10), 7L * LONGEST);
        assertThat(deep.size()).isLessThan(2 * LONGEST);
    }

    /** The program goes more than 2,000,000 ways, each once; the heap is that of a measured program. */
    @Test
    void tellNoPathsApartBeyondTheGreatestNumber() throws IOException {
        int deep = 20;
        RawCounts counts = threads("paths", Integer.toString(deep));
        long instructions = 0;
        int paths = 0;
        for (PathCounts thread : counts.paths()) {
            paths += thread.size();
            for (int i = 0; i < thread.size(); i++) {
                MethodCounts at = thread.at(i, Mark.Kind.EXIT);
                String name =
                        at.method() < 0 ? "" : counts.methods().get(at.method()).name();
                instructions += name.equals("left") || name.equals("right") ? at.instructions() : 0;
            }
        }
        assertThat(instructions).isEqualTo(11L * ((1 << deep) - 1) + 3L * (1 << deep));
        assertThat(paths).isBetween(MOST - 1_000, MOST + 1_000);
        assertThat(sums(counts, Mark.Kind.EXIT)).isEqualTo(totals(counts));
    }

    /** As with a large program that starts before its first message, in a method that is never left. */
    @Test
    void tellPathsOfDeliveriesApartWhateverCameBefore() throws IOException {
        List<String> options = List.of("pin=on", "tree=on", "delivery=" + THREADS + "#message");
        RawCounts counts = new ChildRun(
                        jdk,
                        Mode.FIRST_COMPILER.flags(jdk.feature()),
                        options,
                        THREADS,
                        List.of("paths before messages", "20"))
                .quick()
                .counts(folder);

        assertThat(stacks(counts, "answer")).containsExactly("message;answer 40");
        assertThat(sums(counts, Mark.Kind.EXIT)).isEqualTo(totals(counts));
    }

    @Test
    void ofDeliveriesAloneLeaveTheStartAsOneSum() throws IOException {
        List<String> options = List.of("pin=on", "tree=deliveries", "delivery=" + THREADS + "#message");
        RawCounts counts = new ChildRun(
                        jdk,
                        Mode.FIRST_COMPILER.flags(jdk.feature()),
                        options,
                        THREADS,
                        List.of("paths before messages", "5"))
                .quick()
                .counts(folder);

        assertThat(stacks(counts, "answer")).containsExactly("main;serve;message;answer 40");
        assertThat(stacks(counts, "left")).isEmpty();
        assertThat(stacks(counts, "println")).isEmpty();
        assertThat(sums(counts, Mark.Kind.EXIT)).isEqualTo(totals(counts));
    }

    @Test
    void areAllKeptWhereNoDeliveryIsSeen() throws IOException {
        List<String> options = List.of("pin=on", "tree=deliveries");
        RawCounts counts = new ChildRun(
                        jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, THREADS, List.of("paths", "0"))
                .quick()
                .counts(folder);

        assertThat(stacks(counts, "left")).containsExactly("main;left 3");
    }

    /** The paths that end with a method, below the limit by method alone, with the instructions of the method. */
    private static List<String> stacks(RawCounts counts, String method) {
        List<String> stacks = new ArrayList<>();
        for (PathCounts thread : counts.paths()) {
            for (int i = 0; i < thread.size(); i++) {
                if (name(counts, thread, i).equals(method)) {
                    String stack = method + " " + thread.at(i, Mark.Kind.EXIT).instructions();
                    for (int caller = thread.caller(i); caller >= 0; caller = thread.caller(caller)) {
                        String name = name(counts, thread, caller);
                        stack = name.isEmpty() ? stack : name + ";" + stack;
                    }
                    stacks.add(stack);
                }
            }
        }
        return stacks;
    }

    private static String name(RawCounts counts, PathCounts thread, int path) {
        int method = thread.at(path, Mark.Kind.EXIT).method();
        return method < 0 ? "" : counts.methods().get(method).name();
    }

    @Test
    void areAddedUpForThreadsThatHaveEnded() throws IOException {
        assertAddedUp(threads("ended", "1000", "1"), 1_000 + 999 * 1_000 / 2);
    }

    /** 1,000 at a time; the paths of all 100,000 are one tree in the end. */
    @Tag("each-jdk")
    @Tag("not-on-17")
    @Test
    void areAddedUpForVirtualThreadsThatHaveEnded() throws IOException {
        assertAddedUp(program("virtual", "1000", "100").withJdkCache().counts(folder), 100_000 + 450_000);
    }

    private static void assertAddedUp(RawCounts counts, long expected) {
        assertThat(sums(counts, Mark.Kind.EXIT)).isEqualTo(totals(counts));
        long blocks = 0;
        for (PathCounts paths : counts.paths()) {
            for (int i = 0; i < paths.size(); i++) {
                MethodCounts at = paths.at(i, Mark.Kind.EXIT);
                assertThat(at.blocks() == 0 || counts.methods().get(at.method()).isAllocated())
                        .isTrue();
                blocks +=
                        at.blocks() > 0 && name(counts, paths, paths.caller(i)).equals("work") ? at.blocks() : 0;
            }
        }
        assertThat(blocks).isEqualTo(expected);
    }

    private RawCounts threads(String... arguments) throws IOException {
        return program(arguments).quick().counts(folder);
    }

    private ChildRun program(String... arguments) {
        List<String> options = List.of("pin=on", "tree=on");
        return new ChildRun(jdk, Mode.FIRST_COMPILER.flags(jdk.feature()), options, THREADS, List.of(arguments));
    }

    private static SortedMap<String, Cost> sums(RawCounts counts, Mark.Kind mark) {
        SortedMap<String, Cost> sums = new TreeMap<>();
        for (PathCounts paths : counts.paths()) {
            for (int i = 0; i < paths.size(); i++) {
                MethodCounts at = paths.at(i, mark);
                sums.merge(paths.thread(), new Cost(at.instructions(), at.blocks(), at.bytes(), 0), Cost::plus);
            }
        }
        sums.values().removeIf(Cost.NOTHING::equals);
        return sums;
    }

    private static SortedMap<String, Cost> totals(RawCounts counts) {
        SortedMap<String, Cost> totals = new TreeMap<>();
        for (ThreadCounts thread :
                counts.snapshots().get(counts.snapshots().size() - 1).threads()) {
            totals.merge(
                    thread.name(), new Cost(thread.instructions(), thread.blocks(), thread.bytes(), 0), Cost::plus);
        }
        // a thread that did nothing has no paths
        totals.values().removeIf(Cost.NOTHING::equals);
        return totals;
    }
}
