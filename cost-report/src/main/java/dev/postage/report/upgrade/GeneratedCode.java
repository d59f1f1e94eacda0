package dev.postage.report.upgrade;

import dev.postage.report.jvm.JavaArguments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds classes of a program that a generator has made for one release of the library, and that stay as they are with another. */
final class GeneratedCode {
    /** What generated classes name, by the group of the library that they are made for. */
    private static final Map<String, String> SIGNS = Map.of(
            "com.google.protobuf", "com/google/protobuf/GeneratedMessage",
            "io.grpc", "io/grpc/stub/annotations/GrpcGenerated",
            "org.apache.avro", "org/apache/avro/specific/SpecificRecordBase",
            "org.apache.thrift", "org/apache/thrift/TBase");

    private GeneratedCode() {}

    /** One sentence where there are some and nothing makes them anew. */
    static List<String> notes(ClientProgram user) {
        String sign = SIGNS.get(user.library().group());
        if (sign == null || user.preparation().isPresent()) {
            return List.of();
        }
        Path directory = user.plan().program().directory();
        return new JavaArguments(user.plan().program().words())
                .classPath().stream()
                        .map(directory::resolve)
                        .filter(Files::isDirectory)
                        .flatMap(folder -> find(folder, sign).stream())
                        .findFirst()
                        .map(file -> List.of(directory.relativize(file) + " was generated for one release of "
                                + user.library().group()
                                + " and is the same on both sides: --prepare generates it for each."))
                        .orElse(List.of());
    }

    private static Optional<Path> find(Path folder, String sign) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> names(file, sign))
                    .sorted()
                    .findFirst();
        } catch (IOException unreadable) {
            // what cannot be read does not run either, and that is told by who runs it
            return Optional.empty();
        }
    }

    private static boolean names(Path file, String sign) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(sign);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
