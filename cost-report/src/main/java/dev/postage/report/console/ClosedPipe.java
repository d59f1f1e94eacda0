package dev.postage.report.console;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Objects;

/** Notices that the reader of a stream has left, as {@code head} does, which is not a failure. Thread-safe. */
public final class ClosedPipe {
    private volatile boolean seen;

    /** Whether a write has failed for that reason. */
    public boolean wasSeen() {
        return seen;
    }

    /** Wraps a stream, and passes its exceptions on unchanged. */
    public OutputStream watching(OutputStream stream) {
        return new FilterOutputStream(stream) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    seen = seen || Objects.equals(e.getMessage(), message());
                    throw e;
                }
            }
        };
    }

    /** The JDK gives no error number, and the system translates the text. So this breaks a pipe of its own. */
    private static String message() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (Pipe.SinkChannel sink = pipe.sink()) {
            sink.write(ByteBuffer.allocate(1));
            return "";
        } catch (IOException e) {
            return e.getMessage();
        }
    }
}
