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

    /**
     * The name of the baseline, a file in the folder {@code baselines} next to the scenarios. Default: {@code main}, or
     * the only one there is.
     */
    Property<String> getBaseline();

    /** Extra arguments for the command, such as {@code --limit} and {@code *:objects<=12}. */
    ListProperty<String> getArguments();

    /** Counts the tests in every build, and makes {@code check} run {@code postageCheckTests}. Default: {@code false}. */
    Property<Boolean> getCountTests();

    /** Whether small growth of a test fails the build, instead of getting a notice. Default: the choice that the baseline was saved with. */
    Property<Boolean> getStrict();

    /** The names of the test tasks that are counted. Default: {@code test}. */
    ListProperty<String> getTestTasks();

    /** Additional options for the agent in the test JVMs, separated by commas, such as {@code exclude=com.example.gen.*}. */
    Property<String> getAgentOptions();

    /** Extra arguments for {@code postage read} when the tests are checked, such as {@code --limit} and {@code *:objects<=900}. */
    ListProperty<String> getTestArguments();
}
