package dev.postage.agent.boot;

/**
 * Pages of counters that belong to no thread. A thread borrows a sheet while it works for a test or a request, so that the cost can be
 * read without looking at anything else. Only one thread at a time writes to a sheet.
 */
public final class PostageSheet {

    /** The pages by class number. While a thread counts here, {@link PostageThread#counterPages} may be a more recent copy. */
    public long[][] pages = {};

    /** One bit for each class number that has a page. */
    public long[] open = {};

    /** The {@linkplain PostageBuffers buffer} that goes with the pages, or null. */
    public long[] buffer;

    /** Where one-time work goes, such as loading a class; this sheet itself if that work is not counted separately. */
    public final PostageSheet oneTime;

    /** Like {@link #oneTime}, for {@linkplain PostageScaffolding scaffolding}. */
    public final PostageSheet scaffolding;

    /** The sheet whose scaffolding this is, or else this sheet itself. */
    public final PostageSheet production;

    /** How many frames of its meter belong to enclosing invocations. */
    public int outerFrames;

    /** Totals the project's methods; null if they are not measured. It may be that of an enclosing invocation. */
    public PostageMethodMeter meter;

    /** The meter that this sheet brings along; null until it is needed. */
    public PostageMethodMeter ownMeter;

    public PostageSheet(boolean separatesOneTime) {
        oneTime = separatesOneTime ? new PostageSheet(false) : this;
        production = this;
        scaffolding = separatesOneTime && PostageMethodCosts.on ? new PostageSheet(this) : this;
    }

    private PostageSheet(PostageSheet production) {
        this.production = production;
        this.oneTime = production.oneTime;
        this.scaffolding = this;
    }

    /** This sheet and those that go with it, each once. The caller must be muted. */
    public PostageSheet[] parts() {
        return scaffolding == this
                ? new PostageSheet[] {this, oneTime}
                : new PostageSheet[] {this, oneTime, scaffolding};
    }

    /** Returns the page of a class, adding it if necessary. No thread may be counting on this sheet. */
    public long[] page(int classNumber) {
        if (classNumber >= pages.length) {
            fit();
        }
        if (pages[classNumber] == null) {
            opened(classNumber);
            pages[classNumber] = new long[PostagePages.slots(classNumber)];
        }
        return pages[classNumber];
    }

    /** Adds to the slot that a place in the buffers stands for, on its page. No thread may be counting on this sheet. */
    public void addToPage(int place, long count) {
        int slot = PostageHotSlots.slots[place];
        PostagePages.marked(page(PostageHotSlots.classes[place]), slot)[slot] += count;
    }

    /** Drops the page of a class. No thread may be counting on this sheet. */
    public void close(int classNumber) {
        open[classNumber / Long.SIZE] &= ~(1L << classNumber);
        pages[classNumber] = null;
    }

    /** Makes room for all classes so far. No thread may be counting on this sheet. */
    public void fit() {
        pages = PostagePages.fitted(pages);
        makeRoom(pages.length);
    }

    void opened(int classNumber) {
        makeRoom(classNumber);
        open[classNumber / Long.SIZE] |= 1L << classNumber;
    }

    private void makeRoom(int classNumber) {
        if (classNumber / Long.SIZE >= open.length) {
            long[] larger = new long[2 * (classNumber / Long.SIZE + 1)];
            System.arraycopy(open, 0, larger, 0, open.length);
            open = larger;
        }
    }
}
