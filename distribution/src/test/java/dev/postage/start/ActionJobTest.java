package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What {@code action.yml} means for the job around it: its variables, its token and its caches. */
final class ActionJobTest {
    private static final String MAIN = "refs/heads/main";
    private static final String PULL_REQUEST = "refs/pull/7/merge";

    /** Chooses the host and the token as {@code gh help environment} describes. */
    private static final String GH = """
            #!/bin/sh
            host=${GH_HOST:-github.com}
            case $host in
                github.com | *.ghe.com) echo "$host $GH_TOKEN" ;;
                *) echo "$host $GH_ENTERPRISE_TOKEN" ;;
            esac >>calls
            """;

    @TempDir
    private Path folder;

    /** The values of the runner's expressions. */
    private final Map<String, String> context = new HashMap<>();

    /** The variables of the user and the runner, which those of a step override. */
    private final Map<String, String> variables = new HashMap<>();

    /** The newest first. */
    private final List<SavedCache> caches = new ArrayList<>();

    private record SavedCache(String ref, String key, List<String> files) {}

    @BeforeEach
    void startJob() throws IOException {
        action().get("inputs")
                .properties()
                .forEach(input -> context.put(
                        "inputs." + input.getKey(),
                        input.getValue().get("default").asString()));
        context.put("inputs.run", "compare");
        context.put("github.action_path", folder.toString());
        context.put("github.token", "job-token");
        context.put("github.event.repository.default_branch", "main");
        variables.put("PATH", folder + ":" + System.getenv("PATH"));
        variables.put("RUNNER_TEMP", folder.resolve("temp").toString());
        variables.put("GITHUB_OUTPUT", folder.resolve("output").toString());
        Files.createDirectory(folder.resolve("temp"));
    }

    @ParameterizedTest
    @CsvSource({
        "github.com, ''",
        "acme.ghe.com, ''",
        "git.acme.example, ''",
        "git.acme.example:8443, ''",
        "github.com, other.example",
        "git.acme.example, other.example"
    })
    void sendsTheTokenOnlyToTheJobsOwnServer(String server, String usersHost) throws Exception {
        script("gh", GH);
        variables.put("GITHUB_SERVER_URL", "https://" + server);
        variables.put("GH_HOST", usersHost);
        variables.put("GH_ENTERPRISE_TOKEN", "users-token");

        run(step("Comment"));

        assertThat(Files.readAllLines(folder.resolve("calls"))).hasSize(2).containsOnly(server + " job-token");
    }

    @Test
    void onlyTheCommentGetsTheToken() throws IOException {
        assertThat(steps())
                .filteredOn(step -> step.toString().contains("github.token"))
                .containsExactly(step("Comment"));
        assertThat(steps().toString()).doesNotContain("GITHUB_ENV");
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "2/8, ''", "'', true"})
    void theBuildGetsTheJobsVariablesAndPostagesJdk(String shard, String broken) throws Exception {
        script("postage", "#!/bin/sh\nexec env >seen");
        script("gradle", "#!/bin/sh\nexec env >seen");
        context.putAll(Map.of("inputs.in-place", "true", "inputs.shard", shard, "steps.build.outputs.broken", broken));
        // any word in the action could be the name of one of its variables
        Pattern.compile("\\b[A-Za-z]\\w*")
                .matcher(Files.readString(Path.of("../action.yml")))
                .results()
                .map(MatchResult::group)
                .filter(word -> !word.matches("(?i)postage_.*|IFS|LC_ALL"))
                .forEach(word -> variables.putIfAbsent(word, "users-own"));
        variables.put("GITHUB_STEP_SUMMARY", "summary.md");
        context.put("steps.jdk.outputs.path", "/own/jdk");

        run(step("Measure"));

        List<String> seen = new ArrayList<>(Files.readAllLines(folder.resolve("seen")));
        seen.removeIf(setByEveryShell -> setByEveryShell.matches("(PWD|SHLVL|_)=.*"));
        // the build's own cost tests and plugins start Postage too
        List<String> expected = new ArrayList<>(List.of("POSTAGE_JAVA_HOME=/own/jdk"));
        variables.forEach((name, value) -> expected.add(name + "=" + value));
        assertThat(seen).hasSameElementsAs(expected);
    }

    @ParameterizedTest
    @CsvSource({PULL_REQUEST + ", main", "refs/heads/feature, ''"})
    void anOlderCacheOfTheBranchDoesNotHideThatOfMain(String ref, String target) throws Exception {
        job(MAIN, "", "first-base");
        job(ref, target, "own-classes");
        job(MAIN, "", "second-base");

        assertThat(job(ref, target, "own-classes")).contains("second-base", "own-classes");
    }

    @Test
    void aPullRequestGetsTheCacheOfItsTargetOrElseThatOfMain() throws Exception {
        job(MAIN, "", "main-base");
        assertThat(job(PULL_REQUEST, "release", "own-classes")).containsExactly("main-base");

        job("refs/heads/release", "", "release-base");
        assertThat(job(PULL_REQUEST, "release", "own-classes")).contains("release-base");
    }

    @Test
    void aPullRequestKeepsItsOwnCacheIfMainHasNone() throws Exception {
        job(PULL_REQUEST, "main", "base");

        assertThat(job(PULL_REQUEST, "main", "base")).containsExactly("base");
    }

    @Test
    void mainRestoresItsCacheOnlyOnce() throws Exception {
        job(MAIN, "", "first-base");

        assertThat(job(MAIN, "", "second-base")).containsExactly("first-base");
    }

    /** Runs a job whose Postage adds a file to the cache, and returns the files that were restored for it. */
    private List<String> job(String ref, String target, String added) throws Exception {
        variables.putAll(Map.of("GITHUB_REF", ref, "GITHUB_BASE_REF", target));
        context.keySet().removeIf(name -> name.startsWith("steps."));
        run(step("Name the cache"));
        List<String> restored = new ArrayList<>();
        for (JsonNode step : steps()) {
            if (step.path("uses").asString().startsWith("actions/cache/restore")) {
                find(step, List.of(ref, "refs/heads/" + target, MAIN))
                        .ifPresent(cache -> restored.addAll(cache.files()));
            }
        }
        script("postage", """
                #!/bin/sh
                rm -rf "${POSTAGE_CACHE:?}"; mkdir "$POSTAGE_CACHE"; cd "$POSTAGE_CACHE" && touch %s %s
                """.formatted(String.join(" ", restored), added));
        run(step("Measure"));
        JsonNode save = step("Save the cache").get("with");
        String[] files = Path.of(evaluated(save.get("path"))).toFile().list();
        caches.add(0, new SavedCache(ref, evaluated(save.get("key")), List.of(files)));
        return restored;
    }

    /** GitHub tries all keys, as prefixes, in one branch before it looks at the next. */
    private Optional<SavedCache> find(JsonNode step, List<String> refs) {
        String key = evaluated(step.at("/with/key"));
        if (key.isEmpty()) {
            return Optional.empty();
        }
        List<String> prefixes =
                (key + "\n" + evaluated(step.at("/with/restore-keys"))).lines().toList();
        for (String ref : refs) {
            for (String prefix : prefixes) {
                for (SavedCache cache : caches) {
                    if (cache.ref().equals(ref) && cache.key().startsWith(prefix)) {
                        return Optional.of(cache);
                    }
                }
            }
        }
        return Optional.empty();
    }

    private void run(JsonNode step) throws Exception {
        Path output = Files.writeString(folder.resolve("output"), "");
        String script = step.get("run").asString();
        ProcessBuilder builder = StepShell.of(script, folder);
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.putAll(variables);
        step.path("env").properties().forEach(own -> environment.put(own.getKey(), evaluated(own.getValue())));
        Process process = builder.start();
        String log = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(log).isZero();
        for (String line : Files.readAllLines(output)) {
            String[] parts = line.split("=", 2);
            context.put("steps." + step.path("id").asString() + ".outputs." + parts[0], parts[1]);
        }
    }

    private String evaluated(JsonNode text) {
        return Pattern.compile("\\$\\{\\{ (\\S+) }}")
                .matcher(text.asString())
                .replaceAll(name -> Matcher.quoteReplacement(context.getOrDefault(name.group(1), "")));
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static JsonNode step(String name) throws IOException {
        for (JsonNode step : steps()) {
            if (step.get("name").asString().equals(name)) {
                return step;
            }
        }
        throw new AssertionError("action.yml has no step " + name);
    }

    private static JsonNode steps() throws IOException {
        return action().at("/runs/steps");
    }

    private static JsonNode action() throws IOException {
        return new YAMLMapper().readTree(Path.of("../action.yml").toFile());
    }
}
