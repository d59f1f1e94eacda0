package dev.postage.report.compare.git;

import java.util.List;
import java.util.Optional;

/**
 * A pull request or an entry of a merge queue, as a build server describes it. Hashes may be abbreviated.
 *
 * @param target the branch that it will be merged into, without {@code refs/heads/}
 * @param baseHashes the commits of the target that the server names, if any
 * @param headHash the pull request's last commit, if the server names it and always checks out a descendant
 * @param originMayBeFork whether a remote named {@code upstream} has the target, and {@code origin} a namesake
 */
public record PullRequest(String target, List<String> baseHashes, Optional<String> headHash, boolean originMayBeFork) {}
