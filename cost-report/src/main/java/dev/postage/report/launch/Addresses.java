package dev.postage.report.launch;

import dev.postage.report.runs.Redaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognises hosts, ports and URLs. They stay readable in quoted output, where a wrong one is the likeliest cause of a failure. */
final class Addresses {
    private static final String NUMERIC_HOST = "(?:localhost|\\d{1,3}(?:\\.\\d{1,3}){3}|\\[[\\da-fA-F:]+]|::1?)";
    private static final String NAMED_HOST = "[a-z][a-z\\d-]*+(?:\\.[a-z\\d-]++)*+";
    private static final String HOST = "(?:" + NUMERIC_HOST + "|" + NAMED_HOST + ")";
    private static final String PORT = ":\\d{2,5}";

    /** Matches a list of numeric hosts, which cannot be anything but addresses. */
    private static final Pattern CERTAIN = listOf(NUMERIC_HOST + "(?:" + PORT + ")?");

    /** Matches a list of hosts with ports, each of which could also be a user and a PIN. */
    private static final Pattern LIKELY = listOf(HOST + PORT);

    /** Matches a list of host names with optional ports, which could be any other words too. */
    private static final Pattern POSSIBLE = listOf(HOST + "(?:" + PORT + ")?");

    private static final Pattern HOST_SETTING =
            Pattern.compile("(?i).*(host(name)?|addr(ess|esses)?|server|broker|endpoint|node|bind|listen|url|uri)s?");

    private static final Pattern PORT_SETTING = Pattern.compile("(.*[^A-Za-z]|-D)?(port|PORT)|.*[a-z]Port|PGPORT");

    /** Matches a URL. The groups are the user information, the path and the parameters. */
    private static final Pattern URL = Pattern.compile(
            "[A-Za-z][\\w+:.-]*://(?:(\\S*)@)?" + POSSIBLE.pattern() + "(/[^\\s?;#@]*+)?(?:[?;#]([^\\s@]*+))?");

    /** A token in a path, as in that of a webhook, is longer, or has digits or capitals. */
    private static final Pattern PLAIN_SEGMENT = Pattern.compile("[a-z]{1,12}|.{0,3}");

    private static final Pattern PORT_IN_TEXT =
            Pattern.compile("(?:" + NUMERIC_HOST + "|://" + NAMED_HOST + "):(\\d{2,5})(?![\\w@])");

    private Addresses() {}

    private static Pattern listOf(String address) {
        return Pattern.compile(address + "(?:," + address + ")*");
    }

    /**
     * The parts of an address that could be secrets; empty if the value is not an address.
     *
     * @param name empty if the value has none
     */
    static Optional<List<String>> secretParts(String name, String value) {
        if (Redaction.suggestsSecret(name)) {
            return Optional.empty();
        }
        Matcher url = URL.matcher(value);
        if (url.matches()) {
            Stream<String> path = Stream.ofNullable(url.group(2))
                    .flatMap(text -> Stream.of(text.split("/", -1)))
                    .filter(PLAIN_SEGMENT.asMatchPredicate().negate());
            return Optional.of(Stream.concat(Stream.of(url.group(1), url.group(3)), path)
                    .filter(part -> part != null && !part.isEmpty())
                    .toList());
        }
        return isHostOrPort(name, value) ? Optional.of(List.of()) : Optional.empty();
    }

    private static boolean isHostOrPort(String name, String value) {
        return isCertain(value)
                || (name.isEmpty() && LIKELY.matcher(value).matches())
                || (HOST_SETTING.matcher(name).matches()
                        && POSSIBLE.matcher(value).matches())
                || (PORT_SETTING.matcher(name).matches() && value.matches("\\d{1,5}"));
    }

    /** Whether the text is {@code localhost} or an IP address, with or without a port. */
    static boolean isCertain(String text) {
        return CERTAIN.matcher(text).matches();
    }

    /** The ports of the URLs and IP addresses in a text. */
    static Set<Integer> portsIn(String text) {
        return PORT_IN_TEXT
                .matcher(text)
                .results()
                .map(address -> Integer.valueOf(address.group(1)))
                .collect(Collectors.toSet());
    }
}
