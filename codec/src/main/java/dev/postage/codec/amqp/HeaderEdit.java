package dev.postage.codec.amqp;

import dev.postage.codec.amqp.type.AmqpType;
import dev.postage.codec.amqp.type.HeaderField;
import dev.postage.codec.amqp.type.SectionKind;
import dev.postage.codec.amqp.wire.Cursor;
import dev.postage.codec.amqp.wire.FormatCode;
import dev.postage.codec.amqp.wire.ValueWriter;
import dev.postage.codec.bytes.CodecException;

/** The header fields to change, with their new values. */
final class HeaderEdit {
    /** A bit for each field. */
    private static final int ALL = (1 << HeaderField.count()) - 1;

    private static final long NULL = FormatCode.NULL.octet();

    /** The encoded values, each in the lowest octets of a number: five at most, and the first one is never 0. */
    private final long[] values = new long[HeaderField.count()];
    /** Bits of the fields that are set, to null too. */
    private int edited;

    /** Bits of the fields that are set to something. */
    private int present;

    private int changes;

    void clear() {
        edited = 0;
        present = 0;
        changes++;
    }

    /** Whether nothing is taken over from the header that is there. */
    boolean isWhole() {
        return edited == ALL;
    }

    /** Another number after each change. */
    int changes() {
        return changes;
    }

    /** Makes every field null that is not set. */
    void replaceAll() {
        edited = ALL;
        changes++;
    }

    /** Sets a field; a boolean is 0 or 1, and a negative number is null. */
    void set(HeaderField field, long value) {
        int bit = 1 << field.place();
        edited |= bit;
        present = value < 0 ? present & ~bit : present | bit;
        values[field.place()] = encoded(field.type(), value);
        changes++;
    }

    private static long encoded(AmqpType type, long value) {
        if (type == AmqpType.BOOLEAN) {
            return value == 0 ? FormatCode.FALSE.octet() : FormatCode.TRUE.octet();
        }
        if (type == AmqpType.UBYTE) {
            return (long) FormatCode.UBYTE.octet() << 8 | value;
        }
        if (value == 0) {
            return FormatCode.UINT0.octet();
        }
        return value <= 0xff
                ? (long) FormatCode.SMALL_UINT.octet() << 8 | value
                : (long) FormatCode.UINT.octet() << 32 | value;
    }

    private static int width(long value) {
        return value <= 0xff ? 1 : value <= 0xffff ? 2 : 1 + Integer.BYTES;
    }

    void write(Scan scan, ValueWriter out) throws CodecException {
        boolean there = scan.has(SectionKind.HEADER);
        if (edited == 0) {
            if (there) {
                int at = scan.offset(SectionKind.HEADER);
                out.out().octets(scan.octets(), at, scan.end(SectionKind.HEADER) - at);
            }
            return;
        }
        out.section(SectionKind.HEADER.code());
        int begin = out.beginList();
        out.endList(begin, there && !isWhole() ? writeMixed(scan, out) : writeSet(out));
    }

    /** Writes what is set and returns how many fields these are; as many as fit a number go together. */
    private int writeSet(ValueWriter out) {
        // no nulls at the end
        int count = Integer.SIZE - Integer.numberOfLeadingZeros(present);
        long octets = 0;
        int length = 0;
        for (int i = 0; i < count; i++) {
            long value = value(i);
            int width = width(value);
            if (length + width > Long.BYTES) {
                out.out().lowest(octets, length);
                length = 0;
            }
            octets = octets << (Byte.SIZE * width) | value;
            length += width;
        }
        out.out().lowest(octets, length);
        return count;
    }

    private long value(int place) {
        return (present >>> place & 1) == 0 ? NULL : values[place];
    }

    /** Writes what is set and keeps the other fields; returns how many these are. */
    private int writeMixed(Scan scan, ValueWriter out) throws CodecException {
        int count = 0;
        int end = out.out().length();
        for (int i = 0; i < HeaderField.count(); i++) {
            if (writeField(scan, i, out)) {
                count = i + 1;
                end = out.out().length();
            }
        }
        // no nulls at the end
        out.out().truncate(end);
        return count;
    }

    /** Returns whether it is not null. */
    private boolean writeField(Scan scan, int place, ValueWriter out) throws CodecException {
        if ((edited >>> place & 1) == 0 && scan.header().has(HeaderField.of(place))) {
            Cursor kept = scan.header().cursor();
            out.out().octets(scan.octets(), kept.start(), kept.end() - kept.start());
            return true;
        }
        out.out().lowest(value(place), width(value(place)));
        return (present >>> place & 1) != 0;
    }
}
