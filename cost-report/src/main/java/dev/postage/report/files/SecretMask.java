package dev.postage.report.files;

import dev.postage.agent.counts.NameMask;
import java.util.BitSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hides secrets in text that Postage quotes, such as the output of a failed program.
 *
 * @param secrets none of them empty; the user information and the query of any URL are hidden too
 */
public record SecretMask(Set<String> secrets) {
    /** Hides only what can be recognised without knowing it. */
    public static final SecretMask URLS = new SecretMask(Set.of());

    private static final String HIDDEN = "***";
    private static final Pattern USER = Pattern.compile("(?<=://)(?!user:password@)[^\\s/]+(?=@)");
    private static final Pattern QUERY = Pattern.compile("(://[^\\s?;]{0,500}+[?;])[^\\s'\")]+");

    /** The hash of a commit, or a word that is short enough to be a name such as {@code Utf8ToUtf16Le}. */
    private static final Pattern SHOWN_TOKEN = Pattern.compile("[0-9a-f]{40}|.{0,15}");

    /** A shorter secret may be part of another word or number by chance. */
    private static final int DISTINCTIVE_LENGTH = 6;

    public SecretMask {
        secrets = Set.copyOf(secrets);
    }

    /** The text with three asterisks in place of each secret, and of each word that looks like a token. */
    public String apply(String text) {
        String masked = applyToKnown(text);
        for (String token : NameMask.tokensIn(masked)) {
            masked = SHOWN_TOKEN.matcher(token).matches() ? masked : masked.replace(token, HIDDEN);
        }
        return masked;
    }

    /** Leaves unknown tokens alone, for a text that is parsed or identifies something. */
    public String applyToKnown(String text) {
        // secrets may overlap, so all are found before any is replaced
        BitSet hidden = new BitSet();
        for (String secret : secrets) {
            hideShortened(text, secret, hidden);
            for (int start = text.indexOf(secret); start >= 0; start = text.indexOf(secret, start + 1)) {
                int end = start + secret.length();
                if (secret.length() >= DISTINCTIVE_LENGTH || !(isInWord(text, start - 1) || isInWord(text, end))) {
                    hidden.set(start, end);
                }
            }
        }
        String masked = USER.matcher(without(text, hidden)).replaceAll(HIDDEN);
        return QUERY.matcher(masked).replaceAll("$1" + HIDDEN);
    }

    /**
     * Hides the start of a secret before an ellipsis. A long message may have been cut off in the middle of a secret.
     */
    private static void hideShortened(String text, String secret, BitSet hidden) {
        for (int end = text.indexOf("..."); end >= 0; end = text.indexOf("...", end + 1)) {
            for (int length = Math.min(end, secret.length() - 1); length > 3; length--) {
                if (text.regionMatches(end - length, secret, 0, length)) {
                    hidden.set(end - length, end);
                }
            }
        }
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetterOrDigit(text.charAt(index));
    }

    private static String without(String text, BitSet hidden) {
        StringBuilder masked = new StringBuilder();
        int start = 0;
        for (int end = hidden.nextSetBit(0); end >= 0; end = hidden.nextSetBit(start)) {
            masked.append(text, start, end).append(HIDDEN);
            start = hidden.nextClearBit(end);
        }
        return masked.append(text, start, text.length()).toString();
    }

    @Override
    public String toString() {
        return secrets.size() + " secrets";
    }
}
