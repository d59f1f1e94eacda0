package dev.postage.report.compare.git;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** What a build server says about the event that started its job. Everything is empty on other machines. Immutable. */
public final class BuildEvent {
    /**
     * Where a server describes a pull request. Each name is that of a variable or, if it starts with a slash, a JSON
     * pointer into GitHub's event.
     */
    private record Names(String target, List<String> bases, List<String> head) {}

    private static final List<Names> PULL_REQUESTS = List.of(
            new Names("/merge_group/base_ref", List.of("/merge_group/base_sha"), List.of("/merge_group/head_sha")),
            new Names("/pull_request/base/ref", List.of("/pull_request/base/sha"), List.of("/pull_request/head/sha")),
            new Names("GITHUB_BASE_REF", List.of("/pull_request/base/sha"), List.of("/pull_request/head/sha")),
            // no head, because a merge train may squash or rebase it
            new Names(
                    "CI_MERGE_REQUEST_TARGET_BRANCH_NAME",
                    List.of("CI_MERGE_REQUEST_TARGET_BRANCH_SHA", "CI_MERGE_REQUEST_DIFF_BASE_SHA"),
                    List.of()),
            new Names(
                    "CI_EXTERNAL_PULL_REQUEST_TARGET_BRANCH_NAME",
                    List.of("CI_EXTERNAL_PULL_REQUEST_TARGET_BRANCH_SHA"),
                    List.of()),
            new Names("CHANGE_TARGET", List.of(), List.of()),
            new Names(
                    "BITBUCKET_PR_DESTINATION_BRANCH",
                    List.of("BITBUCKET_PR_DESTINATION_COMMIT"),
                    List.of("BITBUCKET_COMMIT")),
            new Names("SYSTEM_PULLREQUEST_TARGETBRANCH", List.of(), List.of("SYSTEM_PULLREQUEST_SOURCECOMMITID")),
            new Names("BUILDKITE_MERGE_QUEUE_BASE_BRANCH", List.of("BUILDKITE_MERGE_QUEUE_BASE_COMMIT"), List.of()),
            new Names("BUILDKITE_PULL_REQUEST_BASE_BRANCH", List.of(), List.of()));

    private static final List<String> BRANCH = List.of(
            "GITHUB_REF",
            "CI_COMMIT_BRANCH",
            "BRANCH_NAME",
            "BITBUCKET_BRANCH",
            "BITBUCKET_TAG",
            "BUILD_SOURCEBRANCH",
            "BUILDKITE_BRANCH");
    private static final List<String> DEFAULT_BRANCH =
            List.of("/repository/default_branch", "CI_DEFAULT_BRANCH", "BUILDKITE_PIPELINE_DEFAULT_BRANCH");
    private static final List<String> BEFORE_PUSH =
            List.of("/before", "CI_COMMIT_BEFORE_SHA", "GIT_PREVIOUS_SUCCESSFUL_COMMIT");

    /** Other servers see GitHub's merge queue as a push to a branch that is named after the target and the base. */
    private static final Pattern QUEUE_BRANCH = Pattern.compile("gh-readonly-queue/(.+)/pr-\\d+-([0-9a-f]{40,64})");

    private final Map<String, String> environment;
    private final JsonNode payload;

    /** Reads a job's variables, and the file in which GitHub describes the event. */
    public BuildEvent(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
        this.payload = payload(environment.getOrDefault("GITHUB_EVENT_PATH", ""));
    }

    private static JsonNode payload(String file) {
        try {
            return file.isEmpty() ? MissingNode.getInstance() : new JsonMapper().readTree(new File(file));
        } catch (JacksonException _) {
            // a container may get the variables without the file, and they name the target too
            return MissingNode.getInstance();
        }
    }

    /** The pull request or entry of a merge queue that is being built. */
    public Optional<PullRequest> pullRequest() {
        return PULL_REQUESTS.stream().flatMap(this::describedBy).findFirst().or(this::queueEntry);
    }

    private Stream<PullRequest> describedBy(Names names) {
        return branches(List.of(names.target()))
                .map(target -> new PullRequest(
                        target,
                        hashes(names.bases()).toList(),
                        hashes(names.head()).findFirst(),
                        !value("CHANGE_FORK").isEmpty()));
    }

    private Optional<PullRequest> queueEntry() {
        return branches(BRANCH)
                .map(QUEUE_BRANCH::matcher)
                .filter(Matcher::matches)
                .map(name -> new PullRequest(name.group(1), List.of(name.group(2)), Optional.empty(), false))
                .findFirst();
    }

    /** The name of the repository's default branch. */
    public Optional<String> defaultBranch() {
        return branches(DEFAULT_BRANCH).findFirst();
    }

    /** Whether this machine is a build server whose events this class can read. */
    boolean isKnownServer() {
        return pullRequest().isPresent()
                || Stream.of(BEFORE_PUSH, DEFAULT_BRANCH, BRANCH, List.of("GITHUB_EVENT_PATH", "BITBUCKET_COMMIT"))
                        .flatMap(List::stream)
                        .anyMatch(name -> !value(name).isEmpty());
    }

    /** The hash that the branch had before this push; on Jenkins, that of its last successful build. */
    public Optional<String> beforePush() {
        return hashes(BEFORE_PUSH).findFirst();
    }

    /** Whether this push has created its branch or tag. GitLab also writes zeros for a manual or scheduled job. */
    boolean createsBranch() {
        return BEFORE_PUSH.stream().anyMatch(name -> value(name).matches("0+"))
                && value("CI_PIPELINE_SOURCE").matches("(push)?");
    }

    /** The branch or tag that is being built. */
    Optional<String> branch() {
        return branches(BRANCH).findFirst();
    }

    private Stream<String> branches(List<String> names) {
        return names.stream()
                .map(name -> value(name).replaceFirst("^refs/heads/", ""))
                .filter(branch -> !branch.isEmpty());
    }

    /** Servers write zeros if there is no such commit. */
    private Stream<String> hashes(List<String> names) {
        return names.stream().map(this::value).filter(hash -> hash.matches("(?!0+$)[0-9a-f]{7,64}"));
    }

    private String value(String name) {
        return name.startsWith("/") ? payload.at(name).asString("") : environment.getOrDefault(name, "");
    }
}
