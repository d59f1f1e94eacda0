package dev.postage.report.render.flame;

/** How a number differs from an earlier one, with the mark and the colour its frame gets. */
enum Change {
    NEW("new", "+", FrameColour.NEW),
    GROWN("grown", "\u25b2", FrameColour.GROWN),
    SAME("unchanged", "", FrameColour.SAME),
    SHRUNK("shrunk", "\u25bc", FrameColour.SHRUNK),
    GONE("gone", "\u00d7", FrameColour.GONE);

    private final String label;
    private final String mark;
    private final FrameColour shade;

    Change(String label, String mark, FrameColour shade) {
        this.label = label;
        this.mark = mark;
        this.shade = shade;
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

    FrameColour shade() {
        return shade;
    }
}
