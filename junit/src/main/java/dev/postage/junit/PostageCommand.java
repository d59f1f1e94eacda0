package dev.postage.junit;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** One request to {@code postage test-method}. */
final class PostageCommand {
    private final Properties request = new Properties();

    /** What the command printed, and its exit code. */
    record Answer(int exitCode, String text) {}

    PostageCommand() {
        with("directory", Path.of("").toAbsolutePath());
        with("baseline.folder", OutputDirectories.baselines());
    }

    /** Adds a property to the request. */
    PostageCommand with(String name, Object value) {
        request.setProperty(name, value.toString());
        return this;
    }

    /** Adds a list as numbered properties. */
    PostageCommand withAll(String name, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            with(name + "." + i, values.get(i));
        }
        return this;
    }

    /** The name of the test; empty if the request is not about one. */
    String test() {
        return request.getProperty("name", "");
    }

    /** Writes the properties and the empty line that ends them. */
    void writeTo(Writer out) throws IOException {
        request.store(out, null);
        out.write('\n');
        out.flush();
    }
}
