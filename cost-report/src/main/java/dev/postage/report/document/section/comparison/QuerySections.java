package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.ItemTables;
import dev.postage.report.result.QueryFinding;
import dev.postage.report.result.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The calls for each item and the lost conditions, in three lines each: the place, the statement and the remedy. */
public final class QuerySections {
    private QuerySections() {}

    /** What a change has added. */
    public static List<Section> of(Result report) {
        List<String> failingLoops = report.findings(QueryFinding.class).stream()
                .filter(QueryFinding::fails)
                .map(query -> loopOf(query.waste()))
                .toList();
        Map<Boolean, List<Waste>> failing = report.findings(QueryFinding.class).stream()
                // accepted costs have their own section
                .filter(query -> query.fails() || query.acceptance().isEmpty())
                .collect(Collectors.partitioningBy(
                        query -> failingLoops.contains(loopOf(query.waste())),
                        Collectors.mapping(QueryFinding::waste, Collectors.toList())));
        // beside a failure, the others are a list, which a full screen can cut
        List<Waste> rest = failing.get(false);
        List<Text> entries = rest.stream().map(QuerySections::entry).distinct().toList();
        Content others = report.exitCode() == 0 ? list(rest) : new Content().items("finding", entries);
        return List.of(
                list(failing.get(true)).toSection("Reads that grow with the data", Tone.BAD, Prominence.OPENING),
                others.toUntitledSection("Queries", report.exitCode() == 0 ? Prominence.OPENING : Prominence.FINDING));
    }

    /** Advice on a write needs only its place, but nobody can check a possible read without its call and its way. */
    private static Text entry(Waste waste) {
        return waste.rule().equals(ItemWaste.POSSIBLE_READ)
                ? headline(waste).then(" ").then(call(waste)).then(". " + waste.remedy())
                : headline(waste);
    }

    /** What a project has, the reads first. */
    public static Section existing(List<Waste> advice, int most, String title) {
        List<Waste> all = advice.stream().filter(ItemWaste::isOne).toList();
        List<String> loops =
                all.stream().map(waste -> waste.line().position()).distinct().toList();
        Content content = list(all.stream()
                .filter(waste -> loops.indexOf(waste.line().position()) < most)
                .toList());
        if (loops.size() > most) {
            content.paragraph(Content.andMore(loops.size() - most, "loop"));
        }
        return content.toUntitledSection(title, Prominence.LEAD);
    }

    /** Each loop once, with all its reads. Those that need the same remedy share it. */
    private static Content list(List<Waste> findings) {
        Map<String, List<Waste>> loops = findings.stream()
                .collect(Collectors.groupingBy(QuerySections::loopOf, LinkedHashMap::new, Collectors.toList()));
        return new Content().series("finding", List.copyOf(loops.values()), reads -> {
            Content details = new Content();
            for (int i = 0; i < reads.size(); i++) {
                details.paragraph(call(reads.get(i)));
                String remedy = reads.get(i).remedy();
                if (i + 1 == reads.size() || !reads.get(i + 1).remedy().equals(remedy)) {
                    details.paragraph(remedy);
                }
            }
            return new Content().paragraph(headline(reads.getFirst())).indented(details);
        });
    }

    /** A key that is equal for the certain and the possible reads of one loop. */
    private static String loopOf(Waste waste) {
        return waste.rule().replace(ItemWaste.POSSIBLE_READ, ItemWaste.READ)
                + waste.line().position();
    }

    private static Text headline(Waste waste) {
        String kind = waste.rule().equals(ItemWaste.POSSIBLE_READ) ? "Possible N+1 loop: " : "";
        return Text.of(waste.rule().equals(ItemWaste.READ) ? "N+1 loop: " : kind)
                .thenCode(waste.line().position())
                .then(" " + waste.line().description() + ".");
    }

    private static Text call(Waste waste) {
        String[] action = waste.payer().description().split(" ", 2);
        String[] parts = action[action.length - 1].split(ItemWaste.RUNS, 2);
        Text place = ItemWaste.isOne(waste) ? Text.code(waste.payer().position()) : Text.of("It");
        Text text = place.then(" " + action[0] + " ").thenCode(ItemTables.shortened(parts[0]));
        return parts.length == 1 ? text : text.then(ItemWaste.RUNS).thenCode(ItemTables.shortened(parts[1]));
    }

    /** The same three lines as plain text, which must be escaped before it is printed. */
    public static List<String> sentences(Waste waste) {
        return List.of(headline(waste).plain(), call(waste).plain(), waste.remedy());
    }
}
