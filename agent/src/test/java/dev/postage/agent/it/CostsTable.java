package dev.postage.agent.it;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The constructs and their costs as tab-separated values, with one row for each JDK that has the construct. */
final class CostsTable {
    private static final String HEADER = "group\tconstruct\tJDK\tinstructions\tobjects\tbytes\tVM bytes\tstatements\n";

    private CostsTable() {}

    /** @param on21 what they cost on JDK 21, by name */
    static String of(List<ConstructFile> files, Map<String, Cost> on21) {
        StringBuilder table = new StringBuilder(HEADER);
        for (ConstructFile file : files) {
            for (Construct construct : file.constructs()) {
                if (file.isFor(17)) {
                    table.append(row(file, construct, 17, construct.cost().on17()));
                }
                Optional.ofNullable(on21.get(file.nameOf(construct)))
                        .ifPresent(cost -> table.append(row(file, construct, 21, cost)));
                table.append(row(file, construct, 25, construct.cost().on25()));
            }
        }
        return table.toString();
    }

    private static String row(ConstructFile file, Construct construct, int jdk, Cost cost) {
        String counts = cost.instructions() + "\t" + cost.blocks() + "\t" + cost.bytes() + "\t" + cost.vmBytes();
        String statements = '"' + construct.body().replace("\"", "\"\"") + '"';
        return String.join("\t", file.group(), construct.name(), Integer.toString(jdk), counts, statements) + "\n";
    }
}
