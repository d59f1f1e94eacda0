package dev.postage.codec.amqp;

import dev.postage.codec.amqp.type.SectionKind;
import dev.postage.codec.amqp.wire.Extent;
import dev.postage.codec.amqp.wire.FormatCode;
import dev.postage.codec.bytes.CodecException;
import dev.postage.codec.bytes.Octets;

/** Iterates over the sections of a scanned message, including each section of a multi-section body. */
public final class Sections {
    private final Scan scan;
    private final SectionReader section;
    private int at;
    private int end;
    private int last;

    /** Creates an iterator positioned before the first section. */
    public Sections(Scan scan) {
        this.scan = scan;
        section = new SectionReader(scan.octets(), scan.limits().depth());
        over(0, scan.octets().length());
    }

    /** Rewinds to the start of the body, and limits the iteration to the body. */
    public void restartAtBody() {
        over(scan.offset(scan.body()), scan.bareTo());
    }

    private void over(int from, int to) {
        at = from;
        end = from;
        last = to;
    }

    /** Moves to the next section; returns false if there is none. */
    public boolean next() throws CodecException {
        at = end;
        if (at >= last) {
            return false;
        }
        section.read(at, last);
        end = section.end();
        return true;
    }

    /** The kind of the current section. */
    public SectionKind kind() {
        return section.kind();
    }

    /** The offset of the section. */
    public int offset() {
        return at;
    }

    /** The length of the section in bytes. */
    public int length() {
        return end - at;
    }

    /** The offset of the section's value. */
    public int valueOffset() {
        return section.valueAt();
    }

    /** The offset of a data section's payload, which extends to the end of the section. */
    public int dataOffset() throws CodecException {
        Octets in = scan.octets();
        FormatCode code = Extent.codeAt(in, section.valueAt(), end);
        return section.valueAt() + 1 + code.width();
    }

    /** The length of a data section's payload in bytes. */
    public int dataLength() throws CodecException {
        return end - dataOffset();
    }
}
