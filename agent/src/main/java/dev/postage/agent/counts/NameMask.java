package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Hides credentials in the names that a program chooses, such as those of its dynamic tests, threads and files. A name
 * must be the same on every machine to be found in a baseline, so this hides nothing that could be part of it by
 * chance. It runs in the measured JVM, and therefore uses no regular expressions. Not thread-safe.
 */
public final class NameMask {
    private static final int MIN_VALUE_LENGTH = 8;
    private static final int MIN_TOKEN_LENGTH = 12;

    /** The words and numbers of a token have about two characters on average, and those of a class name over four. */
    private static final int RANDOM_WORD_LENGTH = 3;

    private final List<String> secrets = new ArrayList<>();

    /** Knows this JVM's environment variables and system properties. */
    static NameMask ofThisJvm() {
        NameMask mask = new NameMask();
        try {
            for (Map.Entry<String, String> variable : System.getenv().entrySet()) {
                mask.add(variable.getKey(), variable.getValue());
            }
            for (String name : System.getProperties().stringPropertyNames()) {
                mask.add(name, System.getProperty(name, ""));
            }
        } catch (SecurityException denied) {
            // what the agent may not read, the program may not read either
        }
        return mask;
    }

    void add(String name, String value) {
        if (value.startsWith("/") || value.startsWith(":\\", 1)) {
            return;
        }
        if (HarmlessValues.suggestsSecret(name)) {
            String lower = name.toLowerCase(Locale.ROOT);
            // a routing key or a product code is often a name like "orders.created"
            addUnlessWord(value, lower.endsWith("key") || lower.endsWith("code") ? "_.-/" : "_");
        }
        int colon = value.indexOf(':', value.indexOf("://") + 1);
        if (value.contains("://") && colon >= 0 && colon < value.lastIndexOf('@')) {
            addUnlessWord(value.substring(colon + 1, value.lastIndexOf('@')), "_");
        }
        secrets.addAll(tokensIn(value));
    }

    private void addUnlessWord(String value, String joiners) {
        for (int i = 0; i < value.length() && value.length() >= MIN_VALUE_LENGTH; i++) {
            if (!Character.isLetter(value.charAt(i)) && joiners.indexOf(value.charAt(i)) < 0) {
                // it may contain a token, which must not be replaced first
                secrets.add(0, value);
                return;
            }
        }
    }

    String apply(String name) {
        String masked = withoutUrlPassword(name);
        for (int i = 0; i < secrets.size(); i++) {
            masked = masked.replace(secrets.get(i), HarmlessValues.HIDDEN);
        }
        return masked;
    }

    /** Clients often name their threads after the address that they connect to. */
    private static String withoutUrlPassword(String name) {
        int user = name.indexOf("://") + "://".length();
        int colon = name.indexOf(':', user);
        int at = name.indexOf('@', user);
        if (!name.contains("://") || colon < 0 || at < colon) {
            return name;
        }
        String credentials = name.substring(user, at);
        if (credentials.contains("/") || credentials.contains(" ")) {
            return name;
        }
        return name.substring(0, colon + 1).concat(HarmlessValues.HIDDEN).concat(name.substring(at));
    }

    /** The runs of at least 12 letters and digits that look random: read as camel case, they have very short words. */
    public static List<String> tokensIn(String text) {
        List<String> tokens = new ArrayList<>();
        int start = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end == text.length() || text.charAt(end) > 'z' || !Character.isLetterOrDigit(text.charAt(end))) {
                if (end - start >= MIN_TOKEN_LENGTH && looksRandom(text.substring(start, end))) {
                    tokens.add(text.substring(start, end));
                }
                start = end + 1;
            }
        }
        return tokens;
    }

    private static boolean looksRandom(String run) {
        int words = 1;
        boolean hasDigit = false;
        for (int i = 1; i < run.length(); i++) {
            boolean numberEdge = Character.isDigit(run.charAt(i - 1)) != Character.isDigit(run.charAt(i));
            boolean besideLowerCase = Character.isLowerCase(run.charAt(i - 1))
                    || (i + 1 < run.length() && Character.isLowerCase(run.charAt(i + 1)));
            words += numberEdge || (Character.isUpperCase(run.charAt(i)) && besideLowerCase) ? 1 : 0;
            hasDigit |= numberEdge;
        }
        return run.length() <= RANDOM_WORD_LENGTH * words && (hasDigit || run.length() >= 2 * MIN_TOKEN_LENGTH);
    }
}
