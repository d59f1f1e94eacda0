package dev.postage.agent.library.request;

import java.util.regex.Pattern;

/**
 * Makes the names of queues, topics and endpoints fit for rows, by hiding what differs between runs and what is secret. Only programs
 * that receive messages initialise this class, so no others load the JDK's regular expressions because of it.
 */
final class Destinations {

    private static final String UUID = "\\p{XDigit}{8}([-_]\\p{XDigit}{4}){3}[-_]\\p{XDigit}{12}";
    private static final String ANONYMOUS = "(?<=\\.gen-|\\.anonymous\\.).+";

    /** What brokers and applications generate to make the name of a temporary queue unique. Baselines rely on exactly this rule. */
    private static final Pattern GENERATED_QUEUE = Pattern.compile(ANONYMOUS + "|" + UUID + "|^$");

    /** Also the ids of JMS, hashes, timestamps, and the numbers that Kafka Streams gives to the steps of a topology. */
    private static final Pattern GENERATED =
            Pattern.compile(ANONYMOUS + "|" + UUID + "|\\bID[:_].+|\\p{XDigit}{16,}|\\d{6,}");

    /** A server's address depends on the environment, and its port may differ in each run. */
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^]]*]|[\\w.-]*):\\d+(?![\\w:.-])");

    private static final Pattern PARAMETERS = Pattern.compile("[?;#].*", Pattern.DOTALL);

    private Destinations() {}

    static String rabbitQueue(String queue) {
        return GENERATED_QUEUE.matcher(queue).replaceAll("*");
    }

    /** The name without any parameters, and with {@code *} for each generated part. */
    static String stable(String name) {
        return GENERATED.matcher(withoutParameters(name)).replaceAll("*");
    }

    /** The scheme and path of a Camel endpoint, such as {@code seda:orders}. */
    static String endpoint(String uri) {
        int colon = uri.indexOf(':');
        String scheme = uri.substring(0, colon + 1);
        String rest = uri.substring(uri.startsWith("//", colon + 1) ? colon + 3 : colon + 1);
        String path = withoutParameters(rest);
        if (path.contains(":") && rest.indexOf('@', path.length()) >= 0) {
            // the path may end in the middle of a password
            return scheme.concat("*");
        }
        path = path.substring(path.lastIndexOf('@') + 1);
        return scheme.concat(stable(scheme.startsWith("file") ? folderName(path) : withoutAddress(path)));
    }

    private static String withoutParameters(String name) {
        return PARAMETERS.matcher(name).replaceFirst("");
    }

    private static String withoutAddress(String path) {
        return ADDRESS.matcher(path).replaceAll("*");
    }

    /** The folders above it differ between machines. */
    private static String folderName(String path) {
        String folder = path.replace('\\', '/');
        int end = folder.endsWith("/") ? folder.length() - 1 : folder.length();
        return folder.substring(folder.lastIndexOf('/', end - 1) + 1, end);
    }
}
