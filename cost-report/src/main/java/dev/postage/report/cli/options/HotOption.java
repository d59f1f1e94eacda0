package dev.postage.report.cli.options;

import dev.postage.report.config.selection.UsageException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Names hot methods on the command line. */
public final class HotOption {
    @Option(
            names = "--hot",
            paramLabel = "CLASS#METHOD",
            description = "Treat each call of this method in the tests as a message, as a // postage:hot comment above"
                    + " it does; can be repeated.")
    private List<String> names = new ArrayList<>();

    /**
     * The names as they were typed.
     *
     * @throws UsageException if one is malformed
     */
    public List<String> names() {
        for (String name : names) {
            if (!name.matches("[^#\\s]+#[^#()]+")) {
                throw new UsageException("--hot '" + name + "' is not the name of a method. Write it as in"
                        + " 'Decoder#decode', without parameters");
            }
        }
        return List.copyOf(names);
    }
}
