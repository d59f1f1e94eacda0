package dev.postage.agent.metrics;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/** Suggests what the user may have meant by a misspelt name. */
final class SimilarNames {
    private static final int MAX_EDITS = 2;
    private static final int MAX_SUGGESTIONS = 3;

    /** Shorter names are part of too many others. */
    private static final int MIN_PART = 4;

    private SimilarNames() {}

    /** The candidates that differ from the name in case or in a few characters, or that contain it or are part of it. */
    static List<String> among(Collection<String> candidates, String name) {
        String wanted = name.toLowerCase(Locale.ROOT);
        List<String> similar = new ArrayList<>();
        for (String candidate : candidates) {
            String other = candidate.toLowerCase(Locale.ROOT);
            boolean part = Math.min(other.length(), wanted.length()) >= MIN_PART
                    && (other.contains(wanted) || wanted.contains(other));
            if (part || editDistance(other, wanted) <= MAX_EDITS) {
                similar.add(candidate);
            }
        }
        return similar;
    }

    /** A question that offers the first few names, or the fallback if there are none. */
    static String question(List<String> names, String fallback) {
        List<String> sorted = new ArrayList<>(new TreeSet<>(names));
        return sorted.isEmpty()
                ? fallback
                : "Did you mean " + String.join(" or ", sorted.subList(0, Math.min(sorted.size(), MAX_SUGGESTIONS)))
                        + "?";
    }

    private static int editDistance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int k = 0; k < row.length; k++) {
            row[k] = k;
        }
        for (int i = 0; i < one.length(); i++) {
            int diagonal = row[0]++;
            for (int k = 1; k < row.length; k++) {
                int replaced = diagonal + (one.charAt(i) == other.charAt(k - 1) ? 0 : 1);
                diagonal = row[k];
                row[k] = Math.min(replaced, Math.min(row[k], row[k - 1]) + 1);
            }
        }
        return row[other.length()];
    }
}
