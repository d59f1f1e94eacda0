package dev.postage.agent.it;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The constructs and their costs as a page to read. */
final class CostsPage {
    private static final String HEAD = """
            # What Java costs

            This page lists what common Java constructs and JDK calls cost. It is generated from the sources in `agent/src/test`, and
            [a test](../design/evidence.md#equal-to-an-independent-count) measures every entry on all three JDKs.

            Each cost reads `instructions / objects / bytes`: the bytecode instructions executed, the objects and arrays allocated, and
            their size. `+ n` gives the bytes that the JVM allocates itself, for stack traces and implicit exceptions.
            An empty cell has the same cost as the JDK before it.

            A cost covers the statements shown and everything they call, once classes are loaded and calls, reflection and method
            handles are warmed up. It excludes the call and `return` of the enclosing method. Operands such as `seven` are fields,
            so the compiler can't fold them. Each JDK uses its own `javac`, references are compressed, and no garbage collection runs.

            """;

    private CostsPage() {}

    /** @param on21 what they cost on JDK 21, by name */
    static String of(List<ConstructFile> files, Map<String, Cost> on21) {
        return HEAD + files.stream().map(file -> section(file, on21)).collect(Collectors.joining("\n"));
    }

    private static String section(ConstructFile file, Map<String, Cost> on21) {
        String head =
                "## %s%n%n%s%n%n| construct | statements | JDK 17 | JDK 21 | JDK 25 |%n| --- | --- | ---: | ---: | ---: |%n"
                        .formatted(file.group(), file.title());
        return head
                + file.constructs().stream()
                        .map(construct -> row(file, construct, on21))
                        .collect(Collectors.joining());
    }

    private static String row(ConstructFile file, Construct construct, Map<String, Cost> on21) {
        Cost cost = on21.get(file.nameOf(construct));
        String jdk17 = file.isFor(17) ? cell(construct.cost().on17()) : "-";
        String jdk21 = cost == null ? "-" : cell(cost);
        String jdk25 = cell(construct.cost().on25());
        return "| %s | `%s` | %s | %s | %s |%n"
                .formatted(
                        construct.name(),
                        construct.body().replace("|", "\\|"),
                        jdk17,
                        jdk21.equals(jdk17) ? "" : jdk21,
                        jdk25.equals(jdk21) ? "" : jdk25);
    }

    private static String cell(Cost cost) {
        String asked = String.format(Locale.ROOT, "%,d / %,d / %,d", cost.instructions(), cost.blocks(), cost.bytes());
        return cost.vmBytes() == 0 ? asked : asked + String.format(Locale.ROOT, " + %,d", cost.vmBytes());
    }
}
