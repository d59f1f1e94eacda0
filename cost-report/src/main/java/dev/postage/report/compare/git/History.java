package dev.postage.report.compare.git;

import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds where a commit or snapshot has left another branch, without using the network. */
public final class History {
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

    /**
     * The merge base with the target of a pull request.
     *
     * @throws LaunchException if the clone lacks it, or the pull request's commits are not checked out
     */
    public MergeBase mergeBase(PullRequest request) throws LaunchException, InterruptedException {
        List<String> named = mergedTarget(request).map(List::of).orElse(request.baseHashes());
        MergeBase base = named.isEmpty() ? newest(request.target(), copiesOfTarget(request)) : named(request, named);
        Optional<String> last = request.headHash();
        if (last.isPresent()
                && findMergeBase(last.get())
                        .filter(hash -> hash.startsWith(last.get()))
                        .isEmpty()) {
            throw new LaunchException("the checkout lacks the pull request's last commit, " + last.get()
                    + ". Check out the pull request rather than its target. If the job rewrites its commits, name"
                    + " the base, as in 'postage compare origin/" + request.target() + "'");
        }
        if (!hasCommitsBeyond(base.hash())) {
            throw new LaunchException("there is no change to check in this pull request, because " + base.branch()
                    + " already has the commit being built. Check out the pull request rather than its target. In a"
                    + " fork, also fetch the target's repository as the remote 'upstream'");
        }
        return base;
    }

    /** The target's side of the merge that the server has checked out. It can be newer than the base in the event. */
    private Optional<String> mergedTarget(PullRequest request) throws LaunchException, InterruptedException {
        Optional<String> second = repository.commit("HEAD^2");
        if (request.headHash().isEmpty() || second.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> first = repository.commit("HEAD^1");
        Optional<String> last = repository.commit(request.headHash().get());
        return last.equals(second) ? first : second.filter(_ -> last.equals(first));
    }

    /** No branch can stand in for these commits, because it may belong to a fork. */
    private MergeBase named(PullRequest request, List<String> hashes) throws LaunchException, InterruptedException {
        for (String hash : hashes) {
            if (repository.commit(hash).isPresent()) {
                MergeBase base = newest(request.target(), hashes);
                return new MergeBase(request.target(), base.hash(), base.isTip());
            }
        }
        String hash = hashes.getFirst();
        throw new LaunchException("this clone lacks " + hash + ", which the build server names as the base. Fetch it"
                + " with: " + fetchCommand(hash));
    }

    /** The command that fetches all history and this commit. */
    String fetchCommand(String hash) throws LaunchException, InterruptedException {
        // Git cannot fetch an abbreviated hash
        return repository.fetchCommand() + (hash.length() < Git.SHA_1_DIGITS ? "" : " " + hash);
    }

    /** A local branch or a fork's branch may have the target's name, and yet hold the change. */
    private List<String> copiesOfTarget(PullRequest request) throws LaunchException, InterruptedException {
        List<String> remote = remoteCopies(request.target());
        List<String> unmerged = new ArrayList<>();
        for (String copy : remote) {
            if (request.originMayBeFork() && copy.startsWith("upstream/")) {
                return List.of(copy);
            }
            if (hasCommitsBeyond("refs/remotes/" + copy)) {
                unmerged.add(copy);
            }
        }
        if (remote.isEmpty()) {
            return List.of(request.target());
        }
        return unmerged.isEmpty() ? remote : unmerged;
    }

    /** Whether there are commits here that a revision lacks. Uncommitted files, such as a job's downloads, are none. */
    public boolean hasCommitsBeyond(String revision) throws LaunchException, InterruptedException {
        int snapshots = repository.commit("HEAD").equals(Optional.of(head)) ? 0 : 1;
        return count(revision + ".." + head) > snapshots;
    }

    /** The branch that is checked out; empty for a detached {@code HEAD}. */
    Optional<String> branch() throws LaunchException, InterruptedException {
        return repository.target("HEAD").map(ref -> ref.replaceFirst("^refs/heads/", ""));
    }

    /** Whether the checked-out commit is known to have no parent. */
    boolean isFirstCommit() throws LaunchException, InterruptedException {
        return !repository.isShallow() && repository.commit("HEAD^").isEmpty();
    }

    /** The hash of the merge base with a commit; empty if the clone lacks either. */
    public Optional<String> findMergeBase(String commit) throws LaunchException, InterruptedException {
        Optional<String> tip = repository.commit(commit);
        return tip.isEmpty() ? tip : shared(tip.get());
    }

    /**
     * The merge base with the default branch.
     *
     * @param name the branch's name, if a build server gives it
     * @throws LaunchException if there is none, or the clone is too shallow to tell
     */
    public MergeBase defaultMergeBase(Optional<String> name) throws LaunchException, InterruptedException {
        String branch = name.isPresent() ? name.get() : defaultBranch();
        List<String> copies = new ArrayList<>(remoteCopies(branch));
        // on the branch itself, the commits that were not pushed are part of the change
        if (copies.isEmpty() || !repository.target("HEAD").equals(Optional.of("refs/heads/" + branch))) {
            copies.add(branch);
        }
        return newest(branch, copies);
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
            repository.commit("refs/heads/" + name).ifPresent(_ -> local.add(name));
        }
        if (local.isEmpty()) {
            throw new LaunchException("cannot tell which branch is the default. Name one, as in 'postage compare"
                    + " BRANCH', or check your uncommitted changes with 'postage compare HEAD'"
                    + (repository.mainRemotes().isEmpty()
                            ? ""
                            : ". Fetch all branches with: " + repository.fetchCommand()));
        }
        return local.getFirst();
    }

    /**
     * The remote branches with this name. Only branches have copies: {@code origin/HEAD~} is unrelated to
     * {@code HEAD~}.
     */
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
