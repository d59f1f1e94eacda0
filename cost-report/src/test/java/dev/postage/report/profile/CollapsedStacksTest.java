package dev.postage.report.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.TestConsole;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CollapsedStacksTest {
    @TempDir
    private Path folder;

    private TestConsole console;

    @BeforeEach
    void open() {
        console = new TestConsole(folder, Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop.Till.main;shop.Till.add 100\n",
                "shop/Till.main_[i];shop/Till.add_[j] 60\nshop/Till.main_[j];shop/Till.add_[j] 40",
                "shop/Till.main:3_[i];shop/Till.add:7@2_[j] 60\nshop/Till.main@9;shop/Till.add:8 40",
                "shop.Till.main(Till.java:3);shop.Till.add(Unknown Source) 100",
                "\uFEFF# a comment\r\n\r\nshop.Till.main;shop.Till.add\t99.6 \r\n"
            })
    void profilersWriteTheSameStackInSeveralWays(String text) throws IOException {
        Files.writeString(folder.resolve("cpu.txt"), text);

        assertThat(console.execute("flame", "cpu.txt", "-o", "out.collapsed"))
                .as(console::err)
                .isZero();
        assertThat(folder.resolve("out.collapsed")).content().isEqualTo("shop.Till.main(..);shop.Till.add(..) 100\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {";", "|"})
    void aDescriptorIsPartOfItsFrame(String endOfClass) throws IOException {
        String stack = "shop/Till.main([Ljava/lang/String|)V_[i];shop/Till.add(ILshop/Item|J)Lshop/Item|_[j];"
                + "shop/Till.name()Ljava/lang/String|;java/lang/String.trim()Ljava/lang/String| 5";
        Files.writeString(folder.resolve("cpu.txt"), stack.replace("|", endOfClass));

        assertThat(console.execute("flame", "cpu.txt", "-o", "out.collapsed")).isZero();
        assertThat(folder.resolve("out.collapsed"))
                .content()
                .isEqualTo(
                        "shop.Till.main(String[]);shop.Till.add(int,Item,long);shop.Till.name();java.lang.String.trim() 5\n");
    }

    @Test
    void unpacksAGzippedFile() throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve("cpu.txt.gz")))) {
            out.write("Shop.main 7".getBytes(StandardCharsets.UTF_8));
        }
        Files.writeString(folder.resolve("plain.gz"), "Shop.main 7");

        assertThat(console.execute("flame", "cpu.txt.gz", "-o", "out.collapsed"))
                .isZero();
        assertThat(folder.resolve("out.collapsed")).content().isEqualTo("Shop.main(..) 7\n");
        assertThat(console.execute("flame", "plain.gz")).isEqualTo(1);
        assertThat(console.err()).contains("plain.gz is not a complete gzip file");
    }

    @Test
    void aDifferenceNamesWhatGrew() throws IOException {
        Files.writeString(folder.resolve("a.txt"), "Shop.main;Shop.price 100\nShop.main;Shop.ship 50\n");
        Files.writeString(folder.resolve("b.txt"), "Shop.main;Shop.price 400\nShop.main;Shop.ship 50\n");

        assertThat(console.execute("flame", "--diff", "a.txt", "b.txt", "-o", "changed.svg"))
                .isZero();
        assertThat(console.err()).contains("Shop.price", "300").doesNotContain("instructions", "per message");
    }

    @Test
    void aLambdaIsTheSameAtAnyAddressAndAStackMayBeEmpty() throws IOException {
        Files.writeString(folder.resolve("a.txt"), "T$$Lambda/0x00007f08.run 7\nT$$Lambda$12.0x0000800c0.run 2\n 5\n");

        assertThat(console.execute("flame", "a.txt", "-o", "out.collapsed")).isZero();
        assertThat(Files.readAllLines(folder.resolve("out.collapsed")))
                .containsExactlyInAnyOrder("T$$Lambda.run(..) 9", "[unknown] 5");
    }

    @Test
    void aFrameStaysText() throws IOException {
        Files.writeString(folder.resolve("a.txt"), "<b onload=x>;</script><i> 1\n");

        assertThat(console.execute("flame", "a.txt", "-o", "page.html")).isZero();
        assertThat(folder.resolve("page.html")).content().doesNotContain("<b onload", "</script><i>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a;b 1\\na;c      | line 2: this is not a collapsed stack
            a;b 1.5\\na 0.25 | has fractions that are too large
            a;b 0           | has no stack with a count
            a;b 1 2\\na 3 4  | it is a difference already
            a 999999999999999\\nb 2 | line 2: the numbers add up to more than
            """)
    void badInputIsExplained(String text, String message) throws IOException {
        Files.writeString(folder.resolve("a.txt"), text.replace("\\n", "\n"));

        assertThat(console.execute("flame", "a.txt")).isEqualTo(1);
        assertThat(console.err()).contains(message);
        assertThat(folder.resolve("flame.html")).doesNotExist();
    }
}
