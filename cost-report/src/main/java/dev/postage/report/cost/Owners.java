package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.OwnCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Attributes each class to an owner, such as the application, a library or the JDK, by the longest matching prefix of
 * its name. The work of a JDK class belongs to the JDK, whoever called it.
 *
 * @param prefixes class name prefixes by owner, in the order in which owners are reported
 * @param own classes that belong to the {@linkplain #APPLICATION application} whatever their prefix
 */
public record Owners(Map<String, List<String>> prefixes, Optional<OwnCode> own) {

    /** The owner of the classes that no prefix matches and that are known not to be the program's own. */
    public static final String OTHER_LIBRARIES = "other libraries";

    /** The owner of every other class that no prefix matches. */
    public static final String APPLICATION = "application";

    /** The owner of the JDK's classes in the {@linkplain #standard() standard rules}. */
    public static final String JDK = "JDK";

    /**
     * @throws IllegalArgumentException if two owners claim one prefix; the message names the prefix and both owners
     */
    public Owners {
        LinkedHashMap<String, List<String>> copy = new LinkedHashMap<>();
        prefixes.forEach((owner, list) -> copy.put(owner, List.copyOf(list)));
        requireDistinct(copy);
        prefixes = Collections.unmodifiableMap(copy);
    }

    /** The rules used when a configuration has none. */
    public static Owners standard() {
        LinkedHashMap<String, List<String>> rules = new LinkedHashMap<>();
        rules.put(APPLICATION, List.of());
        rules.put("framework", StandardPrefixes.FRAMEWORK);
        rules.put("client library", StandardPrefixes.CLIENT_LIBRARY);
        rules.put("codec", StandardPrefixes.CODEC);
        rules.put(JDK, StandardPrefixes.JDK);
        return new Owners(rules, Optional.empty());
    }

    /** The standard rules with a program's own code as the application. Rules that a user wrote stay as they are. */
    public Owners with(OwnCode code) {
        return prefixes.equals(standard().prefixes) ? new Owners(prefixes, Optional.of(code)) : this;
    }

    /** The owner of a class. */
    public String ownerOf(String className) {
        // a profile's native code, such as [libjvm], only looks like a class in the default package
        if (own.isPresent() && own.get().contains(className) && !className.startsWith("[")) {
            return APPLICATION;
        }
        String owner = own.filter(code -> !code.prefixes().isEmpty()).isPresent() ? OTHER_LIBRARIES : APPLICATION;
        int longest = -1;
        for (Map.Entry<String, List<String>> rule : prefixes.entrySet()) {
            for (String prefix : rule.getValue()) {
                if (prefix.length() > longest && className.startsWith(prefix)) {
                    longest = prefix.length();
                    owner = rule.getKey();
                }
            }
        }
        return owner;
    }

    /** Splits counts per method among all owners, in the order of the rules. Each rule's owner is listed even if it costs nothing. */
    public Map<String, Counts> split(Map<MethodKey, Counts> methods) {
        LinkedHashMap<String, Counts> shares = new LinkedHashMap<>();
        prefixes.keySet().forEach(owner -> shares.put(owner, Counts.ZERO));
        methods.forEach((method, counts) -> shares.merge(ownerOf(method.className()), counts, Counts::plus));
        return Collections.unmodifiableMap(shares);
    }

    private static void requireDistinct(Map<String, List<String>> prefixes) {
        Map<String, String> claimed = new LinkedHashMap<>();
        List<String> problems = new ArrayList<>();
        prefixes.forEach((owner, list) -> list.forEach(prefix -> {
            String other = claimed.putIfAbsent(prefix, owner);
            if (other != null && !other.equals(owner)) {
                problems.add("prefix '" + prefix + "' belongs to '" + other + "' and to '" + owner + "'");
            }
        }));
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(
                    String.join(", ", problems) + ". A prefix can have only one owner, so remove it from the other");
        }
    }
}
