package dev.postage.agent.collect.totals;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSheet;
import java.util.Arrays;

/** Adds up pages to the cost of one invocation. It reads every counter that a request has touched, so it calls no instrumented code. */
public final class CostBuilder {

    private static final String CLASS_GONE = "it allocated objects of a class that was unloaded before it ended";
    private static final int COLUMN = (1 << ClassSlots.COLUMN_BITS) - 1;

    private static final int GROUP = 1 << PostagePages.GROUP_BITS;

    private final CounterTotals layouts;
    private final long[] sums;
    private final CodeUse.Builder code = new CodeUse.Builder();

    /** Instructions by the number of the library. */
    private long[] libraries = {};

    private InvocationCost.Statement descending;
    private boolean sizeMissing;

    public CostBuilder(CounterTotals layouts) {
        this.layouts = layouts;
        this.sums = new long[layouts.width()];
    }

    /** Reads pages, which are indexed by class number and may be null. */
    public CostBuilder read(long[][] pages) {
        for (int number = 0; number < pages.length; number++) {
            long[] page = pages[number];
            if (page != null) {
                add(number, page, null);
            }
        }
        return this;
    }

    /** Reads a sheet, and moves its counts to another. The pages that were used stay, since the next request probably needs them too. */
    CostBuilder drain(PostageSheet sheet, PostageSheet target) {
        if (sheet.buffer != null) {
            drainBuffer(sheet, target);
        }
        for (int word = 0; word < sheet.open.length; word++) {
            for (long bits = sheet.open[word]; bits != 0; bits &= bits - 1) {
                int number = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
                if (sheet.pages[number] == null || !add(number, sheet.pages[number], target.page(number))) {
                    sheet.close(number);
                }
            }
        }
        return this;
    }

    private void drainBuffer(PostageSheet sheet, PostageSheet target) {
        long[] totals = layouts.buffers.drain(sheet, target);
        for (int column = 0; column < sums.length; column++) {
            sums[column] += totals[column];
        }
        for (int column = totals.length - 1; column > sums.length; column--) {
            sums[0] += totals[column];
            addToLibrary(column - sums.length - 1, totals[column]);
        }
    }

    private void addToLibrary(int library, long instructions) {
        if (library >= libraries.length) {
            libraries = Arrays.copyOf(libraries, 2 * library + Long.SIZE);
        }
        libraries[library] += instructions;
    }

    /** Returns whether the page had any counts. They are moved to the target, unless that is null. */
    private boolean add(int number, long[] page, long[] target) {
        ClassSlots slots = layouts.slots(number);
        boolean own = slots.location != null && slots.location.own;
        if (own) {
            addMethods(slots, page, number);
        } else if (slots.statement != null && page[0] != 0) {
            descending = new InvocationCost.Statement(number, slots.statement, page[0], descending);
        }
        long before = sums[0];
        boolean used = (target != null && slots.hasMask())
                ? addMarked(slots, page, number, target)
                : addSlots(slots, page, number, target, 0, page.length);
        if (slots.location != null && !own) {
            addToLibrary(slots.location.number, sums[0] - before);
        }
        return used;
    }

    /**
     * Adds only the groups of slots that the page's mask marks as used. A request runs few of a class's methods, and
     * reading the slots of the others would take longer than the request itself.
     */
    private boolean addMarked(ClassSlots slots, long[] page, int number, long[] target) {
        long mask = page[0];
        page[0] = 0;
        target[0] |= mask;
        boolean used = mask != 0;
        for (long bits = mask | 1; bits != 0; bits &= bits - 1) {
            for (int from = Long.numberOfTrailingZeros(bits) * GROUP; from < page.length; from += Long.SIZE * GROUP) {
                used |= addSlots(slots, page, number, target, from, from + GROUP);
            }
        }
        return used;
    }

    private boolean addSlots(ClassSlots slots, long[] page, int number, long[] target, int from, int to) {
        boolean used = false;
        for (int slot = from; slot < to && slot < page.length; slot++) {
            long count = page[slot];
            if (count != 0) {
                used = true;
                int meaning = meaning(slots, number, slot);
                if (meaning != ClassSlots.IGNORED) {
                    sums[meaning & COLUMN] += count;
                    sums[2] += count * (meaning >> ClassSlots.COLUMN_BITS);
                }
                if (target != null) {
                    target[slot] += count;
                    page[slot] = 0;
                }
            }
        }
        return used;
    }

    private int meaning(ClassSlots slots, int number, int slot) {
        if (slots.meanings[slot] == ClassSlots.UNSIZED) {
            sizeMissing |= !layouts.lookUpSize(slots, number, slot);
        }
        return slots.meanings[slot];
    }

    private void addMethods(ClassSlots slots, long[] page, int number) {
        int site = 0;
        for (int method = 0; method < slots.instructions.length; method++) {
            long blocks = 0;
            long bytes = 0;
            for (; site < slots.allocations.length && slots.allocations[site].method() == method; site++) {
                int slot = slots.allocations[site].slot();
                blocks += page[slot];
                if (slots.allocations[site].measured()) {
                    bytes += page[slot + 1];
                } else if (page[slot] != 0) {
                    bytes += page[slot] * (meaning(slots, number, slot) >> ClassSlots.COLUMN_BITS);
                }
            }
            code.add(CodeUse.methodKey(number, method), page[slots.instructions[method]], blocks, bytes);
        }
    }

    /** The totals and statements, without details. */
    public InvocationCost totals() {
        return new InvocationCost(sums, InvocationCost.reversed(descending), InvocationDetails.NONE);
    }

    /** The whole cost, given the one-time work that these pages leave out. */
    InvocationCost build(CostBuilder oneTime, CodeUse inclusive) {
        for (int library = 0; library < libraries.length; library++) {
            if (libraries[library] != 0) {
                code.add(CodeUse.libraryKey(library), libraries[library], 0, 0);
            }
        }
        String problem = sizeMissing || oneTime.sizeMissing ? CLASS_GONE : "";
        return totals().plus(oneTime.totals())
                .with(new InvocationDetails(oneTime.sums, code.build(), inclusive, null, 0, problem, null));
    }
}
