package dev.postage.report.code.directives;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.files.SourceSyntax;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A {@code postage:hot} directive, and a parser for the declaration that begins on its line or below it. */
public record HotDirective(Directive directive) {
    private static final Pattern ANNOTATION = Pattern.compile("@(?!interface\\b)[\\w.:]++");

    /** Matches the modifiers, return type and name of a method. */
    private static final Pattern HEAD = Pattern.compile("([^;={}()]*?)(`[^`]+`|[\\p{L}\\p{N}_$]++)\\s*+\\(");

    /** What may follow the parameters of a method with code. A Kotlin declaration does not end with a semicolon. */
    private static final Pattern BODY =
            Pattern.compile("(?![^{=]*\\b(fun|va[lr]|object|class|interface|init)\\s)[^;{}=]*+[{=]");

    /** A closing brace, or the text up to the next opening one or the end of a statement. */
    private static final Pattern BRACE = Pattern.compile("}|[^{};]++\\{?|\\{");

    private static final Pattern TYPE = Pattern.compile(
            "\\b(?:class|interface|enum|record|object)\\s+(\\w+)|\\b([A-Z][A-Z_0-9]+)\\s*(?:\\(.*\\)\\s*)?\\{");

    private static final Pattern NO_METHOD =
            Pattern.compile("\\b(class|interface|enum|record|object|val|var|return|new|throw|else|assert)\\s|->"
                    + "|(?s)^(?!.*\\bfun\\s).*\\.\\s*$");

    /** The hot directives in some source files, which are given by their paths. */
    public static List<HotDirective> in(Map<String, String> sources) {
        return new Directives(sources)
                .open(Directive.Kind.HOT).stream().map(HotDirective::new).toList();
    }

    /**
     * The declaration that a directive belongs to.
     *
     * @param types the names of the types and enum constants around it, the outermost first
     * @param name as in a class file
     * @param signature from the name to the end of the parameters
     */
    record Declaration(List<String> types, String name, String signature, boolean hasBody) {
        /** Counts the commas outside brackets of any kind. */
        int parameters() {
            String list = signature.substring(signature.indexOf('(') + 1).replace("->", "");
            for (String shorter = ""; !shorter.equals(list); ) {
                shorter = list;
                list = list.replaceAll("<[^<>]*>|\\([^()]*\\)", "");
            }
            return (int) Stream.of(list.split("[,)]", 0))
                    .filter(each -> !each.isBlank())
                    .count();
        }
    }

    /** Parses the declaration that follows the directive; empty if that is not a method or constructor. */
    Optional<Declaration> declaration() {
        String code = codeOf(directive.source());
        Matcher head = HEAD.matcher(code).region(directive.position(), code.length());
        if (!head.lookingAt() || NO_METHOD.matcher(head.group(1)).find()) {
            return Optional.empty();
        }
        String name = head.group(2).replace("`", "");
        boolean constructor = name.equals("constructor")
                || (typesAround(code).contains(name) && !head.group(1).contains("fun "));
        if (head.group(1).isBlank() && !constructor) {
            return Optional.empty();
        }
        int end = afterParentheses(code, head.end() - 1);
        boolean hasBody = BODY.matcher(code).region(end, code.length()).lookingAt();
        return Optional.of(new Declaration(
                typesAround(code),
                constructor ? "<init>" : name,
                code.substring(head.start(2), end).replaceAll("\\s+", " "),
                hasBody));
    }

    private List<String> typesAround(String code) {
        Deque<String> open = new ArrayDeque<>();
        BRACE.matcher(code).region(0, directive.position()).results().forEach(brace -> {
            if (brace.group().equals("}")) {
                open.pollLast();
            } else if (brace.group().endsWith("{")) {
                Matcher type = TYPE.matcher(brace.group());
                open.addLast(type.find() ? Objects.requireNonNullElse(type.group(1), type.group(2)) : "");
            }
        });
        return List.copyOf(open);
    }

    /** The text with spaces in place of its comments, literals and annotations. */
    static String codeOf(String source) {
        String code = SourceSyntax.codeOf(source);
        StringBuilder rest = new StringBuilder(code);
        ANNOTATION.matcher(code).results().forEach(found -> {
            int end = code.startsWith("(", found.end()) ? afterParentheses(code, found.end()) : found.end();
            rest.replace(found.start(), end, " ".repeat(end - found.start()));
        });
        return rest.toString();
    }

    private static int afterParentheses(String code, int open) {
        int end = open;
        int depth = 0;
        do {
            char each = code.charAt(end++);
            depth += each == '(' ? 1 : each == ')' ? -1 : 0;
        } while (depth > 0 && end < code.length());
        return end;
    }

    /** Finds the same declaration in another version of the file, whether or not it has a directive there. */
    Optional<HotDirective> movedTo(String other) {
        String code = codeOf(other);
        return declaration().stream()
                .map(own -> Stream.of(own.signature().split(" ", 0))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("\\s+")))
                .flatMap(signature -> Pattern.compile(signature).matcher(code).results())
                .map(found -> new HotDirective(new Directive(
                        directive.path(), other, Directive.lineStart(other, found.start()), directive.kind())))
                .filter(moved -> moved.declaration().equals(declaration()))
                .findFirst();
    }

    /** Whether a class was compiled from this directive's file, judging by the names of the file, package and class. */
    boolean isSourceOf(CompiledClass type) {
        String topLevel = type.name().replaceAll(".*\\.|\\$.*", "");
        boolean inFile = type.sourceFile().isEmpty()
                ? directive.source().contains(topLevel) && declares(topLevel)
                : type.sourceFile().equals(directive.fileName());
        return inFile && isInPackage(type.name());
    }

    private boolean declares(String type) {
        return TYPE.matcher(codeOf(directive.source())).results().anyMatch(found -> type.equals(found.group(1)));
    }

    boolean isInPackage(String className) {
        return className
                .substring(0, Math.max(0, className.lastIndexOf('.')))
                .equals(SourceSyntax.packageOf(directive.fileName(), directive.source()));
    }
}
