package dev.postage.codec.gmq.idl;

/**
 * How much a type holds by value, that is without what is in a VECTOR or DICTIONARY, which may be empty.
 *
 * @param depth how many structs and unions within each other
 * @param values how many values in all, structs and unions among them
 * @param arrayBytes how many bytes in each BYTE_ARRAY, together
 * @param onWire whether any of it takes a byte on the wire
 */
record InlineSize(int depth, long values, long arrayBytes, boolean onWire) {
    static final InlineSize NONE = new InlineSize(0, 0, 0, false);
    /** Of a name that is nowhere declared, which is refused for that alone. */
    static final InlineSize UNKNOWN = new InlineSize(0, 0, 0, true);

    /** Both, one after another. */
    InlineSize plus(InlineSize other) {
        return new InlineSize(
                Math.max(depth, other.depth),
                values + other.values,
                arrayBytes + other.arrayBytes,
                onWire || other.onWire);
    }

    /** One of both. */
    InlineSize or(InlineSize other) {
        return new InlineSize(
                Math.max(depth, other.depth),
                Math.max(values, other.values),
                Math.max(arrayBytes, other.arrayBytes),
                onWire || other.onWire);
    }

    /** As a struct or union, which takes a header when it is extensible. */
    InlineSize enclosed(boolean extensible) {
        return new InlineSize(depth + 1, values + 1, arrayBytes, onWire || extensible);
    }
}
