package dev.postage.report.launch.process;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Quotes arguments for Windows, where a process gets one command line and splits it itself. {@link ProcessBuilder} only protects white
 * space and empty arguments, so the child would drop quotes and expand wildcards. It leaves an argument alone that is already in quotes.
 */
public final class WindowsArguments {
    /** Runs the shell command that follows. With {@code /s}, it removes one pair of quotes around it and keeps all others. */
    private static final List<String> SHELL = List.of("cmd", "/d", "/s", "/c");

    private static final Pattern BATCH_FILE = Pattern.compile("(?i)\\.(cmd|bat)$");
    private static final Pattern SPECIAL = Pattern.compile("[\"*?]");
    private static final Pattern SPECIAL_IN_BATCH_FILE = Pattern.compile("[\"*?&|<>^()]");

    /** Backslashes are only escapes before a quote, which includes the closing one. */
    private static final Pattern ESCAPES = Pattern.compile("\\\\+(?=\"|\\z)");

    private WindowsArguments() {}

    /** The executable and arguments that run a command in the shell of Windows. */
    public static List<String> inShell(String command) {
        List<String> words = new ArrayList<>(SHELL);
        words.add(command);
        return words;
    }

    /**
     * What to give {@link ProcessBuilder} so that the child receives these words; on other systems, the same list. A batch file
     * still expands {@code %NAME%}.
     */
    public static List<String> quotedIfNeeded(List<String> words) {
        return File.separatorChar == '/' ? words : quoted(words);
    }

    static List<String> quoted(List<String> words) {
        int last = words.size() - 1;
        if (words.subList(0, last).equals(SHELL)) {
            return inShell('"' + words.get(last) + '"');
        }
        boolean batchFile = BATCH_FILE.matcher(words.getFirst()).find();
        List<String> quoted = new ArrayList<>(words);
        quoted.subList(1, words.size()).replaceAll(word -> quoted(word, batchFile));
        return quoted;
    }

    private static String quoted(String word, boolean batchFile) {
        if (!(batchFile ? SPECIAL_IN_BATCH_FILE : SPECIAL).matcher(word).find()) {
            return word;
        }
        // the shell that runs a batch file would take \" for the end of the quoted text
        return '"' + ESCAPES.matcher(word).replaceAll("$0$0").replace("\"", batchFile ? "\"\"" : "\\\"") + '"';
    }
}
