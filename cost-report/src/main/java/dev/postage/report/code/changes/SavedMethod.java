package dev.postage.report.code.changes;

import dev.postage.report.code.classes.Digest;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.SourceNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a baseline keeps of a {@link MethodCode}. Of the tests' own methods it keeps only the name and the digest.
 *
 * @param name its {@linkplain SourceNames stable} name; overloads share it
 * @param overload as in {@link SavedCode#overload}. It gives the method a place in the file, and is never compared
 * @param exact the digest of its {@link MethodCode.Exact}; empty for test code, and if it is unknown
 * @param cost what it cost in all tests together; empty if only some tests ran. It includes the callees if it has the
 *     number of calls
 */
public record SavedMethod(
        String name, String overload, String digest, String exact, Tokens tokens, Optional<Counts> cost) {

    static final Comparator<SavedMethod> ORDER = Comparator.comparing(SavedMethod::name)
            .thenComparing(SavedMethod::digest)
            .thenComparing(SavedMethod::exact);

    /**
     * The short digests that show which parts of a method have changed.
     *
     * @param lines the tokens of its lines, one after the other
     * @param calls the tokens of its calls and allocations, one after the other
     */
    public record Tokens(String lines, String calls) {
        static final Tokens NONE = new Tokens("", "");

        public Tokens {
            lines = lines.intern();
            calls = calls.intern();
        }
    }

    public SavedMethod {
        // these repeat across a baseline's many thousand methods
        name = SourceNames.stable(name).intern(); // older baselines have AspectJ's numbers
        digest = digest.intern();
    }

    static SavedMethod of(MethodCode method, String overload, Optional<Counts> cost) {
        String name = SourceNames.stable(method.key().name());
        String exact = method.exact().map(MethodCode.Exact::digest).orElse("");
        if (method.ofTests() || method.lines().isEmpty()) {
            Optional<Counts> ofLibrary = name.equals(MethodCode.LIBRARY) ? cost : Optional.empty();
            return new SavedMethod(name, overload, method.digest(), exact, Tokens.NONE, ofLibrary);
        }
        Tokens tokens = new Tokens(String.join("", method.lineTokens()), String.join("", method.calls()));
        return new SavedMethod(name, overload, method.digest(), exact, tokens, cost);
    }

    /** A method of which only the name and the digest are known. */
    public static SavedMethod outline(String name, String overload, String digest) {
        return new SavedMethod(name, overload, digest, "", Tokens.NONE, Optional.empty());
    }

    /** Whether it was saved by a run of only some tests, so that the entries of the others may predate it. */
    boolean isProvisional() {
        return !tokens.lines.isEmpty() && cost.isEmpty();
    }

    boolean hasNameOf(MethodCode method) {
        return name.equals(SourceNames.stable(method.key().name()));
    }

    List<String> lineTokens() {
        return split(tokens.lines);
    }

    List<String> callTokens() {
        return split(tokens.calls);
    }

    private static List<String> split(String text) {
        return IntStream.range(0, text.length() / Digest.TOKEN)
                .mapToObj(index -> text.substring(index * Digest.TOKEN, (index + 1) * Digest.TOKEN))
                .toList();
    }
}
