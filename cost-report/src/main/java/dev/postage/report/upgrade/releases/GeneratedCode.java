package dev.postage.report.upgrade.releases;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.compare.tools.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warns about classes that a code generator made for one release of the library, and that stay the same for the other. */
final class GeneratedCode {
    /** A class that generated code refers to, by the library's group ID. */
    private static final Map<String, String> MARKERS = Map.of(
            "com.google.protobuf", "com/google/protobuf/GeneratedMessage",
            "io.grpc", "io/grpc/stub/annotations/GrpcGenerated",
            "org.apache.avro", "org/apache/avro/specific/SpecificRecordBase",
            "org.apache.thrift", "org/apache/thrift/TBase");

    private GeneratedCode() {}

    /** One sentence if there are such classes and no {@code --prepare} regenerates them; otherwise none. */
    static List<String> notes(ClientProgram program) {
        String marker = MARKERS.get(program.library().group());
        if (marker == null || program.preparation().isPresent()) {
            return List.of();
        }
        Path directory = program.plan().program().directory();
        return new JavaArguments(program.plan().program().words())
                .classPath().stream()
                        .map(directory::resolve)
                        .flatMap(folder -> find(folder, marker).stream())
                        .findFirst()
                        .map(file -> List.of(directory.relativize(file) + " was generated for one release of "
                                + program.library().group()
                                + " and is the same on both sides: --prepare generates it for each."))
                        .orElse(List.of());
    }

    private static Optional<Path> find(Path folder, String marker) {
        try {
            for (Path file : FileTree.files(folder, "*.class")) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(marker)) {
                    return Optional.of(file);
                }
            }
        } catch (IOException _) {
            // the program cannot load these classes either, and its run reports that
        }
        return Optional.empty();
    }
}
