package dev.postage.report.render.flame;

import dev.postage.report.cost.Owners;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The letter and colour that mark the frames of one owner.
 *
 * @param letter the first letter of the name that no other owner uses, for readers who cannot tell the colours apart
 */
record OwnerStyle(String owner, String letter, FrameColour colour) {
    private static final int COLOURS = 8;

    /** The styles of all owners, in the order of the rules. */
    static List<OwnerStyle> of(Owners owners) {
        List<OwnerStyle> marks = new ArrayList<>();
        for (String owner : owners.prefixes().keySet()) {
            FrameColour colour = FrameColour.valueOf("OWNER_" + marks.size() % COLOURS);
            marks.add(new OwnerStyle(owner, freeLetter(owner, marks), colour));
        }
        return marks;
    }

    private static String freeLetter(String owner, List<OwnerStyle> taken) {
        return owner.toUpperCase(Locale.ROOT)
                .codePoints()
                .filter(Character::isLetterOrDigit)
                .mapToObj(Character::toString)
                .filter(letter -> taken.stream().noneMatch(mark -> mark.letter().equals(letter)))
                .findFirst()
                .orElse(Integer.toString(taken.size() + 1));
    }
}
