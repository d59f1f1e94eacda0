package dev.postage.codec.amqp;

import dev.postage.codec.amqp.type.AmqpType;
import dev.postage.codec.amqp.type.SectionKind;
import dev.postage.codec.amqp.wire.Cursor;
import dev.postage.codec.amqp.wire.UsualValues;
import dev.postage.codec.bytes.CodecException;
import java.util.Arrays;
import java.util.Objects;

/**
 * The entries of a section that is a map. If a key occurs twice, both entries are kept and a lookup finds the first.
 * Every method throws if the map is malformed.
 */
public final class Entries {
    private static final int ROOM = 32;

    private final Scan scan;
    private final SectionKind kind;
    private final AmqpType keyType;
    private final Cursor cursor;
    /** Of key, value, key, value and so on. */
    private int[] offsets = new int[ROOM];

    private int count;
    /** The scan after which they were found. */
    private long foundIn = -1;

    Entries(Scan scan, SectionKind kind) {
        this.scan = scan;
        this.kind = kind;
        keyType = kind == SectionKind.APPLICATION_PROPERTIES ? AmqpType.STRING : AmqpType.SYMBOL;
        cursor = new Cursor(scan.octets(), scan.limits().depth());
    }

    /** Whether there is an entry with a key; if so the cursor stands on its value, which may be null. */
    public boolean find(Key key) throws CodecException {
        begin();
        while (cursor.next()) {
            boolean found = key.isAt(cursor, keyType);
            cursor.next();
            if (found) {
                return true;
            }
        }
        return false;
    }

    /** Moves the cursor before the first key: its values are key, value, key, value and so on. */
    public Cursor begin() throws CodecException {
        if (scan.has(kind)) {
            cursor.inside(scan.value(kind), scan.end(kind));
        } else {
            cursor.over(0, 0);
        }
        return cursor;
    }

    /** How many entries there are. */
    public int count() throws CodecException {
        if (foundIn != scan.number()) {
            index();
        }
        return count;
    }

    /** Where the key of an entry begins in the message; throws as {@link #valueOffset} does. */
    public int keyOffset(int entry) throws CodecException {
        return offsets[2 * Objects.checkIndex(entry, count())];
    }

    /**
     * Where the value of an entry begins in the message, its format code included.
     *
     * @param entry from 0; {@link IndexOutOfBoundsException} when there are not so many
     */
    public int valueOffset(int entry) throws CodecException {
        return offsets[2 * Objects.checkIndex(entry, count()) + 1];
    }

    /** All of it in one method: only what is short is compiled into the callers, and that is to be the look-up. */
    private void index() throws CodecException {
        int found = 0;
        if (scan.has(kind)) {
            found = UsualValues.entries(scan.octets(), scan.value(kind), scan.end(kind), offsets);
            if (found < 0) {
                found = indexAny();
            }
        }
        count = found / 2;
        foundIn = scan.number();
    }

    private int indexAny() throws CodecException {
        int found = 0;
        begin();
        while (cursor.next()) {
            if (found == offsets.length) {
                offsets = Arrays.copyOf(offsets, 2 * found);
            }
            offsets[found++] = cursor.start();
        }
        return found;
    }

    /** The cursor of the last look-up; the next call of any method here moves it. */
    public Cursor cursor() {
        return cursor;
    }

    void check() throws CodecException {
        if (scan.has(kind)) {
            cursor.at(scan.value(kind), scan.end(kind));
            cursor.check();
        }
    }
}
