package dev.postage.codec.amqp;

import dev.postage.codec.amqp.type.SectionKind;
import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.bytes.Octets;
import java.nio.ByteBuffer;

/**
 * Finds the sections of a message in one pass and checks them against the grammar below. Fields and entries are only
 * decoded on request, and the body never is. The results refer to the caller's bytes, which must not change while they
 * are in use. An instance is reusable and allocates nothing per message. Not thread-safe.
 *
 * <pre>
 *  header? delivery-annotations? message-annotations?                              may change on the way
 *  properties? application-properties? (data+ | amqp-sequence+ | amqp-value)       the bare message, never changed
 *  footer?
 * </pre>
 */
public final class Scan {
    private final Limits limits;
    private final Octets in = new Octets();
    private final SectionReader section;
    private final Places places = new Places();
    private final Header header;
    private final Properties properties;
    private final Entries deliveryAnnotations;
    private final Entries messageAnnotations;
    private final Entries applicationProperties;
    private final Entries footer;
    /** Tells whether what was found in a section is of the message that is looked at. */
    private long number;

    /** A scan with the default limits. */
    public Scan() {
        this(Limits.DEFAULT);
    }

    /** A scan that refuses what exceeds the limits. */
    public Scan(Limits limits) {
        this.limits = limits;
        section = new SectionReader(in, limits.depth());
        header = new Header(this);
        properties = new Properties(this);
        deliveryAnnotations = new Entries(this, SectionKind.DELIVERY_ANNOTATIONS);
        messageAnnotations = new Entries(this, SectionKind.MESSAGE_ANNOTATIONS);
        applicationProperties = new Entries(this, SectionKind.APPLICATION_PROPERTIES);
        footer = new Entries(this, SectionKind.FOOTER);
    }

    /** Finds the sections of a whole array; throws where the first octet is that breaks the grammar. */
    public void scan(byte[] message) throws CodecException {
        scan(message, 0, message.length);
    }

    /** Finds the sections of a part of an array; offsets count from the part's beginning. */
    public void scan(byte[] message, int offset, int length) throws CodecException {
        in.wrap(message, offset, length);
        scan();
    }

    /** Finds the sections of what remains in a buffer, which keeps its position and limit. */
    public void scan(ByteBuffer message) throws CodecException {
        in.wrap(message);
        scan();
    }

    /** Finds the sections of what a window holds. */
    public void scan(Octets message) throws CodecException {
        in.wrap(message);
        scan();
    }

    private void scan() throws CodecException {
        clear();
        int to = in.length();
        if (to > limits.size()) {
            throw new CodecException(limits.size(), "at most " + limits.size() + " octets", to + " octets");
        }
        places.find(in, section, limits.sections());
    }

    private void clear() {
        places.clear();
        number++;
    }

    /** Begins taking over the places of sections that are known already, as of a stored message. */
    Places beginPlaces(Octets message) {
        in.wrap(message);
        clear();
        return places;
    }

    /**
     * Goes through everything but the body, so that nothing read later can turn out to be broken: fields of header and
     * properties, entries of all maps. Types and texts are not looked at.
     */
    public void check() throws CodecException {
        header.check();
        properties.check();
        deliveryAnnotations.check();
        messageAnnotations.check();
        applicationProperties.check();
        footer.check();
    }

    /** Another one for each message. */
    long number() {
        return number;
    }

    /** Whether the message has a section of a kind. */
    public boolean has(SectionKind kind) {
        return places.has(kind);
    }

    /** Where the first section of a kind begins; the message must have one. */
    public int offset(SectionKind kind) {
        return places.offset(kind);
    }

    /** Where the last section of a kind ends; the message must have one. */
    public int end(SectionKind kind) {
        return places.end(kind);
    }

    /** Where the value of the first section of a kind begins; the message must have one. */
    public int value(SectionKind kind) {
        return places.value(kind);
    }

    /** The kind of the body. */
    public SectionKind body() {
        return places.body();
    }

    /** How many sections the body has. */
    public int bodySections() {
        return places.bodySections();
    }

    /** Where the bare message begins. */
    public int bareFrom() {
        return places.bareFrom();
    }

    /** Where the bare message ends. */
    public int bareTo() {
        return places.bareTo();
    }

    /** The octets of the message. */
    public Octets octets() {
        return in;
    }

    /** The limits messages are checked against. */
    public Limits limits() {
        return limits;
    }

    /** The fields of the header. */
    public Header header() {
        return header;
    }

    /** The fields of the properties. */
    public Properties properties() {
        return properties;
    }

    /** Annotations for the next hop. */
    public Entries deliveryAnnotations() {
        return deliveryAnnotations;
    }

    /** Annotations that go along with the message. */
    public Entries messageAnnotations() {
        return messageAnnotations;
    }

    /** The properties of the application. */
    public Entries applicationProperties() {
        return applicationProperties;
    }

    /** The entries of the footer. */
    public Entries footer() {
        return footer;
    }
}
