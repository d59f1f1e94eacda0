package dev.postage.report.code.directives;

import dev.postage.report.files.SourceSyntax;
import dev.postage.report.files.Spelling;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A source comment for Postage, such as {@code postage:hot}, or one that looks like an attempt at it. This class parses
 * all kinds.
 *
 * @param path the file's path, with forward slashes
 * @param source the text of that file, whose lines end with a line feed
 * @param position the offset in {@code source} at which the directive's line starts
 */
public record Directive(String path, String source, int position, Kind kind) {
    /** The extensions of the files to search. They include languages whose directives only get a warning. */
    public static final List<String> EXTENSIONS =
            List.of("java kt groovy scala kts aj xtend clj cljc js ts py rb go rs c cpp cs".split(" ", 0));

    /** A POSIX extended regular expression that, ignoring case, matches every line with a directive and few others. */
    public static final String CLUE = "postage *:|(^|[/*#;])[^a-z\"]*postage[^a-z/]|p[a-z]{4,7}: ?(hot|ignore)"
            + "|postage(hot|ignore)|(hot|ignore) *: *postage|p[^ -~]o[^ -~]s[^ -~]t"; // UTF-16

    /**
     * Matches a word that may be "postage", and the word after it. A closing quote or tag after those means that the
     * comment only mentions a directive.
     */
    private static final Pattern WORDS = Pattern.compile("(?im)(?<start>^[\\h/*#;@]*+)?\\b(?<name>p[a-z]{4,7})"
            + "(?=(?<gap>[\\h:=_-]++|\\.)(?<word>[a-z]++(?:-\\w++)*+)(?![`'\"}<])(?<more>\\h++\\w)?)");

    /** Matches a comment that consists only of a directive's words, with any punctuation. */
    private static final Pattern BARE =
            Pattern.compile("(?i)\\W*+(postage\\W*+(hot|ignore)|(hot|ignore) *: *postage)\\W*+");

    private static final Pattern FOREIGN_COMMENT = Pattern.compile("(?m)(?://|/\\*|#|;;|^\\h*+\\*).*");

    /** Matches a line that has only closing brackets, or the header of a type or method. */
    private static final Pattern NO_STATEMENT = Pattern.compile("[\\s});]*+|(?:[\\w\\s]*\\b"
            + "(?:package|import|class|interface|enum|public|protected|private|void|fun)\\s"
            + "|\\s*+(?!(?:else|new|return|throw)\\b)\\w[\\w.<>\\[\\]]*+ \\w++\\((?=.*\\{))[^={]*+\\{?\\s*+");

    /** What a directive asks for. */
    public enum Kind {
        HOT,
        IGNORE,
        MISSPELT,
        OTHER_LANGUAGE
    }

    /** The directives in a file, from top to bottom. */
    public static List<Directive> in(String path, String text) {
        String source = normalised(text);
        boolean readable = SourceSyntax.isSource(path);
        Stream<MatchResult> comments = readable
                ? SourceSyntax.commentsIn(source)
                : FOREIGN_COMMENT.matcher(source).results();
        List<Directive> directives = new ArrayList<>();
        comments.forEach(comment -> {
            int known = directives.size();
            for (Matcher words = WORDS.matcher(comment.group()); words.find(); ) {
                int line = lineStart(source, comment.start() + words.start());
                kindOf(words)
                        .ifPresent(it ->
                                directives.add(new Directive(path, source, line, readable ? it : Kind.OTHER_LANGUAGE)));
            }
            if (directives.size() == known && BARE.matcher(comment.group()).matches()) {
                directives.add(new Directive(path, source, lineStart(source, comment.start()), Kind.MISSPELT));
            }
        });
        return directives;
    }

    /** Drops a byte order mark and the zero bytes of UTF-16, and ends each line with a line feed. */
    static String normalised(String text) {
        return text.replaceAll("[\\x00\\uFEFF\\uFFFD]", "").replaceAll("\r\n?", "\n");
    }

    /** Empty for prose, such as "Postage: not included" in a shop. */
    private static Optional<Kind> kindOf(Matcher words) {
        String name = lowerCase(words.group("name"));
        String word = lowerCase(words.group("word"));
        boolean first = words.group("start") != null;
        boolean last = words.group("more") == null;
        boolean joined = words.group("gap").equals(":");
        boolean colon = words.group("gap").matches("\\h*:\\h*");
        boolean prefix = name.equals("postage") && colon;
        if (prefix && word.equals("hot") && first) {
            return Optional.of(Kind.HOT);
        }
        // other tools want their own directives first, so this one may appear anywhere in a comment
        if (prefix && word.equals("ignore") && (first || joined || last)) {
            return Optional.of(Kind.IGNORE);
        }
        boolean similar = (name.equals("postage") || (colon && Spelling.distance(name, "postage") <= 2))
                && Stream.of("hot", "ignore")
                        .anyMatch(known -> isAnagram(word, known) || (last && isNear(word, known)));
        boolean meant = (prefix && joined && first) || (similar && (first || joined || (colon && last)));
        return meant ? Optional.of(Kind.MISSPELT) : Optional.empty();
    }

    private static String lowerCase(String word) {
        return word.chars()
                .map(Character::toLowerCase)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static boolean isAnagram(String word, String known) {
        return Arrays.equals(
                word.chars().sorted().toArray(), known.chars().sorted().toArray());
    }

    private static boolean isNear(String word, String known) {
        return word.startsWith(known) || Spelling.distance(word, known) <= known.length() / 3;
    }

    static int lineStart(String source, int position) {
        return source.lastIndexOf('\n', position - 1) + 1;
    }

    /**
     * Whether this directive suppresses the advice on a line. It applies to its own line, or else to the next with
     * code.
     */
    public boolean silences(int line) {
        return kind == Kind.IGNORE
                && line == line() + codeLines().takeWhile(String::isBlank).count();
    }

    /** Whether this directive suppresses advice, and applies to a line that can get any. */
    boolean silencesStatement() {
        if (kind != Kind.IGNORE) {
            return false;
        }
        String next = codeLines().dropWhile(String::isBlank).findFirst().orElse("");
        return !NO_STATEMENT.matcher(next).matches();
    }

    private Stream<String> codeLines() {
        return HotDirective.codeOf(source).substring(position).lines();
    }

    String fileName() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** The line number, from 1. */
    int line() {
        return 1 + (int) source.substring(0, position).lines().count();
    }

    /** The file name and line, such as {@code Decoder.java:12}. */
    String place() {
        return fileName() + ":" + line();
    }
}
