package dev.postage.report.cli.options;

import dev.postage.report.config.selection.UsageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Protects a user's own file that happens to have the default name of a page, such as {@code profile.html}. */
public final class DefaultPage {
    /** Every release has written one of these near the top of its reports and flame graphs. */
    private static final List<String> MARKS =
            List.of("<p class=\"brand\">Postage <span>", "<div id=\"extent\"><canvas id=\"canvas\"");

    private static final int HEAD_BYTES = 1 << 20;

    private DefaultPage() {}

    /**
     * Returns the page if the command may write it.
     *
     * @throws UsageException if it is an existing file that Postage did not write, and that {@code -o} does not name
     */
    public static Path require(CommandSpec command, Path page) throws IOException {
        if (command.commandLine().getParseResult().hasMatchedOption("-o") || !Files.isRegularFile(page)) {
            return page;
        }
        try (InputStream in = Files.newInputStream(page)) {
            String head = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
            if (head.isEmpty() || MARKS.stream().anyMatch(head::contains)) {
                return page;
            }
        }
        throw new UsageException(page.getFileName()
                + " exists, and Postage did not write it. Choose another file with -o, or replace it with -o "
                + page.getFileName());
    }
}
