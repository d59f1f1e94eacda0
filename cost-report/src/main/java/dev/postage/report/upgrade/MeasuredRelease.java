package dev.postage.report.upgrade;

import dev.postage.report.cost.Cost;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.releases.Jar;
import java.util.List;

/**
 * A release with which a program was measured.
 *
 * @param version of the library
 * @param jars it brings
 * @param plan how the program ran with them
 * @param cost of a message
 * @param printed what the program said, each line once
 */
public record MeasuredRelease(String version, List<Jar> jars, ScenarioPlan plan, Cost cost, List<String> printed) {

    public MeasuredRelease {
        jars = List.copyOf(jars);
        printed = List.copyOf(printed);
    }
}
