package dev.postage.report.measure.heap;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import shark.HprofHeader;
import shark.HprofRecordTag;
import shark.StreamingHprofReader;

/**
 * The JVM names the old versions of retransformed classes in a dump, but does not describe them. Shark cannot open the dump if it finds such a
 * version of {@code Object} first, which depends on their addresses.
 */
final class ObsoleteClasses {
    private ObsoleteClasses() {}

    /** Erases their names in the file, which must have 64-bit IDs. */
    static void eraseIn(File dump) throws IOException {
        Map<Long, Long> nameOffsets = new HashMap<>();
        StreamingHprofReader.Companion.readerFor(dump, HprofHeader.Companion.parseHeaderOf(dump))
                .readRecords(EnumSet.of(HprofRecordTag.LOAD_CLASS, HprofRecordTag.CLASS_DUMP), (tag, _, reader) -> {
                    if (tag == HprofRecordTag.LOAD_CLASS) {
                        // the record ends with the ID of the name
                        nameOffsets.put(reader.readLoadClassRecord().getId(), reader.getBytesRead() - Long.BYTES);
                    } else {
                        nameOffsets.remove(reader.readClassDumpRecord().getId());
                    }
                });
        try (RandomAccessFile file = new RandomAccessFile(dump, "rw")) {
            for (long offset : nameOffsets.values()) {
                file.seek(offset);
                file.write(new byte[Long.BYTES]);
            }
        }
    }
}
