package dev.postage.report.code.classpath;

import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.runs.ThreadFilter;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the folders and jars of a made-up program. */
record Layout(Path root) {
    /** The own packages of a command line. Its words are separated by spaces, and its path entries by commas. */
    String packages(String commandLine, String... deliveryPoints) {
        List<String> words = Stream.of(commandLine.split(" "))
                .map(word -> word.replace(",", File.pathSeparator))
                .toList();
        List<String> packages = new ScenarioPlan(
                        "com.acme.TillTest#adds",
                        new Program(words, root),
                        List.of(deliveryPoints),
                        List.of(),
                        ThreadFilter.standard())
                .ownPackages(new OwnPackages());
        return String.join(" ", packages);
    }

    void folder(String path, String... classes) throws IOException {
        for (String name : classes) {
            ByteArrayOutputStream constant = new ByteArrayOutputStream();
            new DataOutputStream(constant).writeUTF(name.replace('.', '/'));
            write(path + "/" + fileOf(name), constant.toByteArray());
        }
    }

    void text(String path, String text) throws IOException {
        write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    void write(String path, byte[] content) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.write(root.resolve(path), content);
    }

    Archive jar(String... classes) {
        return new Archive().classes("", classes);
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    /** A jar in the making. */
    final class Archive {
        private final Map<String, byte[]> entries = new TreeMap<>();

        Archive classes(String folder, String... classes) {
            Stream.of(classes).forEach(name -> entries.put(folder + fileOf(name), new byte[0]));
            return this;
        }

        Archive manifest(String... attributes) {
            return text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\n" + String.join("\n", attributes) + "\n");
        }

        Archive artifact(String group, String name, String version) {
            return text("META-INF/maven/" + group + "/" + name + "/pom.properties", "version=" + version);
        }

        Archive text(String name, String text) {
            entries.put(name, text.getBytes(StandardCharsets.UTF_8));
            return this;
        }

        Archive nested(String name, Archive jar) throws IOException {
            entries.put(name, jar.bytes());
            return this;
        }

        void at(String path) throws IOException {
            write(path, bytes());
        }

        private byte[] bytes() throws IOException {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
                for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                    zip.putNextEntry(new ZipEntry(entry.getKey()));
                    zip.write(entry.getValue());
                }
            }
            return bytes.toByteArray();
        }
    }
}
