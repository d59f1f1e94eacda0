package dev.postage.report.document.text;

import dev.postage.report.verdict.LargeGrowth;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Puts {@link LargeGrowth} into words. The results must be escaped before they are printed. */
public final class GrowthFormatter {
    private GrowthFormatter() {}

    /** The growth of one scenario or suite, with a list for each part of its work. */
    public static Collection<List<LargeGrowth>> byPart(List<LargeGrowth> all) {
        return all.stream()
                .collect(Collectors.groupingBy(LargeGrowth::part, TreeMap::new, Collectors.toList()))
                .values();
    }

    /**
     * For example {@code More work at startup: instructions 900 -> 1,600 (+77.8 %)}. Further metrics get only their names.
     *
     * @param grown the metrics of one part; at least one
     */
    public static String sentence(List<LargeGrowth> grown) {
        LargeGrowth first = grown.getFirst();
        List<String> others = grown.stream()
                .skip(1)
                .map(each -> MetricWords.name(each.metric()))
                .toList();
        return "More work " + where(first.part()) + ": "
                + MetricWords.change(first.metric(), first.before(), first.now())
                + (first.before().difference() > 0 ? " (" + Numbers.change(first.now(), first.before()) + ")" : "")
                + (others.isEmpty() ? "" : ", and more " + PlainText.enumerated(others)) + ".";
    }

    /** Follows the words "more work". */
    public static String where(LargeGrowth.Part part) {
        return switch (part) {
            case MESSAGE -> "per message";
            case STARTUP -> "at startup";
            case WHOLE_RUN -> "during warm-up or shutdown";
            case OWN_CODE -> "in a method outside any row, not counting what it calls";
            case REMAINDER -> "on background threads";
        };
    }

    /** A site's name as in a stack trace, which IDEs and terminals turn into a link. */
    public static String name(LargeGrowth.Site site) {
        return CauseFormatter.name(site.className(), site.method(), site.file(), site.line());
    }
}
