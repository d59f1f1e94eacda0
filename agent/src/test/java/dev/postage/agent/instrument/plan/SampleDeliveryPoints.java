package dev.postage.agent.instrument.plan;

import dev.postage.agent.library.handler.WatchedCode;
import java.util.List;
import java.util.Optional;

/** Delivery points for tests that instrument classes. */
public final class SampleDeliveryPoints {
    private SampleDeliveryPoints() {}

    /** Names no method, and looks for neither tests nor requests. */
    public static DeliveryPoints none() {
        return new DeliveryPoints(
                List.of(),
                List.of(),
                TestMethods.NONE,
                Optional.empty(),
                Optional.empty(),
                new WatchedCode(false, Optional.empty()));
    }
}
