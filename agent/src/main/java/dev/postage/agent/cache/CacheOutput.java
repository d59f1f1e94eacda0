package dev.postage.agent.cache;

import dev.postage.agent.instrument.InstrumentedClass;
import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32;

/** Writes a cache file. It does its own buffering, because the JDK's streams are instrumented, and so slow. */
final class CacheOutput {
    private static final int BUFFER = 1 << 16;

    private final OutputStream out;
    private final CRC32 checksum = new CRC32();
    private byte[] buffer = new byte[BUFFER];
    private int filled;
    private int written;

    CacheOutput(OutputStream out) {
        this.out = out;
    }

    /** How many bytes have been written so far. */
    int size() {
        return written + filled;
    }

    void number(int number) {
        room(Integer.BYTES);
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            buffer[filled++] = (byte) (number >>> shift);
        }
    }

    void key(long key) {
        number((int) (key >>> Integer.SIZE));
        number((int) key);
    }

    void text(String text) {
        bytes(StringBytes.bytes(text));
        room(1);
        buffer[filled++] = StringBytes.coder(text);
    }

    private void bytes(byte[] bytes) {
        number(bytes.length);
        room(bytes.length);
        System.arraycopy(bytes, 0, buffer, filled, bytes.length);
        filled += bytes.length;
    }

    private void room(int bytes) {
        if (bytes > buffer.length - filled) {
            buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, filled + bytes));
        }
    }

    /** Appends the checksum of everything written so far, and flushes. */
    void checksum() throws IOException {
        flush();
        number((int) checksum.getValue());
        flush();
    }

    void flush() throws IOException {
        out.write(buffer, 0, filled);
        checksum.update(buffer, 0, filled);
        written += filled;
        filled = 0;
    }

    /** Writes a class, and flushes if the buffer is full. */
    void instrumentedClass(InstrumentedClass instrumented) throws IOException {
        int start = filled;
        number(0);
        withoutSites(instrumented);
        int sites = filled;
        filled = start;
        number(sites - start);
        filled = sites;
        sites(instrumented.sites().sites());
        flushIfFull();
    }

    void withoutSites(InstrumentedClass instrumented) {
        bytes(instrumented.classFile());
        if (instrumented.numberOffset() >= 0) {
            // the class number varies between JVMs, and an unchanged program should leave its cache file unchanged
            int placeholder = filled - instrumented.classFile().length + instrumented.numberOffset();
            Arrays.fill(buffer, placeholder, placeholder + Integer.BYTES, (byte) 0);
        }
        number(instrumented.numberOffset());
        number(instrumented.extent().slots());
        number(instrumented.extent().methods());
        number(instrumented.tooLarge().size());
        for (String method : instrumented.tooLarge()) {
            text(method);
        }
        number(instrumented.gaps().size());
        for (InstrumentedClass.Gap gap : instrumented.gaps()) {
            number(gap.metric());
            text(gap.method());
        }
    }

    /** Writes bytes as they are, such as a class of another cache file, and flushes if the buffer is full. */
    void encoded(byte[] bytes) throws IOException {
        room(bytes.length);
        System.arraycopy(bytes, 0, buffer, filled, bytes.length);
        filled += bytes.length;
        flushIfFull();
    }

    private void flushIfFull() throws IOException {
        if (filled >= BUFFER) {
            flush();
        }
    }

    void sites(ClassSites sites) {
        text(sites.className());
        number(sites.slots());
        List<MethodSite> methods = sites.methods();
        number(methods.size());
        for (int i = 0; i < methods.size(); i++) {
            text(methods.get(i).name());
            text(methods.get(i).descriptor());
            number(methods.get(i).slot());
            key(methods.get(i).mix());
        }
        List<AllocationSite> allocations = sites.allocations();
        number(allocations.size());
        for (int i = 0; i < allocations.size(); i++) {
            AllocationSite site = allocations.get(i);
            number(site.method());
            text(site.type());
            number(site.slot());
            number(site.measured() ? 1 : 0);
        }
        List<MetricSite> metrics = sites.metrics();
        number(metrics.size());
        for (int i = 0; i < metrics.size(); i++) {
            number(metrics.get(i).method());
            number(metrics.get(i).metric());
            number(metrics.get(i).slot());
            text(metrics.get(i).item());
        }
    }
}
