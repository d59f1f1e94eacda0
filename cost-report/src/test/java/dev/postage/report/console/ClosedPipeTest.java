package dev.postage.report.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.junit.jupiter.api.Test;

final class ClosedPipeTest {
    private final ClosedPipe closed = new ClosedPipe();

    @Test
    void aReaderThatHasLeftIsNoticed() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        try (OutputStream out = closed.watching(Channels.newOutputStream(pipe.sink()))) {
            assertThatIOException().isThrownBy(() -> out.write(new byte[1]));
        }

        assertThat(closed.wasSeen()).isTrue();
    }

    @Test
    void anyOtherFailureRemainsOne() throws IOException {
        OutputStream broken = OutputStream.nullOutputStream();
        broken.close();

        assertThatIOException().isThrownBy(() -> closed.watching(broken).write(new byte[1]));
        assertThat(closed.wasSeen()).isFalse();
    }
}
