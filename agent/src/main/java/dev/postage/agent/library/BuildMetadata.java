package dev.postage.agent.library;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What compilers and build plugins put among a project's resources, to describe its code or its build. */
public final class BuildMetadata {
    private static final List<String> ENDINGS = List.of(
            ".kotlin_module",
            ".tasty",
            "/jandex.idx",
            "/MANIFEST.MF",
            "/build-info.properties",
            "/git.properties",
            "/git.json");

    /** A key or a placeholder for the commit or the time of a build. */
    private static final String NAME = "(?i:[\\w.-]{0,60}?(?:branch(?:.?name)?|revision|timestamp"
            + "|commit.?(?:id|hash|sha)[\\w.]*|(?:git|scm|buil[dt])[-._]?"
            + "(?:commit[\\w.]*|sha|hash|number|time|date|describe|tags?|dirty|at|on)))";

    private static final Pattern PLACEHOLDER = Pattern.compile("(?:\\$\\{|@)(?:commit|date|" + NAME + ")[}@]");
    private static final Pattern OTHER_PLACEHOLDER = Pattern.compile("\\$[{\\w]|@[\\w.-]+@");
    private static final Pattern STAMP =
            Pattern.compile("(?<![\\w.-])" + NAME + "\"? *[=:>] *+\"?+(?!true|false)[^\",<]*"
                    // a hash, also as git describe prints it, and the seconds since the epoch
                    + "|(?:-\\d+-g[0-9a-f]{7,40}|\\b(?=\\d*[a-f])[0-9a-f]{7,40})\\b(?:-dirty)?|\\b1[7-9]\\d{8}\\b"
                    // a date, or a hash without letters, unless it is a round number or the value of any other key
                    + "|(?:(?<=(?<![\\w.-])(?i:commit|date|built)\"? ?[=:>] ?\"?)|(?<![=:>.] {0,9}\"?))"
                    + "\\b(?:20\\d\\d-\\d\\d-\\d\\d|\\d{7,40}(?<!000))\\b");

    /** A key or a placeholder for who made a commit or a build, where, why, and after which tag. */
    private static final String DETAIL = "(?i:[\\w.-]{0,60}?(?:(?:git|scm)[-._]?"
            + "(?:commit|closest|total|local.branch|remote.origin|tag|describe|dirty)[\\w.]*"
            + "|(?:git|scm|commit|buil[dt])[-._]?(?:author|committer|user|by|host|message|subject)"
            + "(?:[-._]?(?:name|email|full|short))?))";

    private static final Pattern ANY_PLACEHOLDER =
            Pattern.compile(PLACEHOLDER + "|(?:\\$\\{|@)(?:user\\.name|" + DETAIL + ")[}@]");
    private static final Pattern DETAILS = entries(DETAIL);

    /** Such short keys only describe a commit in a generated file that mentions one. */
    private static final Pattern SHORT_DETAILS = entries(DETAIL + "|author|committer|message|subject|describe|tags?");

    private static final Pattern COMMIT = Pattern.compile("(?i)\\b(?:commit|revision|git\\b|sha\\b)");

    private BuildMetadata() {}

    /** A key with its value: quoted, as an XML element, as a YAML block, or up to the end of its own line. */
    private static Pattern entries(String key) {
        return Pattern.compile("(?m)(?<![\\w./-])(?:" + key + ")(?:\"? *[=:] *\"(?:[^\"\\\\]++|\\\\(?s:.))*+"
                + "|\" *: *\\d+|\"?>[^<]*+(?=</))"
                + "|^( *)(?:" + key + ") *(?:: *[|>].*(?:\\n\\1 .*)*+|[=:].*)");
    }

    /**
     * A text without the author, message, tags and host that a build has filled in. Entries that its source has too
     * stay as they are.
     *
     * @param source empty if the build has generated all of the text
     */
    public static String withoutDetails(String built, String source) {
        if (built.equals(source)) {
            return built;
        }
        String[] lines = built.split("\n", -1);
        String[] template = source.split("\n", -1);
        for (int i = 0; template.length == lines.length && i < lines.length; i++) {
            lines[i] = hasOnly(ANY_PLACEHOLDER, template[i]) ? template[i] : lines[i];
        }
        boolean aboutCommit = source.isEmpty() && COMMIT.matcher(built).find();
        Matcher entry = (aboutCommit ? SHORT_DETAILS : DETAILS).matcher(String.join("\n", lines));
        StringBuilder rest = new StringBuilder();
        while (entry.find()) {
            entry.appendReplacement(rest, source.contains(entry.group()) ? "$0" : "");
        }
        return entry.appendTail(rest).toString();
    }

    /**
     * A text without the commit and the time that a build has filled in. Lines that its source has too stay as they
     * are.
     *
     * @param source empty if the build has generated all of the text
     */
    public static String withoutStamps(String built, String source) {
        String[] lines = built.split("\n", -1);
        String[] template = source.split("\n", -1);
        Set<String> written = new HashSet<>(List.of(template));
        for (int i = 0; i < lines.length; i++) {
            if (!written.contains(lines[i])) {
                boolean onlyStamps = template.length == lines.length && hasOnly(PLACEHOLDER, template[i]);
                lines[i] = onlyStamps ? template[i] : STAMP.matcher(lines[i]).replaceAll("");
            }
        }
        return String.join("\n", lines);
    }

    private static boolean hasOnly(Pattern placeholder, String template) {
        String rest = placeholder.matcher(template).replaceAll("");
        return !rest.equals(template) && !OTHER_PLACEHOLDER.matcher(rest).find();
    }

    /** Whether the resource with this path on the class path is such a file. */
    public static boolean includes(String name) {
        for (String ending : ENDINGS) {
            if (("/" + name).endsWith(ending)) {
                return true;
            }
        }
        return name.startsWith("META-INF/maven/");
    }
}
