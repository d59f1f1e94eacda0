package dev.postage.report.cli.releases;

import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds where a commit or snapshot has left another branch, without using the network. */
public final class History {
    /** How build servers name the target of a pull request. The last is set in every GitLab job. */
    private static final List<String> TARGET_VARIABLES = List.of(
            "GITHUB_BASE_REF",
            "CI_MERGE_REQUEST_TARGET_BRANCH_NAME",
            "CHANGE_TARGET",
            "BITBUCKET_PR_DESTINATION_BRANCH",
            "SYSTEM_PULLREQUEST_TARGETBRANCH",
            "BUILDKITE_PULL_REQUEST_BASE_BRANCH",
            "CI_DEFAULT_BRANCH");

    /** GitLab does not fetch the target branch, but names its commits. */
    private static final List<String> COMMIT_VARIABLES =
            List.of("CI_MERGE_REQUEST_TARGET_BRANCH_SHA", "CI_MERGE_REQUEST_DIFF_BASE_SHA");

    private final SourceRepository repository;
    private final Git git;
    private final String head;

    /**
     * The last commit that is shared with a branch.
     *
     * @param isTip whether the branch has no later commits
     */
    public record MergeBase(String branch, String hash, boolean isTip) {}

    History(PrivateClone store, String head) {
        this.repository = store.source();
        this.git = store.git();
        this.head = head;
    }

    /**
     * The merge base with a branch, tag or commit.
     *
     * @throws LaunchException if there is none, or the clone is too shallow to tell
     */
    public MergeBase mergeBase(String revision) throws LaunchException, InterruptedException {
        List<String> copies = new ArrayList<>(List.of(revision));
        copies.addAll(remoteCopies(revision));
        return newest(revision, copies);
    }

    /** The same with the target of the pull request that is being built, or else with the default branch. */
    public MergeBase defaultMergeBase(Map<String, String> environment) throws LaunchException, InterruptedException {
        Optional<String> target = values(TARGET_VARIABLES, environment).findFirst();
        String branch = target.isPresent() ? target.get().replaceFirst("^refs/heads/", "") : defaultBranch();
        List<String> copies = new ArrayList<>(remoteCopies(branch));
        values(COMMIT_VARIABLES, environment).forEach(copies::add);
        // on the branch itself, the commits that were not pushed are part of the change
        if (copies.isEmpty() || !repository.target("HEAD").equals(Optional.of("refs/heads/" + branch))) {
            copies.add(branch);
        }
        return newest(branch, copies);
    }

    private static Stream<String> values(List<String> names, Map<String, String> environment) {
        return names.stream().map(name -> environment.getOrDefault(name, "")).filter(value -> !value.isEmpty());
    }

    private String defaultBranch() throws LaunchException, InterruptedException {
        List<String> names = new ArrayList<>();
        for (String remote : repository.mainRemotes()) {
            String prefix = "refs/remotes/" + remote + "/";
            repository.target(prefix + "HEAD").ifPresent(ref -> names.add(ref.replace(prefix, "")));
        }
        names.addAll(repository.settings("^init[.]defaultbranch$").values());
        names.addAll(List.of("main", "master", "trunk", "develop"));
        List<String> local = new ArrayList<>();
        for (String name : names) {
            if (!remoteCopies(name).isEmpty()) {
                return name;
            }
            repository.commit("refs/heads/" + name).ifPresent(any -> local.add(name));
        }
        if (local.isEmpty()) {
            throw new LaunchException("cannot tell which branch is the default. Name one, as in 'postage compare"
                    + " BRANCH', or check your uncommitted changes with 'postage compare HEAD'"
                    + (repository.mainRemotes().isEmpty()
                            ? ""
                            : ". Fetch all branches with: " + repository.fetchCommand()));
        }
        return local.get(0);
    }

    /** Only branches have copies: {@code origin/HEAD~} is unrelated to {@code HEAD~}. */
    private List<String> remoteCopies(String branch) throws LaunchException, InterruptedException {
        List<String> refs = repository.refs().stream().map(ref -> ref.get(1)).toList();
        return repository.mainRemotes().stream()
                .map(remote -> remote + "/" + branch)
                .filter(copy -> refs.contains("refs/remotes/" + copy))
                .toList();
    }

    /** Any copy of a branch may be stale, and its merge base would add other people's commits to the change. */
    private MergeBase newest(String name, List<String> copies) throws LaunchException, InterruptedException {
        Optional<MergeBase> newest = Optional.empty();
        boolean exists = false;
        for (String copy : copies) {
            Optional<String> tip = repository.commit(copy);
            exists |= tip.isPresent();
            Optional<String> base = tip.isEmpty() ? tip : shared(tip.get());
            if (base.isPresent() && (newest.isEmpty() || count(newest.get().hash() + ".." + base.get()) > 0)) {
                newest = Optional.of(new MergeBase(copy, base.get(), base.equals(tip)));
            }
        }
        if (newest.isEmpty()) {
            throw exists ? unrelated(name) : repository.missing(name);
        }
        return newest.get();
    }

    /** If a shallow clone cuts off either side's own commits, a later merge base may be among the missing ones. */
    private Optional<String> shared(String tip) throws LaunchException, InterruptedException {
        Optional<String> base = git.hash("merge-base", head, tip);
        boolean cut = repository.isShallow()
                && !git.required("rev-list", "--max-parents=0", head + "..." + tip)
                        .isEmpty();
        return base.filter(hash -> !cut || hash.equals(tip) || hash.equals(head));
    }

    private LaunchException unrelated(String name) throws LaunchException, InterruptedException {
        return new LaunchException(
                repository.isShallow()
                        ? "this shallow clone lacks the merge base with " + name + ". Fetch its history with: "
                                + repository.fetchCommand()
                        : "this branch shares no history with " + name
                                + ". Name another branch, or compare with exactly"
                                + " that commit by using 'postage upgrade --base'");
    }

    /** How many commits of another branch are missing here; 0 if they have no known merge base. */
    public int commitsBehind(String tip) throws LaunchException, InterruptedException {
        return shared(tip).isPresent() ? count(head + ".." + tip) : 0;
    }

    private int count(String range) throws LaunchException, InterruptedException {
        return (int) git.required("rev-list", range).lines().count();
    }
}
