package dev.postage.junit;

import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The value of the system property {@code postage.cost}. The command gets its name, and decides what it means for baselines. */
enum CostMode {
    /** The property is not set. */
    CHECK,
    SKIP,
    RECORD,
    /** Written {@code save-baseline}, as in the commands and plugins, or {@code renew}. */
    RENEW,
    COMPARE,
    PROVE;

    /** @throws ExtensionConfigurationException if the property has an unknown value */
    static CostMode current() {
        String value = System.getProperty("postage.cost", "");
        if (value.equals("save-baseline")) {
            return RENEW;
        }
        return Stream.of(values())
                .filter(mode -> value.equals(mode == CHECK ? "" : mode.name().toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new ExtensionConfigurationException(
                        "-Dpostage.cost=" + value + " is unknown. Use save-baseline, record, skip, compare or prove."));
    }
}
