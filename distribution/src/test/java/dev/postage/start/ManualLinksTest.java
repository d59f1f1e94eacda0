package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links between the pages of the repository lead to files and headings that are there. */
class ManualLinksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Set<String> NOT_OURS = Set.of(".git", "target", "node_modules");
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```|`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+?) *$");

    @Test
    void noLinkIsDead() throws IOException {
        List<String> dead = new ArrayList<>();
        List<Path> pages = pages();
        assertThat(pages)
                .contains(
                        ROOT.resolve("README.md"),
                        ROOT.resolve("docs/getting-started.md"),
                        ROOT.resolve("codec/docs/amqp.md"));
        for (Path page : pages) {
            links(page)
                    .filter(link -> !leads(page, link))
                    .forEach(link -> dead.add(ROOT.relativize(page) + ": " + link));
        }
        assertThat(dead).isEmpty();
    }

    @Test
    void theGuideAndTheReadmeStayShort() throws IOException {
        long words = 0;
        for (Path page : pages()) {
            if (page.getParent().equals(ROOT.resolve("docs"))) {
                words += words(page);
            }
        }
        assertThat(words).as("special cases belong in docs/reference").isBetween(1L, 11_000L);
        assertThat(Files.readString(ROOT.resolve("README.md")).split("\\s+", -1))
                .hasSizeLessThanOrEqualTo(550);
    }

    @Test
    void theWholeManualStaysShort() throws IOException {
        long words = 0;
        for (Path page : pages()) {
            if (page.startsWith(ROOT.resolve("docs"))) {
                words += words(page);
            }
        }
        assertThat(words).as("say each thing on one page only").isLessThanOrEqualTo(35_000L);
    }

    /** Without the script's JVM options, Postage takes more than twice the processor time. */
    @Test
    void everyRecipeStartsPostageWithItsScript() throws IOException {
        Pattern recipe = Pattern.compile("(?ms)^ *```(yaml|groovy|kotlin)$.*?^ *```");
        for (Path page : pages()) {
            assertThat(recipe.matcher(Files.readString(page)).results().map(MatchResult::group))
                    .as(page.toString())
                    .noneMatch(Pattern.compile("-jar \\S*postage\\.jar").asPredicate());
        }
    }

    /** Counts as {@code wc -w} does. */
    private static long words(Path page) throws IOException {
        return WORD.matcher(Files.readString(page)).results().count();
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files =
                Files.find(ROOT, 12, (file, kind) -> file.toString().endsWith(".md"))) {
            return files.filter(
                            file -> Stream.of(ROOT.relativize(file).toString().split("[/\\\\]"))
                                    .noneMatch(NOT_OURS::contains))
                    .toList();
        }
    }

    private static Stream<String> links(Path page) throws IOException {
        String text = CODE.matcher(Files.readString(page)).replaceAll("");
        return LINK.matcher(text).results().map(found -> found.group(1)).filter(link -> !link.contains("://"));
    }

    private static boolean leads(Path page, String link) {
        int mark = link.indexOf('#');
        String name = mark < 0 ? link : link.substring(0, mark);
        Path target = name.isEmpty() ? page : page.resolveSibling(name).normalize();
        return Files.exists(target) && (mark < 0 || anchors(target).contains(link.substring(mark + 1)));
    }

    /** As GitHub makes them: of headings that are the same, the later ones have a number. */
    private static Set<String> anchors(Path page) {
        Set<String> anchors = new HashSet<>();
        try {
            String text = Files.readString(page).replaceAll("(?ms)^ *```.*?^ *```", "");
            for (MatchResult heading : HEADING.matcher(text).results().toList()) {
                String anchor = anchor(heading.group(1));
                int number = 1;
                for (String next = anchor; !anchors.add(next); number++) {
                    next = anchor + "-" + number;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(page.toString(), e);
        }
        return anchors;
    }

    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("\\[([^\\]]*)\\]\\([^)]*\\)", "$1")
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }
}
