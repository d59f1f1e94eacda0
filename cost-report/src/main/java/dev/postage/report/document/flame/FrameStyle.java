package dev.postage.report.document.flame;

import dev.postage.report.cost.Owners;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The look of a frame, which is also an entry of the legend.
 *
 * @param mark a symbol or letter before the name, for readers who cannot tell the colours apart
 * @param label what the style stands for: an owner, or a kind of change
 */
record FrameStyle(FrameColour colour, String mark, String label) {
    private static final FrameStyle NEW = new FrameStyle(FrameColour.NEW, "+", "new");
    private static final FrameStyle GROWN = new FrameStyle(FrameColour.GROWN, "\u25b2", "grown");
    private static final FrameStyle SAME = new FrameStyle(FrameColour.SAME, "", "unchanged");
    private static final FrameStyle SHRUNK = new FrameStyle(FrameColour.SHRUNK, "\u25bc", "shrunk");
    private static final FrameStyle GONE = new FrameStyle(FrameColour.GONE, "\u00d7", "gone");

    /** The legend of a differential graph. */
    static final List<FrameStyle> CHANGES = List.of(NEW, GROWN, SAME, SHRUNK, GONE);

    private static final int OWNER_COLOURS = 8;

    /** The style that shows how a frame changed. */
    static FrameStyle ofChange(long before, long after) {
        if (before == after) {
            return SAME;
        }
        if (before == 0 || after == 0) {
            return before == 0 ? NEW : GONE;
        }
        return after > before ? GROWN : SHRUNK;
    }

    /** The styles of all owners, in the order of the rules. Each is marked with the first letter of its name that is still free. */
    static List<FrameStyle> ofOwners(Owners owners) {
        List<FrameStyle> styles = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>(owners.prefixes().keySet());
        names.add(Owners.APPLICATION);
        for (String owner : names) {
            FrameColour colour = FrameColour.valueOf("OWNER_" + styles.size() % OWNER_COLOURS);
            styles.add(new FrameStyle(colour, freeLetter(owner, styles), owner));
        }
        if (owners.own().isPresent()) {
            // the next colour, yellow, would be too close to the application's
            styles.add(new FrameStyle(FrameColour.OWNER_6, freeLetter("libraries", styles), Owners.OTHER_LIBRARIES));
        }
        return styles;
    }

    private static String freeLetter(String owner, List<FrameStyle> taken) {
        return owner.toUpperCase(Locale.ROOT)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .mapToObj(Character::toString)
                .filter(letter -> taken.stream().noneMatch(style -> style.mark().equals(letter)))
                .findFirst()
                .orElse(Integer.toString(taken.size() + 1));
    }
}
