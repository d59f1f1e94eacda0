package dev.postage.calibration.workload.mechanism;

import dev.postage.calibration.workload.Workload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** System calls on a temporary file, which stays in the page cache. */
final class FileCalls {

    private FileCalls() {}

    static Workload status() throws IOException {
        Path path = Files.write(Files.createTempFile("calibration", ".bin"), new byte[100]);
        Workload asking = index -> Files.size(path);
        return asking.closing(() -> Files.delete(path));
    }

    static Workload read(int bytes) throws IOException {
        FileChannel file = open(bytes);
        ByteBuffer buffer = ByteBuffer.allocateDirect(bytes);
        Workload reading = index -> file.read(buffer.clear(), 0);
        return reading.closing(file);
    }

    static Workload write(int bytes, boolean sync) throws IOException {
        FileChannel file = open(bytes);
        ByteBuffer buffer = ByteBuffer.allocateDirect(bytes);
        Workload writing = index -> {
            int written = file.write(buffer.clear(), 0);
            if (sync) {
                file.force(false);
            }
            return written;
        };
        return writing.closing(file);
    }

    private static FileChannel open(int bytes) throws IOException {
        Path path = Files.write(Files.createTempFile("calibration", ".bin"), new byte[bytes]);
        return FileChannel.open(
                path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    }
}
