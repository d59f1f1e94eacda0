package dev.postage.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs the Java example of each page in codec/docs, between code that gives it input and code that returns its results. */
final class ManualExamplesTest {
    private static final Pattern EXAMPLE = Pattern.compile("(?s)```java\n(.*?)```");

    private static final String PROGRAM = """
            import dev.postage.codec.amqp.*;
            import dev.postage.codec.amqp.type.*;
            import dev.postage.codec.amqp.wire.*;
            import dev.postage.codec.bytes.*;
            import dev.postage.codec.gmq.*;
            import dev.postage.codec.gmq.frame.*;
            import dev.postage.codec.gmq.idl.*;
            import dev.postage.codec.json.*;
            import java.io.*;
            import java.nio.file.*;
            import java.util.List;

            public class Example {
                public static List<?> run() throws Exception {
                    %s
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void readsAndEditsAnAmqpMessage() throws Exception {
        String before = """
                Key TENANT = Key.of("tenant");
                Key HOP = Key.of("x-hop");
                ValueWriter out = new ValueWriter(new OctetWriter(64));
                MessageBuilder builder = new MessageBuilder();
                builder.head().ttlMs(500);
                builder.applicationProperty(TENANT).string("acme");
                builder.beginBody(SectionKind.DATA, out);
                out.binary(new byte[3]);
                byte[] bytes = out.out().copy();
                out.out().clear();
                """;
        String after = """
                scan.scan(out.out().copy());
                return List.of(ttlMs, scan.header().deliveryCount(), scan.messageAnnotations().find(HOP));
                """;

        assertThat(run(before, "amqp.md", after)).isEqualTo(List.of(500L, 1L, true));
    }

    @Test
    void parsesWhatItComposed() throws Exception {
        String before = """
                PipedInputStream inputStream = new PipedInputStream();
                PipedOutputStream outputStream = new PipedOutputStream(inputStream);
                """;

        assertThat(run(before, "gmq-format.md", "return List.of(a, b);")).isEqualTo(List.of(5L, "since version 2"));
    }

    @Test
    void usesASchemaAtRunTime() throws Exception {
        String before = """
                String text = Files.readString(Path.of("docs/gmq/shop-v1.idl"));
                String json = "{'id': 7, 'lines': [{'article': 'tea', 'pieces': 2}]}".replace('\\'', '"');
                PipedInputStream input = new PipedInputStream() {
                    @Override
                    public int read() throws IOException {
                        return available() == 0 ? -1 : super.read();
                    }
                };
                Composer composer = new Composer();
                composer.to(new PipedOutputStream(input));
                Parser parser = new Parser();
                parser.over(input);
                """;
        String after = "return List.of(JsonWriter.write(order.toJson(value)));";

        assertThat(run(before, "gmq-schema.md", after))
                .isEqualTo(List.of("{\"id\":7,\"lines\":[{\"article\":\"tea\",\"pieces\":2}]}"));
    }

    private Object run(String before, String page, String after) throws Exception {
        List<String> examples = EXAMPLE.matcher(Files.readString(Path.of("docs", page)))
                .results()
                .map(example -> example.group(1))
                .toList();
        assertThat(examples).as("the Java examples of " + page).hasSize(1);
        Path source =
                Files.writeString(folder.resolve("Example.java"), PROGRAM.formatted(before + examples.get(0) + after));
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());
        assertThat(exitCode).as("the compiler's exit code").isZero();
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            return loader.loadClass("Example").getMethod("run").invoke(null);
        }
    }
}
