package dev.postage.plugin;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Recognises a build server by the variables that it sets for its jobs. The plugins and the command line must agree on
 * it.
 */
public final class BuildServer {
    private static final List<String> VARIABLES = List.of(
            "CI",
            "CONTINUOUS_INTEGRATION",
            "APPVEYOR",
            "bamboo_buildKey",
            "bamboo_planKey",
            "BITBUCKET_BUILD_NUMBER",
            "BITRISE_IO",
            "BUILDER_OUTPUT", // Google Cloud Build
            "BUILDKITE",
            "CF_BUILD_ID", // Codefresh
            "CIRCLECI",
            "CIRRUS_CI",
            "CODEBUILD_BUILD_ARN",
            "CODEBUILD_BUILD_ID",
            "DRONE",
            "GITHUB_ACTIONS",
            "GITLAB_CI",
            "GO_PIPELINE_LABEL", // GoCD
            "GO_PIPELINE_NAME",
            "HARNESS_BUILD_ID",
            "HUDSON_URL",
            "JENKINS_SERVER_COOKIE", // set even where Jenkins has no URL configured
            "JENKINS_URL",
            "SEMAPHORE",
            "TEAMCITY_VERSION",
            "TF_BUILD", // Azure Pipelines
            "TRAVIS");
    private static final Set<String> OFF = Set.of("", "false", "0", "no", "off");

    private BuildServer() {}

    /**
     * The first variable that marks this machine as a build server; empty on any other machine. {@code CI=false} marks nothing,
     * but does not hide a server's own variable either: jobs often set it for the sake of another tool.
     */
    public static Optional<String> variable(Map<String, String> environment) {
        // Windows ignores the case of names, and some shells there turn them into upper case
        Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        values.putAll(environment);
        return VARIABLES.stream()
                .filter(name ->
                        !OFF.contains(values.getOrDefault(name, "").strip().toLowerCase(Locale.ROOT)))
                .findFirst();
    }
}
