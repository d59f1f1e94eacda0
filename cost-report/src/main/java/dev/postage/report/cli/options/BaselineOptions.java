package dev.postage.report.cli.options;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.launch.LaunchException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that choose the baseline to compare with. */
public final class BaselineOptions {
    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "Compare with this baseline, and apply the default limits on growth. Default: 'main', or the"
                    + " only one there is; none with --save-baseline.")
    private Optional<String> name = Optional.empty();

    @Option(names = "--no-baseline", description = "Compare with no baseline, and check only fixed limits.")
    private boolean none;

    /** Whether the user has named a baseline. */
    boolean isNamed() {
        return name.isPresent();
    }

    /** Whether the user has left the choice to Postage. */
    boolean isOpen() {
        return name.isEmpty() && !none;
    }

    /**
     * Chooses the baseline, and says which if the user named none.
     *
     * @param existing the names of the baselines that may be taken unasked
     * @throws LaunchException if there are several and none is {@code main}
     */
    public Optional<String> choose(List<String> existing, Console console) throws LaunchException {
        if (none && name.isPresent()) {
            throw new UsageException("--baseline and --no-baseline contradict each other. Leave one out");
        }
        if (!isOpen() || existing.isEmpty()) {
            return name.map(Requests::baselineName);
        }
        String chosen = existing.size() == 1 ? existing.getFirst() : Baselines.USUAL_NAME;
        if (!existing.contains(chosen)) {
            throw LaunchException.notComparable("nothing was checked, because there are several baselines and none is '"
                    + Baselines.USUAL_NAME + "': " + String.join(", ", existing)
                    + ". Choose one, as in --baseline " + existing.getFirst() + ", or pass --no-baseline");
        }
        console.say("Comparing with baseline '" + chosen + "'");
        return Optional.of(chosen);
    }
}
