package dev.postage.report.compare.extension.gradle;

import dev.postage.report.compare.extension.shared.Exchange;
import org.gradle.api.invocation.Gradle;

/** What {@code postage.init.gradle} does. */
public final class InitScript {

    private InitScript() {}

    /** Adds Postage's listeners to a build whose settings have not been read yet. */
    public static void applyTo(Gradle gradle) {
        GradleBuild build = new GradleBuild(gradle);
        Exchange.report(gradle.getStartParameter().getCurrentDir(), "loaded", "");
        if (build.isInPlace()) {
            build.whenPlanned(graph -> build.guard(() -> TaskProgress.follow(build, graph)));
        } else {
            build.whenPlanned(graph -> Publishing.prevent(gradle, graph));
        }
        // buildSrc and included builds run init scripts too
        if (gradle.getParent() != null) {
            return;
        }
        if (build.isInPlace()) {
            new InPlaceRun(build).install();
        } else {
            new CopyRun(build).install();
        }
    }
}
