package dev.postage.report.files;

import java.util.stream.IntStream;

/** The Levenshtein distance, for suggesting corrections of mistyped names. */
public final class EditDistance {
    private EditDistance() {}

    /** How many characters must be inserted, deleted or replaced to turn one text into the other. */
    public static int between(String one, String other) {
        int[] row = IntStream.rangeClosed(0, other.length()).toArray();
        for (int i = 0; i < one.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < other.length(); j++) {
                int replaced = diagonal + (one.charAt(i) == other.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, Math.min(row[j], row[j + 1]) + 1);
            }
        }
        return row[other.length()];
    }
}
