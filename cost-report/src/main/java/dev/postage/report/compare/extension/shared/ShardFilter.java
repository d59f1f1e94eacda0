package dev.postage.report.compare.extension.shared;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/** Picks the test classes of a shard, as {@code BuildExchange} describes. */
public final class ShardFilter {

    private final int number;
    private final int count;
    private final Map<String, String> earlierNames = new HashMap<>();

    /**
     * @param number from 1 to {@code count}
     * @param renamed rows with the simple name of a class and its earlier one
     */
    ShardFilter(int number, int count, List<String> renamed) {
        this.number = number;
        this.count = count;
        for (String row : renamed) {
            String[] names = row.split("\t", 2);
            earlierNames.putIfAbsent(names[0], names[1]);
        }
    }

    /** The shard that Postage has asked for. The setting {@code shard} must be set. */
    public static ShardFilter requested() {
        List<String> shard = Exchange.setting("shard");
        return new ShardFilter(
                Integer.parseInt(shard.get(0)), Integer.parseInt(shard.get(1)), Exchange.setting("renamed"));
    }

    /** Whether this is the first shard, which runs whatever cannot be split. */
    public boolean isFirst() {
        return number == 1;
    }

    /** Whether the shard has the class with this simple name or file name. A nested class follows its outermost one. */
    public boolean contains(String name) {
        String outermost = name.replaceFirst("(?<=.)[$.].*", "");
        CRC32 hash = new CRC32();
        hash.update(earlierNames.getOrDefault(outermost, outermost).getBytes(StandardCharsets.UTF_8));
        return hash.getValue() % count == number - 1;
    }
}
