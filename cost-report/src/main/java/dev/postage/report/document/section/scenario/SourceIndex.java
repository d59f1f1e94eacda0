package dev.postage.report.document.section.scenario;

import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Listings;
import dev.postage.report.document.layout.Noun;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Links to the methods of a long section of source code, by package. */
public final class SourceIndex {
    /** A reader finds one of this many by scrolling. */
    private static final int MAX_WITHOUT_INDEX = 8;

    private SourceIndex() {}

    /** The same section, which starts with an index if it is long. */
    public static Section addedTo(Section source) {
        List<Listings.Listing> methods = listings(source.content());
        if (methods.size() <= MAX_WITHOUT_INDEX) {
            return source;
        }
        List<Block> content = new ArrayList<>(List.of(index(methods)));
        content.addAll(source.content());
        return new Section(source.title(), source.remark(), source.titledInTerminal(), source.prominence(), content);
    }

    /** A method's name without its package. An anonymous class has no name of its own. */
    static String title(String className, String method) {
        String type = className.replaceFirst(".*\\.", "");
        return SourceNames.isAnonymous(type)
                ? method + " in " + type.replaceFirst("(?<=.)\\$.*", "")
                : type + "." + method;
    }

    private static List<Listings.Listing> listings(List<Block> blocks) {
        List<Listings.Listing> methods = new ArrayList<>();
        for (Block block : blocks) {
            if (block instanceof Block.Details details) {
                methods.addAll(listings(details.content()));
            } else if (block instanceof Listings listings) {
                methods.addAll(listings.methods());
            }
        }
        return methods;
    }

    /** A method that several scenarios show is linked where it comes first. */
    private static Block index(List<Listings.Listing> methods) {
        Map<String, Map<String, Text>> byPackage = new TreeMap<>();
        for (Listings.Listing method : methods) {
            int dot = method.className().lastIndexOf('.');
            byPackage
                    .computeIfAbsent(
                            dot < 0 ? "(default package)" : method.className().substring(0, dot),
                            _ -> new LinkedHashMap<>())
                    .putIfAbsent(method.name(), Text.of(new Text.Link(method.name(), "#" + method.id())));
        }
        List<Text> packages = new ArrayList<>();
        byPackage.forEach((name, links) ->
                packages.add(Text.code(name).then(": ").then(Text.join(", ", List.copyOf(links.values())))));
        return new Block.Items(new Noun.Plain("package"), packages);
    }
}
