package dev.postage.report.compare.cache;

import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.files.Sha256;
import dev.postage.report.launch.UserJdk;
import dev.postage.report.runs.Redaction;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What can change the counts of a build from outside its repository. Most variables cannot, and many differ in every job or
 * terminal, so only those count that tools read or that the {@link SettingNames} cover.
 */
record BuildEnvironment(Map<String, String> variables) {
    private static final Pattern READ_BY_TOOLS = Pattern.compile(
            "CI|TZ|LANG|LANGUAGE|JAVA_HOME|.*JAVA.*_OPT(ION)?S|MAVEN_(OPTS|ARGS|CONFIG|HOME)|GRADLE_OPTS"
                    + "|(LC|ORG_GRADLE_PROJECT|SPRING|QUARKUS|MICRONAUT)_.*");

    /** Build servers set many variables with these prefixes, so one only counts if the project spells out its name. */
    private static final Pattern OF_SERVERS =
            Pattern.compile("(GITHUB|RUNNER|ACTIONS|CI|BUILD|GIT|BUILDKITE|CIRCLE|BITBUCKET|POSTAGE)_(.*)");

    /** What follows such a prefix in a variable that identifies a job or a commit. */
    private static final Pattern IDENTIFIER =
            Pattern.compile("(.*_|BUILD|SOURCE)?(UUID|I?ID|NUM|NUMBER|ATTEMPT|SHA1?|COMMIT|REF|BRANCH|TAG|NAME|URL"
                    + "|TIMESTAMP|ACTOR)|COMMIT_.*|SOURCEVERSION|STEP_SUMMARY|OUTPUT");

    private static final Pattern PER_PROCESS =
            Pattern.compile("POSTAGE_CACHE|GITHUB_(ENV|PATH)|JOB_(ID|(BASE_)?NAME|(DISPLAY_)?URL)"
                    + "|SSH_(AUTH_SOCK|AGENT_PID|CLIENT|CONNECTION|TTY)|INVOCATION_ID|JOURNAL_STREAM"
                    + "|(OLD)?PWD|HOSTNAME");

    /**
     * Matches the name of a credential. Unlike {@code SORT_KEY} or {@code PASSWORD_ENCODER}, such a name leaves no
     * doubt.
     */
    private static final Pattern CREDENTIAL = Pattern.compile(
            "(?i).*(passw(or)?d|passphrase|secret|credentials?|token|_pwd?|(api|access|secret|private)_?key)");

    private static final Pattern GENERATED = Pattern.compile("(?=.*\\d)(?=.*[a-zA-Z])[\\w+/=.-]{20,}");
    private static final int SHORTEST_CREDENTIAL = 6;

    /** Settings may hold passwords and build servers upload the cache, so their digest is too short to confirm a guess. */
    private static final int DIGEST_DIGITS = 4;

    /**
     * A text that changes with the environment, and contains no secret.
     *
     * @param inputs describes further inputs of the build, and may contain secrets
     */
    String describe(SettingNames named, String inputs) throws IOException {
        Map<String, String> settings = new TreeMap<>();
        variables.forEach((name, value) -> {
            if (READ_BY_TOOLS.matcher(name).matches() || isRead(name, named)) {
                // a token may be new in every job
                settings.put(name, isCredential(name, value) ? "set" : value);
            }
        });
        for (Path file : settingsFiles()) {
            settings.put(file.toString(), FileTree.digest(file));
        }
        return machine() + ", " + tools() + ", "
                + Sha256.abbreviated(settings + inputs).substring(0, DIGEST_DIGITS);
    }

    private static boolean isRead(String name, SettingNames named) {
        Matcher server = OF_SERVERS.matcher(name);
        return !PER_PROCESS.matcher(name).matches()
                && (server.matches()
                        ? named.spellsOut(name)
                                && !IDENTIFIER.matcher(server.group(2)).matches()
                        : named.covers(name));
    }

    /**
     * Whether a variable is certainly a credential. A doubtful value stays in the key: a needless miss only costs time,
     * but a wrong hit changes the verdict.
     */
    private static boolean isCredential(String name, String value) {
        return CREDENTIAL.matcher(name).matches()
                ? value.length() >= SHORTEST_CREDENTIAL
                        && Redaction.value("", value).equals(Redaction.HIDDEN)
                : Redaction.suggestsSecret(name) && GENERATED.matcher(value).matches();
    }

    private List<Path> settingsFiles() {
        Path home = Path.of(variables.getOrDefault("HOME", System.getProperty("user.home")));
        Path gradle = home.resolve(variables.getOrDefault("GRADLE_USER_HOME", ".gradle"));
        return Stream.concat(
                        Stream.of(".m2/settings.xml", ".m2/toolchains.xml", ".mavenrc")
                                .map(home::resolve),
                        Stream.of("gradle.properties", "init.gradle", "init.gradle.kts", "init.d")
                                .map(gradle::resolve))
                .toList();
    }

    /** The user's JDK usually compiles the project too. */
    private static String machine() {
        return String.join(
                ", ",
                System.getProperty("os.name"),
                UserJdk.current().identity(),
                Runtime.getRuntime().availableProcessors() + " processors",
                Locale.getDefault().toString(),
                ZoneId.systemDefault().getId(),
                System.getProperty("java.io.tmpdir"));
    }

    /** The installed build tools. The names of their jars include their versions. */
    private List<String> tools() throws IOException {
        List<String> jars = new ArrayList<>();
        for (String folder : variables.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            for (File tool : List.of(new File(folder, "mvn"), new File(folder, "gradle"))) {
                if (tool.isFile()) {
                    Stream.ofNullable(tool.toPath()
                                    .toRealPath()
                                    .resolveSibling("../lib")
                                    .toFile()
                                    .list())
                            .flatMap(Stream::of)
                            .filter(name -> name.endsWith(".jar"))
                            .sorted()
                            .forEach(jars::add);
                }
            }
        }
        return jars.stream().distinct().toList();
    }
}
