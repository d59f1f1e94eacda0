package dev.postage.report.code.directives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HotPathTest {
    private static final String SOURCE = """
            class Encoder {
                interface Sink { void take(); }
                static class File implements Sink { public void take() {} }
                static class Text { void print() {} }
                static class Bold extends Text { void print() {} }
                void write(Sink sink, Text text, java.util.concurrent.Executor pool) {
                    quote();
                    sink.take();
                    text.print();
                    pool.execute(this::flush);
                    KEPT.run();
                }
                static final Runnable KEPT = () -> kept();
                static void kept() {}
                static class Elsewhere {
                    Sink sink() { return Elsewhere::handed; }
                    Runnable task() { return Elsewhere::unrelated; }
                    static void handed() {}
                    static void unrelated() {}
                }
                void quote() { escape(); }
                static void escape() {}
                void flush() {}
            }
            """;

    @Test
    void onlyACallWithOneTargetIsDirect(@TempDir Path folder) throws IOException {
        HotMethodFinder finder = new HotMethodFinder(Sources.classFiles(folder, "Encoder", SOURCE).stream()
                .flatMap(bytes -> CompiledClass.of(bytes, false).stream())
                .toList());
        finder.add("Encoder#write");
        HotPath path = finder.paths().get(0);

        assertThat(path.reach())
                .map(MethodKey::name)
                .contains("take", "print", "flush", "kept", "handed")
                .doesNotContain("unrelated");
        assertThat(path.direct()).map(MethodKey::name).containsExactlyInAnyOrder("write", "quote", "escape");
    }
}
