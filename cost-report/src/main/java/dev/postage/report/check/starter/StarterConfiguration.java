package dev.postage.report.check.starter;

import dev.postage.report.code.classpath.JavaArguments;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.size.Complexity;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.Replay;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.StartScript;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.SuggestedLimits;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The text of a program's first {@code postage.yaml}, laid out and commented as a person would write it.
 *
 * @param plan how the program was measured, under its name in the file
 * @param messages N
 * @param clock the clock that the user chose, if any
 * @param costs the results, from which the limits are derived; a service's endpoints come before its total
 * @param withLimits whether it has fixed limits, besides the baseline's limits on growth
 */
public record StarterConfiguration(
        ScenarioPlan plan, long messages, Optional<Clock> clock, List<Cost> costs, boolean withLimits) {
    /** For programs that might exceed the default time limit. */
    private static final String TIME_LIMIT = "10min";

    private static final int MAX_IN_LINE = 4;

    /** The file's text, with a longer time limit if the runs are slow. */
    public String text(boolean slow) {
        List<String> lines = new ArrayList<>(List.of(
                "# Cost limits per message. 'postage check' measures the scenarios and fails if a limit is"
                        + " broken.",
                "schema: 2"));
        JavaArguments words = new JavaArguments(plan.program().words());
        lines.addAll(classPath(words));
        if (!isJmh()) {
            lines.add("messages: " + messages
                    + (plan.isService()
                            ? "  # the {n} of the load"
                            : "  # each scenario runs with 1, " + messages + " and " + 2 * messages
                                    + (Replay.of(plan.program()).isPresent() ? ", in whole passes" : "")));
        }
        if (slow) {
            lines.add("timeLimit: " + TIME_LIMIT + "  # per run");
        }
        lines.add("");
        lines.add("scenarios:");
        entry(words).forEach(line -> lines.add("  " + line));
        return String.join("\n", lines) + "\n";
    }

    /** The lines of its entry in an existing file, with its own class path. The first begins with the dash. */
    public List<String> addedEntry() {
        JavaArguments words = new JavaArguments(plan.program().words());
        List<String> lines = new ArrayList<>(entry(words));
        lines.addAll(1, classPath(words).stream().map(line -> "  " + line).toList());
        return lines;
    }

    private List<String> entry(JavaArguments words) {
        List<String> keys = isJmh() ? benchmarks(words) : scenario(words);
        return IntStream.range(0, keys.size())
                .mapToObj(index -> (index == 0 ? "- " : "  ") + keys.get(index))
                .toList();
    }

    private boolean isJmh() {
        return !plan.isService() && BenchmarkSuite.isStartedBy(plan.program());
    }

    private List<String> benchmarks(JavaArguments words) {
        List<String> keys = new ArrayList<>(program(words));
        keys.addAll(counted());
        if (!withLimits) {
            return keys;
        }
        keys.add("cases:  # limits per operation, measured with Java "
                + costs.getFirst().runs().fingerprint().javaVersion());
        costs.forEach(cost -> keys.addAll(limitsOf(cost.scenario().name(), cost)));
        return keys;
    }

    private List<String> scenario(JavaArguments words) {
        List<String> lines = new ArrayList<>(List.of("name: " + YamlScalars.text(plan.name())));
        lines.addAll(program(words));
        lines.addAll(counted());
        if (!withLimits) {
            return lines;
        }
        Cost cost = costs.getLast();
        lines.add("limits:  # " + (plan.isService() ? "for the whole service" : "per message")
                + ", measured with Java "
                + cost.runs().fingerprint().javaVersion());
        limits(cost).forEach(limit -> lines.add("  - " + limit));
        lines.addAll(endpoints());
        return lines;
    }

    /** The variables that the file refers to in place of possible secrets. */
    public List<String> variables() {
        return settings().names();
    }

    /** The settings in which the file keeps a word that could be a password. */
    public List<String> doubtful() {
        return settings().doubtful();
    }

    private SecretVariables settings() {
        SecretVariables settings = new SecretVariables(typedProgram(), plan.sizes());
        var _ = load(settings);
        return settings;
    }

    /** The program without the arguments that Postage has added for a replay. */
    private Program typedProgram() {
        List<String> words = plan.program().words();
        int main = words.indexOf(Replay.MAIN_CLASS);
        return main < 0 ? plan.program() : plan.program().withWords(words.subList(0, main + 1));
    }

    private List<String> load(SecretVariables settings) {
        return plan.load()
                .map(load -> List.of(
                        "ready: " + YamlScalars.text(settings.command("ready", load.ready()))
                                + "  # a URL, a port, or a text in the log",
                        "load: " + YamlScalars.text(settings.command("load", load.command()))))
                .orElse(List.of());
    }

    private List<String> endpoints() {
        List<String> lines =
                new ArrayList<>(plan.isService() ? List.of("endpoints:  # limits per request") : List.of());
        for (Cost cost : costs) {
            cost.serviceRow()
                    .filter(row -> row.isEndpoint() && !row.isFailed())
                    .ifPresent(row -> lines.addAll(limitsOf(row.name(), cost)));
        }
        return lines;
    }

    /** The entry of an endpoint or a benchmark. A route with an asterisk must not match the others. */
    private static List<String> limitsOf(String name, Cost cost) {
        List<String> lines = new ArrayList<>(List.of("  " + YamlScalars.text(name.replace('*', '?')) + ":"));
        limits(cost).forEach(limit -> lines.add("    - " + limit));
        return lines;
    }

    private Optional<String> script() {
        return StartScript.of(plan.program());
    }

    /** The name that a program gets in the file: {@code com.acme.OrderImport} is {@code order-import}. */
    public static String scenarioName(ScenarioPlan plan) {
        Optional<String> script = StartScript.of(plan.program());
        if (script.isPresent()) {
            return StartScript.name(script.get());
        }
        JavaArguments words = new JavaArguments(plan.program().words());
        String entry = Replay.of(plan.program())
                .map(Replay::className)
                .or(words::entry)
                .orElse("program");
        String simple = words.jar().isPresent() ? entry : entry.substring(entry.lastIndexOf('.') + 1);
        return simple.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    /** Omits missing entries, which the JVM ignores but a configuration rejects. */
    private List<String> classPath(JavaArguments words) {
        if (words.jar().isPresent() || script().isPresent()) {
            return List.of();
        }
        Path directory = plan.program().directory();
        List<String> entries = words.classPath().stream()
                .filter(entry -> entry.endsWith("*") || Files.exists(directory.resolve(entry)))
                .map(entry -> near(directory, entry))
                .toList();
        if (entries.size() <= MAX_IN_LINE) {
            return List.of("classPath: " + YamlScalars.list(entries));
        }
        List<String> lines = new ArrayList<>(List.of("classPath:"));
        if (entries.stream().anyMatch(entry -> new File(entry).isAbsolute())) {
            lines.add("  # Absolute paths only work on this machine. Run 'mvn dependency:copy-dependencies' and use");
            lines.add("  # target/dependency/* instead.");
        }
        entries.forEach(entry -> lines.add("  - " + YamlScalars.text(entry)));
        return List.copyOf(lines);
    }

    /** Makes an entry relative to the configuration's folder if it lies below it. */
    private static String near(Path directory, String entry) {
        if (entry.endsWith("*") || !directory.resolve(entry).startsWith(directory)) {
            return entry;
        }
        String name = directory.relativize(directory.resolve(entry)).toString();
        return name.isEmpty() ? "." : name;
    }

    private List<String> program(JavaArguments words) {
        SecretVariables settings = new SecretVariables(typedProgram(), plan.sizes());
        List<String> lines = new ArrayList<>();
        Optional<Replay> replay = Replay.of(plan.program());
        replay.ifPresent(each -> lines.add("replay: " + YamlScalars.text(each.file())));
        replay.flatMap(Replay::kind).ifPresent(kind -> lines.add("kind: " + YamlScalars.text(kind)));
        words.jar().ifPresent(jar -> lines.add("jar: " + YamlScalars.text(jar)));
        words.mainClass()
                .filter(_ -> replay.isEmpty())
                .ifPresent(main -> lines.add((script().isPresent() ? "script: " : "main: ") + YamlScalars.text(main)));
        add(lines, "jvm", settings.options());
        if (!words.arguments().isEmpty() && replay.isEmpty()) {
            lines.add("arguments: " + YamlScalars.list(settings.arguments())
                    + (plan.isService() || isJmh() ? "" : "  # {n} is the number of messages"));
        }
        add(lines, "env", settings.environment());
        plan.program().inputs().standardInput().ifPresent(file -> lines.add("stdin: " + YamlScalars.text(file)));
        lines.addAll(load(settings));
        if (!plan.sizes().isEmpty()) {
            lines.add("sizes: " + plan.sizes().values() + "  # for {size}; limits with a number apply at the largest");
        }
        plan.sizes().predicted().ifPresent(size -> lines.add("predict: " + size));
        return lines;
    }

    private List<String> counted() {
        List<String> lines = new ArrayList<>();
        if (plan.isService() || isJmh()) {
            add(lines, "delivery", plan.rules().deliveryPoints());
        } else if (!plan.hasDeliveryPoint()) {
            lines.add(
                    "# delivery: com.example.Orders#handle  # the method that handles one message; without it whole runs");
            lines.add("#                                        are compared");
        } else {
            lines.add("delivery: " + values(plan.rules().deliveryPoints()) + "  # one call handles one message");
        }
        if (Replay.of(plan.program()).isEmpty()
                || !plan.rules().inside().equals(plan.rules().deliveryPoints())) {
            add(lines, "inside", plan.rules().inside());
        }
        if (!plan.rules().threads().isByDeliveries()) {
            add(
                    lines,
                    "threads",
                    plan.rules().threads().globs().stream().map(Glob::pattern).toList());
        }
        add(lines, "exclude", plan.rules().excluded());
        add(lines, "metrics", plan.rules().metrics());
        clock.ifPresent(chosen -> lines.add("clock: " + chosen));
        return lines;
    }

    private static void add(List<String> lines, String key, List<String> values) {
        if (!values.isEmpty()) {
            lines.add(key + ": " + values(values));
        }
    }

    /** Formats values as a YAML list, or a single value as a scalar. */
    private static String values(List<String> values) {
        return values.size() == 1 ? YamlScalars.text(values.getFirst()) : YamlScalars.list(values);
    }

    private static List<String> limits(Cost cost) {
        List<String> limits = new ArrayList<>();
        for (SuggestedLimits.Start limit : SuggestedLimits.of(cost)) {
            limits.add(limit(limit, cost));
            cost.scaling()
                    .flatMap(scaling -> scaling.curve(limit.metric().label()))
                    .filter(curve -> curve.certain() && !curve.atMost().isWorseThan(Complexity.QUADRATIC))
                    .ifPresent(curve -> limits.add(
                            limit.metric().displayName() + "<=" + curve.atMost().key()));
        }
        return limits;
    }

    private static String limit(SuggestedLimits.Start limit, Cost cost) {
        String measured = Numbers.perMessage(cost.steady(limit.metric()));
        String text = limit.metric().displayName() + "<=" + limit.atMost().toPlainString();
        if (limit.atMost().signum() == 0) {
            return text + "  # none today";
        }
        if (limit.metric().type().isBuiltIn() || cost.serviceRow().isPresent()) {
            return text + "  # " + measured + " " + limit.metric().type().plural()
                    + ", plus the default limit's headroom";
        }
        String today = text + "  # " + measured + " " + limit.metric().displayName();
        if (limit.tight()) {
            return today + " in every run; one more breaks the limit";
        }
        return today
                + (limit.metric() == Metric.BLOCKS ? ", plus headroom of less than one object" : ", plus 5 % headroom");
    }
}
