package dev.postage.codec.amqp;

import dev.postage.codec.amqp.type.HeaderField;
import dev.postage.codec.amqp.type.PropertyField;
import dev.postage.codec.amqp.type.SectionKind;
import dev.postage.codec.bytes.Octets;

/**
 * The fast path for scanning: finds sections that are in a byte array and have the usual encoding and order, shown
 * below. It never reports an error. At the first byte that does not fit, it leaves the rest to {@link SectionReader}.
 *
 * <pre>
 *  00 53 70  c0 size count ..   header, at most 5 fields
 *  00 53 71  c1 size count ..   delivery-annotations, an even count
 *  00 53 72  c1 size count ..   message-annotations
 *  00 53 73  c0 size count ..   properties, at most 13 fields
 *  00 53 74  c1 size count ..   application-properties
 *  00 53 75  a0 size ..         data
 * </pre>
 */
final class UsualSections {
    // their places, as constants because they are read with every message
    private static final int HEADER = 0;
    private static final int DELIVERY_ANNOTATIONS = 1;
    private static final int MESSAGE_ANNOTATIONS = 2;
    private static final int PROPERTIES = 3;
    private static final int APPLICATION_PROPERTIES = 4;
    private static final int DATA = 5;

    private static final byte LIST = (byte) 0xc0;
    private static final byte MAP = (byte) 0xc1;
    private static final byte BINARY = (byte) 0xa0;

    /** Where the value begins. */
    private static final int VALUE_AT = 3;

    /** Behind the size, where what it counts begins. */
    private static final int SIZED_AT = 5;

    private UsualSections() {}

    /** Puts the sections it finds; returns where the first one begins that it leaves, or the end. */
    static int find(Octets in, Places places) {
        if (!in.isArray()) {
            return 0;
        }
        byte[] octets = in.array();
        int base = in.arrayOffset(0);
        int to = base + in.length();
        int at = put(places, HEADER, base, base, listEnd(octets, base, to, HEADER, HeaderField.count()));
        at = put(places, DELIVERY_ANNOTATIONS, base, at, mapEnd(octets, at, to, DELIVERY_ANNOTATIONS));
        at = put(places, MESSAGE_ANNOTATIONS, base, at, mapEnd(octets, at, to, MESSAGE_ANNOTATIONS));
        at = put(places, PROPERTIES, base, at, listEnd(octets, at, to, PROPERTIES, PropertyField.count()));
        at = put(places, APPLICATION_PROPERTIES, base, at, mapEnd(octets, at, to, APPLICATION_PROPERTIES));
        at = put(places, DATA, base, at, dataEnd(octets, at, to, DATA));
        return at - base;
    }

    private static int put(Places places, int place, int base, int at, int end) {
        if (end > at) {
            places.put(place, at - base, at - base + VALUE_AT, end - base);
        }
        return end;
    }

    private static int listEnd(byte[] octets, int at, int to, int place, int most) {
        if (!isHead(octets, at, to, place, LIST)) {
            return at;
        }
        int size = octets[at + 4] & 0xff;
        int count = octets[at + SIZED_AT] & 0xff;
        return count < size && count <= most && size <= to - at - SIZED_AT ? at + SIZED_AT + size : at;
    }

    private static int mapEnd(byte[] octets, int at, int to, int place) {
        if (!isHead(octets, at, to, place, MAP)) {
            return at;
        }
        int size = octets[at + 4] & 0xff;
        int count = octets[at + SIZED_AT] & 0xff;
        return count < size && (count & 1) == 0 && size <= to - at - SIZED_AT ? at + SIZED_AT + size : at;
    }

    private static int dataEnd(byte[] octets, int at, int to, int place) {
        if (!isHead(octets, at, to, place, BINARY)) {
            return at;
        }
        int size = octets[at + 4] & 0xff;
        return size <= to - at - SIZED_AT ? at + SIZED_AT + size : at;
    }

    private static boolean isHead(byte[] octets, int at, int to, int place, byte code) {
        return to - at > SIZED_AT
                && octets[at + 2] == SectionKind.FIRST_CODE + place
                && octets[at + VALUE_AT] == code
                && octets[at] == 0
                && octets[at + 1] == 0x53;
    }
}
