package dev.postage.gradle;

import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;

/** The {@code postage} block of a build script. {@code -Dpostage.NAME} or {@code -Ppostage.NAME} overrides each option. */
public interface PostageExtension {
    /** Skips the plugin's tasks. Default: {@code false}. */
    Property<Boolean> getSkip();

    /** The file with the scenarios. Default: {@code postage.yaml}, if it exists. */
    RegularFileProperty getConfig();

    /** The name of the baseline, a file in the folder {@code baselines} next to the scenarios. Default: {@code main}, if it exists. */
    Property<String> getBaseline();

    /** Extra arguments for the command, such as {@code --limit} and {@code *:objects<=12}. */
    ListProperty<String> getArguments();
}
