package dev.postage.report.render.flame;

import dev.postage.report.cost.Owners;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * How the frames of an owner are told from others.
 *
 * @param owner its name
 * @param letter stands in its frames, for those who do not see the colour; the first of the name that is free
 * @param shade their colour
 */
record OwnerStyle(String owner, String letter, FrameColour shade) {
    private static final int SHADES = 8;

    /** The marks of all owners, in the order of the rules. */
    static List<OwnerStyle> of(Owners owners) {
        List<OwnerStyle> marks = new ArrayList<>();
        for (String owner : owners.prefixes().keySet()) {
            FrameColour shade = FrameColour.valueOf("OWNER_" + marks.size() % SHADES);
            marks.add(new OwnerStyle(owner, freeLetter(owner, marks), shade));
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
