package dev.postage.codec.amqp.cli;

import dev.postage.codec.amqp.Entries;
import dev.postage.codec.amqp.Key;
import dev.postage.codec.amqp.Scan;
import dev.postage.codec.amqp.type.AmqpType;
import dev.postage.codec.amqp.type.PropertyField;
import dev.postage.codec.amqp.wire.Cursor;
import dev.postage.codec.bytes.CodecException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognises passwords and tokens by their place, name or form. People paste what {@code inspect} prints into bug
 * reports.
 */
final class Credentials {
    static final String HIDDEN = "***";

    /** According to RFC 4422. */
    private static final Pattern MECHANISM = Pattern.compile("[A-Z0-9_-]{1,20}");

    /** An optional identity, a user and a password, according to RFC 4616. */
    private static final Pattern SASL_PLAIN =
            Pattern.compile("\\P{Cntrl}{0,255}\\x00\\P{Cntrl}{2,255}\\x00\\P{Cntrl}{2,}");

    /** Not every token is a secret: Azure Service Bus identifies a delivery by its lock token. */
    private static final Pattern SECRET_NAME = Pattern.compile("(?i)passw|secret|authorization|api.?key|access.?key"
            + "|(^|access|auth|bearer|refresh|sas|security)[-_.]?token$");

    /** The nodes of claims-based security and of RabbitMQ's management API, which take a token as a message's body. */
    private static final Set<String> TOKEN_NODES = Set.of("$cbs", "/auth/tokens");

    private static final Key OPERATION = Key.of("operation");

    /**
     * A credential within a text.
     *
     * @param sign is in every such text, and much quicker to search for than the pattern
     * @param pattern its first group is what comes before the secret
     */
    private record Form(String sign, Pattern pattern) {
        Form(String sign, String pattern) {
            this(sign, Pattern.compile(pattern));
        }
    }

    private static final List<Form> FORMS = List.of(
            // a shared access signature, and the key in a connection string
            new Form("sig=", "([ &?]sig=)[^&\\s\"]++"),
            new Form("SharedAccessKey=", "(SharedAccessKey=)[^;\\s\"]++"),
            // a JSON Web Token
            new Form("eyJ", "(?<![\\w-])()eyJ[\\w-]++\\.[\\w-]*+\\.[\\w.-]++"),
            // the password in a URL
            new Form("://", "(://[^/:@\\s]*+:)[^/@\\s]++(?=@)"));

    private Credentials() {}

    /** The text with the credentials in it replaced by {@link #HIDDEN}. */
    static String hiddenIn(String text) {
        if (text.indexOf(0) >= 0 && SASL_PLAIN.matcher(text).matches()) {
            return HIDDEN;
        }
        String shown = text;
        for (Form form : FORMS) {
            if (shown.contains(form.sign())) {
                shown = form.pattern().matcher(shown).replaceAll("$1" + HIDDEN);
            }
        }
        return shown;
    }

    static boolean areIn(byte[] octets) {
        String text = new String(octets, StandardCharsets.ISO_8859_1);
        return !hiddenIn(text).equals(text);
    }

    /** Whether the key that a cursor stands on says that its value is a secret. */
    static boolean isSecretName(Cursor key) {
        return SECRET_NAME.matcher(text(key)).find();
    }

    /** Damage can move a password into any field of a SASL frame, so only those with the expected form are harmless. */
    static boolean isHarmlessInSasl(String field, Cursor value) {
        boolean isMechanism = value.type() == AmqpType.SYMBOL
                && MECHANISM.matcher(text(value)).matches();
        return switch (field) {
            case "sasl-server-mechanisms" -> isMechanism || value.type() == AmqpType.ARRAY;
            case "mechanism" -> isMechanism;
            case "code" -> value.type() == AmqpType.UBYTE;
            default -> false;
        };
    }

    /** Whether the message asks its peer to accept its body as a token. */
    static boolean isTokenRequest(Scan scan) throws CodecException {
        Entries application = scan.applicationProperties();
        if (application.find(OPERATION) && text(application.cursor()).equals("put-token")) {
            return true;
        }
        return TOKEN_NODES.contains(property(scan, PropertyField.TO))
                || property(scan, PropertyField.SUBJECT).equals("set-token");
    }

    private static String property(Scan scan, PropertyField field) throws CodecException {
        return scan.properties().has(field) ? text(scan.properties().value(field)) : "";
    }

    /** Empty unless the value is a string or symbol. Unlike the decoder, this accepts one that is damaged. */
    private static String text(Cursor value) {
        if (value.type() != AmqpType.STRING && value.type() != AmqpType.SYMBOL) {
            return "";
        }
        return new String(value.octets().copy(value.contentOffset(), value.contentLength()), StandardCharsets.UTF_8);
    }
}
