package dev.postage.report.measure.timing;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.recording.ThreadAllocationEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the settings file and the JVM options that start a Flight Recorder recording. */
final class FlightRecorderSettings {
    /** Deeper than the stacks of any known framework. */
    private static final int FRAMES = 1024;

    private FlightRecorderSettings() {}

    /**
     * The options for a JVM that records from its start to its end.
     *
     * @param events the events to record in addition to the bytes each thread has allocated
     * @throws LaunchException if the settings cannot be written beside the recording
     */
    static List<String> options(Path recording, List<String> events) throws LaunchException {
        Path settings = recording.resolveSibling("settings.jfc");
        List<String> names = new ArrayList<>(events);
        names.add(ThreadAllocationEvent.NAME);
        try {
            Files.writeString(settings, settings(names));
        } catch (IOException e) {
            throw new LaunchException("the file " + settings + " cannot be written: " + e.getMessage());
        }
        return List.of(
                "-XX:StartFlightRecording=dumponexit=true,filename=" + recording + ",settings=" + settings,
                "-XX:FlightRecorderOptions=stackdepth=" + FRAMES);
    }

    private static String settings(List<String> events) {
        StringBuilder text =
                new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<configuration version=\"2.0\">\n");
        for (String event : events) {
            String period = event.equals(ThreadAllocationEvent.NAME) ? "20 ms" : "10 ms";
            // each event ignores the settings that it does not have
            text.append("""
                      <event name="%s">
                        <setting name="enabled">true</setting>
                        <setting name="stackTrace">true</setting>
                        <setting name="period">%s</setting>
                        <setting name="throttle">1000/s</setting>
                        <setting name="threshold">10 us</setting>
                      </event>
                    """.formatted(event, period));
        }
        return text.append("</configuration>\n").toString();
    }
}
