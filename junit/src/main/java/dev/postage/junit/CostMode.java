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
    ACCEPT,
    SAVE_BASELINE,
    COMPARE,
    PROVE;

    /** @throws ExtensionConfigurationException if the property has an unknown value */
    static CostMode current() {
        return of(System.getProperty("postage.cost", ""));
    }

    static CostMode of(String value) {
        return Stream.of(values())
                .filter(mode -> value.equals(
                        mode == CHECK
                                ? ""
                                : mode.name().toLowerCase(Locale.ROOT).replace('_', '-')))
                .findFirst()
                .orElseThrow(() -> new ExtensionConfigurationException("-Dpostage.cost=" + value
                        + " is unknown. Use accept, save-baseline, record, skip, compare or prove."));
    }
}
