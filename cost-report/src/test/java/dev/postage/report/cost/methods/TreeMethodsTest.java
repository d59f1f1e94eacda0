package dev.postage.report.cost.methods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.SourceSite;
import dev.postage.report.runs.CallPaths;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodEntries;
import dev.postage.report.runs.MethodKey;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class TreeMethodsTest {
    private static final MethodKey ADD = new MethodKey(Till.class.getName(), "add", "()V");
    private static final MethodKey LAMBDA = new MethodKey(Till.class.getName(), "lambda$add$0", "()V");
    private static final MethodKey LIBRARY = new MethodKey("lib.Library", "run", "()V");
    private static final SourceSite CALL = new SourceSite("Till.java", 3, "aaaa", "lib.Library#run");

    private final List<CallTree.Call> calls = new ArrayList<>();

    static final class Till {
        Runnable task;

        void add() {
            task = () -> {};
        }
    }

    @Test
    void countsRecursionOnce() throws IOException {
        library(enter(library(enter(-1, ADD, 10), 100), ADD, 30), 300);
        MethodCost cost = costs().orElseThrow().get(ADD);
        assertThat(cost.calls()).isEqualTo(10);
        assertThat(cost.total().instructions()).isEqualTo(440);
        assertThat(cost.sites().get(CALL)).isEqualTo(cost.total());
    }

    @Test
    void chargesLambdasToTheirMethod() throws IOException {
        enter(library(enter(-1, ADD, 10), 100), LAMBDA, 50);
        enter(library(-1, 1_000), LAMBDA, 7);
        assertThat(costs().orElseThrow()).containsOnlyKeys(ADD);
        MethodCost cost = costs().orElseThrow().get(ADD);
        assertThat(cost.calls()).isEqualTo(10);
        assertThat(cost.total().extra(InclusiveCost.DEFERRED)).isEqualTo(7);
        assertThat(cost.total().instructions()).isEqualTo(167);
    }

    @Test
    void givesNoCostsIfPathsAreMissing() throws IOException {
        enter(-1, ADD, 10);
        library(add(-1, CallPaths.LIMIT_REACHED, Counts.ZERO), 1);
        assertThat(costs()).isEmpty();
    }

    @Test
    void givesNoCostsAtTheAgentsGreatestDepth() throws IOException {
        int caller = enter(-1, ADD, 10);
        while (caller < 3_000) {
            caller = library(caller, 1);
        }
        assertThat(costs()).isEmpty();
    }

    @Test
    void removingTheEntriesLeavesOnlyTheSites() {
        int site = enter(-1, ADD, 10);
        assertThat(MethodEntries.removedFrom(new CallTree(calls)).calls()).containsExactly(calls.get(site));
    }

    /** Adds a method that makes one call each time, and returns the site of that call. */
    private int enter(int caller, MethodKey method, long times) {
        add(caller, method, new Counts(0, 0, 0, new TreeMap<>(Map.of(MethodCost.ENTRIES, times))));
        return add(
                caller,
                new MethodKey(method.className(), method.name(), CALL.appendTo("()V")),
                new Counts(times, 0, 0));
    }

    private int library(int caller, long instructions) {
        return add(caller, LIBRARY, new Counts(instructions, 0, 0));
    }

    private int add(int caller, MethodKey method, Counts self) {
        calls.add(new CallTree.Call(caller, method, self));
        return calls.size() - 1;
    }

    private Optional<Map<MethodKey, MethodCost>> costs() throws IOException {
        try (InputStream file = Till.class.getResourceAsStream("TreeMethodsTest$Till.class")) {
            byte[] bytes = file.readAllBytes();
            return new TreeMethods(name -> Optional.of(bytes)).in(new CallTree(calls));
        }
    }
}
