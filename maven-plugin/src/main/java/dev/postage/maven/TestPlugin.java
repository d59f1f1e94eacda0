package dev.postage.maven;

import dev.postage.plugin.StackSize;
import dev.postage.plugin.TestAgent;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * The plugins that run tests. The agent goes into their parameter {@code debugForkedProcess}, whose value they append to
 * {@code argLine}. The property {@code argLine} would be ignored in every POM that configures the parameter of that name.
 */
enum TestPlugin {
    SUREFIRE,
    FAILSAFE;

    private static final String AGENT = "-javaagent:";

    /** The agent writes its counts at exit. With call paths that can take longer than the 30 seconds after which a JVM is killed. */
    private static final String EXIT_TIMEOUT_SECONDS = "300";

    private static final Pattern PLACEHOLDER = Pattern.compile("[@$]\\{([^}]+)}");

    private final String id = name().toLowerCase(Locale.ROOT);

    /** Passes the agent's argument to the JVMs that this plugin forks in a module. */
    void attach(MavenSession session, MavenProject module, String argument) {
        module.getProperties()
                .setProperty(
                        property(),
                        quoted(argument) + " " + StackSize.option(argLines(session, module)) + " "
                                + String.join(" ", TestAgent.JIT_OPTIONS));
        module.getProperties().putIfAbsent(id + ".exitTimeout", EXIT_TIMEOUT_SECONDS);
    }

    /** All JVM options that the user may have given, as far as they are known before the tests run. */
    private String argLines(MavenSession session, MavenProject module) {
        String lines = "@{argLine} " + String.join(" ", configured(module, "argLine"));
        return PLACEHOLDER
                .matcher(lines)
                .replaceAll(name -> Matcher.quoteReplacement(
                        value(session, module, name.group(1)).orElse("")));
    }

    /** Quotes as in a shell without backslashes, which is how the plugins split their JVM options. */
    private static String quoted(String argument) {
        return '"' + argument.replace("\"", "\"'\"'\"") + '"';
    }

    /** Whether the property is free for the agent; it is taken if the user wants a debugger. */
    boolean canAttach(MavenSession session, MavenProject module) {
        return given(session, property()).isEmpty()
                && module.getProperties().getProperty(property(), "\"" + AGENT).startsWith("\"" + AGENT);
    }

    /** Why tests of this plugin would run without the agent, and what to change; empty if no reason is known. */
    Optional<String> obstacle(MavenSession session, MavenProject module) {
        if (module.getPlugin(key()) == null) {
            return Optional.empty();
        }
        if (!canAttach(session, module)) {
            return Optional.of("The property " + property() + " is set, which Postage uses to attach its agent."
                    + " Leave it out, or move its JVM options to argLine.");
        }
        if (!configured(module, "debugForkedProcess").isEmpty()) {
            return Optional.of(artifactId() + " sets <debugForkedProcess>, which Postage uses to attach its agent."
                    + " Remove it, or move its JVM options to <argLine>.");
        }
        return forks(session, module)
                ? Optional.empty()
                : Optional.of(artifactId() + " runs the tests in Maven's own JVM, which has no agent."
                        + " Set forkCount to 1 or more.");
    }

    private boolean forks(MavenSession session, MavenProject module) {
        List<String> counts = configured(module, "forkCount");
        boolean none =
                counts.isEmpty() ? value(session, module, "forkCount").equals(Optional.of("0")) : counts.contains("0");
        return !none && !configured(module, "forkMode").contains("never");
    }

    /** The reports of test classes in their default folder, from this build or an earlier one. */
    Stream<Path> reports(MavenProject module) {
        File[] reports = new File(module.getBuild().getDirectory(), id + "-reports")
                .listFiles((folder, name) -> name.startsWith("TEST-") || name.endsWith(".txt"));
        return Stream.ofNullable(reports).flatMap(Stream::of).map(File::toPath);
    }

    /** The values of a parameter in the plugin's configuration and in its executions. */
    private List<String> configured(MavenProject module, String parameter) {
        Plugin plugin = module.getPlugin(key());
        if (plugin == null) {
            return List.of();
        }
        return Stream.<ConfigurationContainer>concat(Stream.of(plugin), plugin.getExecutions().stream())
                .map(container -> container.getConfiguration() instanceof Xpp3Dom dom ? dom.getChild(parameter) : null)
                .filter(Objects::nonNull)
                .map(Xpp3Dom::getValue)
                .filter(Objects::nonNull)
                .toList();
    }

    private static Optional<String> value(MavenSession session, MavenProject module, String name) {
        return given(session, name)
                .or(() -> Optional.ofNullable(module.getProperties().getProperty(name)));
    }

    /** A property from the command line, which overrides the project's. */
    private static Optional<String> given(MavenSession session, String name) {
        return Optional.ofNullable(session.getUserProperties()
                .getProperty(name, session.getSystemProperties().getProperty(name)));
    }

    private String property() {
        return "maven." + id + ".debug";
    }

    private String key() {
        return "org.apache.maven.plugins:" + artifactId();
    }

    private String artifactId() {
        return "maven-" + id + "-plugin";
    }
}
