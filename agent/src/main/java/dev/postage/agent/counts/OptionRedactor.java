package dev.postage.agent.counts;

import java.util.ArrayList;
import java.util.List;

/** Removes the values of JVM options, except for the JVM's own settings and {@link HarmlessValues}. Doing so twice changes nothing. */
public final class OptionRedactor {
    /** Stands for a value that looks like several options, and so is read as several from the files of earlier releases. */
    public static final String HIDDEN_OPTIONS = HarmlessValues.HIDDEN + "...";

    /** The options whose values the JVM defines: modules, classes, locales and modes. */
    private static final String JVM_SETTINGS = "--add-opens --add-exports --add-reads --add-modules --limit-modules"
            + " --patch-module --module-path --upgrade-module-path --enable-native-access --illegal-access"
            + " --illegal-native-access --sun-misc-unsafe-memory-access --finalization --enable-preview"
            + " -ea -da -esa -dsa -enableassertions -disableassertions -enablesystemassertions -disablesystemassertions"
            + " -verbose -Xshare -Xverify -Xcheck -Xint -Xcomp -Xmixed -Xbatch -Xrs -Xnoclassgc"
            + " -XX:DisableIntrinsic -XX:ControlIntrinsic -XX:CompileCommand -XX:CompileOnly -XX:CompilationMode"
            + " -XX:NativeMemoryTracking"
            + " -Dfile.encoding -Dsun.jnu.encoding -Dstdout.encoding -Dstderr.encoding"
            + " -Duser.language -Duser.country -Duser.timezone -Djava.locale.providers -Djdk.module.main"
            + " -Djava.security.manager -Djava.system.class.loader -Djava.util.logging.manager";

    private static final String OTHER_OPTIONS =
            "-D -XX: -Xmx -Xms -Xmn -Xss -Xlog -Xbootclasspath -javaagent: -agentlib: -agentpath:";

    private OptionRedactor() {}

    /** One option, with {@link HarmlessValues#HIDDEN} in place of a value that could be a secret. */
    public static String redact(String option) {
        String name = name(option);
        if (name.length() == option.length()) {
            return option;
        }
        String value = option.substring(name.length() + 1);
        if (value.equals(HIDDEN_OPTIONS) || isHarmless(name, value)) {
            return option;
        }
        return option.substring(0, name.length() + 1) + (value.contains(" -") ? HIDDEN_OPTIONS : HarmlessValues.HIDDEN);
    }

    /** Splits options that were joined with spaces. A value may contain spaces too, so it extends to the next known option. */
    public static List<String> split(String options) {
        List<String> split = new ArrayList<>();
        int start = 0;
        for (int end = options.indexOf(" -"); end >= 0; end = options.indexOf(" -", end + 1)) {
            int space = options.indexOf(' ', end + 1);
            if (isKnown(options.substring(end + 1, space < 0 ? options.length() : space))) {
                split.add(options.substring(start, end));
                start = end + 1;
            }
        }
        split.add(options.substring(start));
        return split;
    }

    /** The option up to the {@code =} or {@code :} before its value. An agent's name includes its file. */
    public static String name(String option) {
        int equals = option.indexOf('=');
        String name = equals < 0 ? option : option.substring(0, equals);
        int colon = name.indexOf(':');
        return colon < 0 || name.startsWith("-D") || name.startsWith("-XX:") || isAgent(name)
                ? name
                : name.substring(0, colon);
    }

    /** Whether the option loads a Java agent or a native one. */
    public static boolean isAgent(String option) {
        return option.startsWith("-javaagent:") || option.startsWith("-agentlib:") || option.startsWith("-agentpath:");
    }

    private static boolean isHarmless(String name, String value) {
        if (isAgent(name)) {
            return areHarmless(value);
        }
        return HarmlessValues.isOneOf(JVM_SETTINGS, name)
                || (name.startsWith("-XX:") && HarmlessValues.digits(value) >= 0)
                || HarmlessValues.isHarmless(name, value);
    }

    /**
     * Whether all of an agent's options are harmless. They are kept or hidden together, because a secret may contain
     * commas and equals signs.
     */
    private static boolean areHarmless(String settings) {
        boolean harmless = true;
        for (String setting : settings.split(",", -1)) {
            int equals = setting.indexOf('=');
            harmless &= !setting.endsWith("=")
                    && HarmlessValues.isHarmless(
                            setting.substring(0, Math.max(0, equals)), setting.substring(equals + 1));
        }
        return harmless;
    }

    private static boolean isKnown(String option) {
        boolean known = HarmlessValues.isOneOf(JVM_SETTINGS, name(option));
        for (String prefix : OTHER_OPTIONS.split(" ", -1)) {
            known |= option.startsWith(prefix);
        }
        return known;
    }
}
