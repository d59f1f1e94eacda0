package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.Leaks.Holder;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.SourceLines;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** Names the structures that hold a leak, and the paths to them. */
final class LeakHolders {
    private static final int MAX_SENTENCES = 2;
    private static final int MAX_LINES = 2;

    /** A longer path keeps its root and its last links. */
    private static final int MAX_LINKS = 4;

    private LeakHolders() {}

    /** The sentences that open the failure. */
    static List<Text> of(Measured measured) {
        return holders(measured).stream()
                .limit(MAX_SENTENCES)
                .map(holder -> sentence(holder, measured))
                .toList();
    }

    /** The paths and holders that {@link #of} leaves out, or why none is known. */
    static Content paths(Measured measured) {
        List<Holder> holders = holders(measured);
        List<Text> paths = new ArrayList<>();
        for (int i = 0; i < holders.size(); i++) {
            Holder holder = holders.get(i);
            if (i >= MAX_SENTENCES) {
                paths.add(path(holder.path()).then(": " + amounts(holder, measured)));
            } else if (holder.path().size() > 1) {
                paths.add(path(holder.path()));
            }
        }
        Content content = new Content().labelled("Paths to the retained memory:", new Content().items("path", paths));
        leaks(measured)
                .flatMap(Leaks::problem)
                .map(PlainText::withFullStop)
                .ifPresent(problem -> content.paragraph("Could not find what holds the memory: " + problem));
        return content;
    }

    static List<Holder> holders(Measured measured) {
        return leaks(measured).map(Leaks::holders).orElse(List.of());
    }

    private static Optional<Leaks> leaks(Measured measured) {
        return measured.sourceLines().flatMap(SourceLines::leaks);
    }

    private static Text sentence(Holder holder, Measured measured) {
        Text text =
                Text.of("Likely memory leak: ").then(name(holder.link())).then(" retains " + amounts(holder, measured));
        List<Leaks.Line> lines = holder.addedAt();
        for (int i = 0; i < Math.min(MAX_LINES, lines.size()); i++) {
            text = text.then(i == 0 ? ", added at " : " or ")
                    .thenCode(lines.get(i).position());
        }
        return text.then(lines.size() > MAX_LINES ? ", among others." : ".");
    }

    private static String amounts(Holder holder, Measured measured) {
        LongFunction<String> each = total -> Numbers.brief(new Amount(total, measured.messages()));
        String heap = each.apply(holder.bytes());
        return (holder.directBytes() > 0
                        ? each.apply(holder.directBytes()) + " bytes of direct memory and " + heap + " of heap"
                        : MetricWords.counted(heap, "bytes"))
                + " per message";
    }

    private static Text path(List<Link> links) {
        int resume = links.size() > MAX_LINKS ? links.size() - MAX_LINKS + 1 : 1;
        Text text = name(links.getFirst()).then(resume > 1 ? " -> ..." : "");
        for (Link link : links.subList(resume, links.size())) {
            text = text.then(" -> ").then(name(link));
        }
        return text;
    }

    private static Text name(Link link) {
        String type = link.className().substring(link.className().lastIndexOf('.') + 1);
        Text member = Text.code(type.isEmpty() ? link.name() : type + "." + link.name());
        return switch (link.kind()) {
            case FIELD -> member;
            case STATIC -> Text.of("static ").then(member);
            case LOCAL -> Text.of("a local variable of ").then(member);
            case THREAD -> Text.of("the set of running threads");
            case NATIVE -> Text.of("native code");
        };
    }
}
