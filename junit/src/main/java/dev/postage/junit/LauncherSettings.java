package dev.postage.junit;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Assertions, locale, time zone and charset. Launchers and machines choose these by themselves, so a test is measured with
 * Postage's own unless it fails with them.
 */
final class LauncherSettings {
    private static final Pattern ASSERTIONS = Pattern.compile("-([ed]s?a|(en|dis)able(system)?assertions)(:.*)?");

    private static final Pattern REGION = Pattern.compile(
            "-D(file\\.encoding|user\\.(language|country|region|script|variant|extensions|timezone)(\\.\\w+)?)(=.*)?");

    /** What a measured JVM has anyway. */
    private static final List<String> DEFAULTS =
            List.of("-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC", "-Dfile.encoding=UTF-8");

    private LauncherSettings() {}

    static boolean isOne(String option) {
        return ASSERTIONS.matcher(option).matches() || REGION.matcher(option).matches();
    }

    /**
     * The options to try for a test that passed here and fails with Postage's settings, fewest first; none if this JVM has the same.
     *
     * @param options of this JVM
     */
    static List<List<String>> fallbacks(Class<?> test, List<String> options) {
        List<String> assertions = new ArrayList<>(options.stream()
                .filter(option -> ASSERTIONS.matcher(option).matches())
                .toList());
        if (assertions.isEmpty() && test.desiredAssertionStatus()) {
            // Surefire enables them through the class loader
            assertions.add("-ea");
        }
        List<String> all = Stream.concat(assertions.stream(), region()).toList();
        return Stream.of(assertions, all)
                .filter(settings -> !settings.isEmpty())
                .distinct()
                .toList();
    }

    private static Stream<String> region() {
        Locale locale = Locale.getDefault();
        return Stream.of(
                        "-Duser.language=" + locale.getLanguage(),
                        "-Duser.country=" + locale.getCountry(),
                        "-Duser.timezone=" + TimeZone.getDefault().getID().replaceFirst("^Etc/UTC$", "UTC"),
                        "-Dfile.encoding=" + Charset.defaultCharset().name())
                .filter(option -> !DEFAULTS.contains(option));
    }
}
