package dev.postage.report.compare.git;

import dev.postage.report.compare.git.History.MergeBase;
import dev.postage.report.launch.LaunchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the commit at which a change starts.
 *
 * @param revision the branch, tag or commit that the user named
 * @param onServer whether the command runs on any build server
 */
record MergeBaseChoice(Optional<String> revision, BuildEvent event, boolean onServer) implements BaseChoice {

    @Override
    public Base choose(WorkingCopy repository, String snapshot) throws LaunchException, InterruptedException {
        History history = repository.history(snapshot);
        Optional<PullRequest> request = event.pullRequest()
                .filter(pull -> revision.map(pull.target()::equals).orElse(true));
        MergeBase base;
        if (request.isPresent()) {
            base = history.mergeBase(request.get());
        } else if (revision.isPresent()) {
            base = history.mergeBase(revision.get());
        } else {
            base = history.defaultMergeBase(event.defaultBranch());
        }
        // a branch with commits of its own is checked as a whole, or a second push would hide the first one's
        // regression
        if (mayBePush() && !history.hasCommitsBeyond(base.hash())) {
            Optional<String> before = event.beforePush().isEmpty()
                    ? Optional.empty()
                    : history.findMergeBase(event.beforePush().get());
            if (before.isPresent()) {
                return beforePush(before.get(), base);
            }
            requireNothingPushed(history, base);
        }
        requireChange(event, revision.orElse(""), base.hash(), repository, snapshot);
        List<String> notes = new ArrayList<>();
        if (onServer && revision.isEmpty() && !event.isKnownServer()) {
            notes.add("Postage cannot read the base from this build server, and guessed " + base.branch()
                    + ". To be sure, name the branch that the change is for: postage compare origin/BRANCH");
        }
        if (repository.changedFiles(base.hash(), snapshot).isEmpty()) {
            notes.add("There is no change to check, because " + base.branch()
                    + " already has everything in the working tree."
                    + " To check the last commit, run: postage compare HEAD~");
        }
        return described(base, notes);
    }

    /** Whether a job has to check its commits. With {@code HEAD} as the base, it asks only about uncommitted files. */
    private boolean mayBePush() {
        return (event.isKnownServer() || (onServer && revision.isEmpty()))
                && event.pullRequest().isEmpty()
                && !revision.equals(Optional.of("HEAD"));
    }

    /**
     * Keeps a push from passing because it was compared with itself. Its last commit's parent could hide the others.
     */
    private void requireNothingPushed(History history, MergeBase tip) throws LaunchException, InterruptedException {
        Optional<String> built = event.isKnownServer() ? event.branch() : history.branch();
        if (built.isPresent() && !("/" + tip.branch()).endsWith("/" + built.get())) {
            // this tag or other branch has no commits of its own
            return;
        }
        if (event.beforePush().isPresent()) {
            String before = event.beforePush().get();
            throw LaunchException.notComparable("this push cannot be checked, because the clone shares no history with "
                    + abbreviated(before) + ", the commit before it. The clone is too shallow, or the push was forced."
                    + " Name the last commit that was checked, as in 'postage compare COMMIT', or fetch the missing one"
                    + " with: " + history.fetchCommand(before));
        }
        if (!event.createsBranch() && !history.isFirstCommit()) {
            throw LaunchException.notComparable("there is no base to compare with, because " + tip.branch()
                    + " already has the commit being built, and the build server names no earlier one. Name the last"
                    + " commit that was checked, as in 'postage compare HEAD~' if each push is one commit or merge."
                    + " To only fill the cache or check uncommitted files, run: postage compare HEAD");
        }
    }

    /** Keeps a pull request from passing because it was compared with itself. */
    static void requireChange(BuildEvent event, String revision, String base, WorkingCopy repository, String snapshot)
            throws LaunchException, InterruptedException {
        Optional<PullRequest> request = event.pullRequest();
        // a job's stray files are no change to the target, but 'compare HEAD' asks for just such files
        boolean namesTarget = request.filter(pull -> ("/" + revision).endsWith("/" + pull.target()))
                .isPresent();
        if (namesTarget
                ? !repository.history(snapshot).hasCommitsBeyond(base)
                : request.isPresent() && base.equals(snapshot)) {
            throw new LaunchException("there is no change to check in this pull request, because the base that you"
                    + " named is the commit being built. Run 'postage compare' without a base, to take it from the"
                    + " build server");
        }
    }

    private static Base beforePush(String shared, MergeBase tip) {
        String name = abbreviated(shared);
        return shared.equals(tip.hash())
                ? described(tip, List.of("There are no new commits to check on " + tip.branch() + "."))
                : new Base(name, shared, name + ", the commit before this push", List.of());
    }

    private static Base described(MergeBase base, List<String> notes) {
        String name = abbreviated(base.hash());
        return new Base(
                base.isTip() ? base.branch() : name,
                base.hash(),
                name + ", its merge base with " + base.branch(),
                notes);
    }

    private static String abbreviated(String hash) {
        return hash.substring(0, Math.min(8, hash.length()));
    }
}
