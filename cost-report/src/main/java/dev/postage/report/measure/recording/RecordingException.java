package dev.postage.report.measure.recording;

import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;

/** A JFR file is empty, truncated, inconsistent or of another format. */
public final class RecordingException extends IOException {
    @Serial
    private static final long serialVersionUID = 1;

    RecordingException(Path file, long position, String found) {
        super(file + " is not a complete Flight Recorder recording: it has " + found + " at offset " + position
                + ". Record it again");
    }
}
