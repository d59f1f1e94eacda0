package dev.postage.report.render.flame;

/** How a frame changed in a differential graph, with its symbol and colour. */
enum Change {
    NEW("new", "+", FrameColour.NEW),
    GROWN("grown", "\u25b2", FrameColour.GROWN),
    SAME("unchanged", "", FrameColour.SAME),
    SHRUNK("shrunk", "\u25bc", FrameColour.SHRUNK),
    GONE("gone", "\u00d7", FrameColour.GONE);

    private final String label;
    private final String mark;
    private final FrameColour colour;

    Change(String label, String mark, FrameColour colour) {
        this.label = label;
        this.mark = mark;
        this.colour = colour;
    }

    static Change of(long before, long after) {
        if (before == after) {
            return SAME;
        }
        if (before == 0 || after == 0) {
            return before == 0 ? NEW : GONE;
        }
        return after > before ? GROWN : SHRUNK;
    }

    String label() {
        return label;
    }

    String mark() {
        return mark;
    }

    FrameColour colour() {
        return colour;
    }
}
