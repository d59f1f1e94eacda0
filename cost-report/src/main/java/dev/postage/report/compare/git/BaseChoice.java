package dev.postage.report.compare.git;

import dev.postage.report.console.ShellQuoting;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.LaunchException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses the commit that the working tree is compared with. */
public interface BaseChoice {
    /**
     * The chosen commit.
     *
     * @param name what the report calls it
     * @param description also says why it was chosen
     * @param notes for the report
     */
    record Base(String name, String hash, String description, List<String> notes) {}

    /**
     * Chooses it for a snapshot of the repository.
     *
     * @throws LaunchException if there is no such commit, or a pull request or push would be compared with itself
     */
    Base choose(WorkingCopy repository, String snapshot) throws LaunchException, InterruptedException;

    /** The named commit, even if it has changes that the working tree lacks. */
    static BaseChoice exactly(String revision, Map<String, String> environment) {
        return (repository, snapshot) -> {
            String hash = repository.commit(revision);
            MergeBaseChoice.requireChange(new BuildEvent(environment), revision, hash, repository, snapshot);
            int behind = repository.history(snapshot).commitsBehind(hash);
            String note = "This branch is " + PlainText.counted(behind, "commit") + " behind " + revision
                    + ", so it may be blamed for code that it never touched. To compare with the merge base, run: "
                    + ShellQuoting.join(List.of("postage", "compare", revision));
            return new Base(revision, hash, revision, behind > 0 ? List.of(note) : List.of());
        };
    }

    /**
     * The merge base with the named branch, or else with what the build server names, or with the default branch.
     *
     * @param onServer whether the command runs on any build server, known or not
     */
    static BaseChoice mergeBase(Optional<String> branch, Map<String, String> environment, boolean onServer) {
        return new MergeBaseChoice(branch, new BuildEvent(environment), onServer);
    }
}
