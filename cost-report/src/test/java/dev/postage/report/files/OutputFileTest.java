package dev.postage.report.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputFileTest {
    @TempDir
    private Path folder;

    /** Other users may need to read a report, such as a web server or the next step of a build. */
    @Test
    void getsTheDefaultFilePermissions() throws IOException {
        Path file = folder.resolve("report.html");
        OutputFile.write(file, "text");
        Path other = Files.createFile(folder.resolve("other"));
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(Files.getPosixFilePermissions(other));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rw-rw-rw-", "r--r-----"})
    void keepsThePermissionsOfTheFileThatItReplaces(String permissions) throws IOException {
        Path file = Files.writeString(folder.resolve("report.html"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));

        OutputFile.write(file, "new");

        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString(permissions));
    }

    @Test
    void keepsTheOldFileIfWritingFails() throws IOException {
        Path file = Files.writeString(folder.resolve("report.html"), "old");
        assertThatThrownBy(() -> OutputFile.write(file, out -> {
                    out.write("new");
                    throw new IOException("disk full");
                }))
                .hasMessage(file + " cannot be written: disk full");
        assertThat(file).hasContent("old");
        assertThat(folder.toFile().list()).containsExactly("report.html");
    }

    @Test
    void writesUtf8AndCopiesBytes() throws IOException {
        OutputFile.write(folder.resolve("text"), "Größe \ud800");
        assertThat(folder.resolve("text")).hasBinaryContent("Größe ?".getBytes(StandardCharsets.UTF_8));
        Path octets = Files.write(folder.resolve("octets"), new byte[] {0, -1});
        OutputFile.copy(octets, folder.resolve("copy"));
        assertThat(folder.resolve("copy")).hasBinaryContent(new byte[] {0, -1});
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replacesTheTargetOfALinkAndKeepsTheLink(boolean exists) throws IOException {
        Path file = Files.createDirectory(folder.resolve("store")).resolve("2.json");
        if (exists) {
            Files.writeString(file, "a longer old text");
        }
        Path first = Files.createSymbolicLink(folder.resolve("latest"), Path.of("store", "2.json"));
        Path second = Files.createSymbolicLink(folder.resolve("result.json"), first);
        OutputFile.write(second, "new");
        assertThat(file).hasContent("new").isRegularFile();
        assertThat(second).isSymbolicLink();
        assertThat(first).isSymbolicLink();
        assertThat(file.getParent().toFile().list()).containsExactly("2.json");
    }

    @Test
    void rejectsALoopOfLinks() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("a"), Path.of("b"));
        Files.createSymbolicLink(folder.resolve("b"), Path.of("a"));
        assertThatThrownBy(() -> OutputFile.write(link, "text")).isInstanceOf(FileSystemLoopException.class);
    }

    @Test
    void aFolderIsRefused() {
        assertThatThrownBy(() -> OutputFile.write(folder, "text")).hasMessage(folder + " is a folder. Add a file name");
        assertThatThrownBy(() -> OutputFile.require(folder.resolve("none/result.json")))
                .hasMessage("cannot write result.json, because the folder " + folder.resolve("none")
                        + " does not exist. Create it first");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void writesToAPipe() throws Exception {
        Path pipe = folder.resolve("pipe");
        run("mkfifo", pipe.toString());
        CompletableFuture<String> reader = CompletableFuture.supplyAsync(() -> read(pipe));
        OutputFile.write(pipe, "text");
        assertThat(reader.get(1, TimeUnit.MINUTES)).isEqualTo("text");
        assertThat(isOther(pipe)).isTrue();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Uses a copy of the system's device, so that a bug cannot damage the original. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void writesToADevice() throws Exception {
        Path device = folder.resolve("null");
        Assumptions.assumeTrue(
                runs("mknod", device.toString(), "c", "1", "3") && Files.isWritable(device), "only root makes devices");
        OutputFile.require(device);
        OutputFile.write(device, "text");
        assertThat(isOther(device)).isTrue();
        assertThat(folder.toFile().list()).containsExactly("null");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/dev/null", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"})
    @EnabledOnOs(OS.LINUX)
    void neverReplacesDevicesOrDescriptors(String name) throws IOException {
        assertThat(OutputTarget.of(Path.of(name))).isEqualTo(new OutputTarget.Stream());
    }

    /** As with {@code 3>>log}, the existing content is kept. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void appendsToAnOpenDescriptor() throws IOException {
        Path log = folder.resolve("log");
        try (FileOutputStream open = new FileOutputStream(log.toFile())) {
            open.write("first, ".getBytes(StandardCharsets.UTF_8));
            OutputFile.write(descriptor(log), "second");
        }
        assertThat(log).hasContent("first, second");
    }

    /** Without a redirection, descriptor 3 is the JDK's own file of classes. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void neverWritesToADescriptorThatIsOpenForReading() throws IOException {
        Path input = Files.writeString(folder.resolve("input"), "kept");
        try (var _ = Files.newInputStream(input)) {
            Path descriptor = descriptor(input);
            assertThatThrownBy(() -> OutputFile.require(descriptor)).hasMessageContaining("is not open for writing");
            assertThatThrownBy(() -> OutputFile.write(descriptor, "more"))
                    .hasMessageContaining("is not open for writing");
        }
        assertThat(input).hasContent("kept");
    }

    private static Path descriptor(Path file) throws IOException {
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : open.toList()) {
                if (Files.isSymbolicLink(descriptor)
                        && Files.readSymbolicLink(descriptor).equals(file.toRealPath())) {
                    return descriptor;
                }
            }
        }
        throw new IOException(file + " is not open");
    }

    private static boolean isOther(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                .isOther();
    }

    private static void run(String... words) throws Exception {
        assertThat(runs(words)).as(String.join(" ", words)).isTrue();
    }

    private static boolean runs(String... words) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(List.of(words))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return process.waitFor() == 0;
    }
}
