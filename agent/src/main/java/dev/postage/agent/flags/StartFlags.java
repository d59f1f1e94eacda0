package dev.postage.agent.flags;

import dev.postage.agent.library.Libraries;
import java.util.List;

/**
 * Flags that keep libraries' background threads from racing with {@code main} during startup. None affects how a
 * message is handled. They are only used with the virtual clock, since numbers recorded without it include those races.
 */
public final class StartFlags {

    private StartFlags() {}

    /** Returns the flags. A program's own flags come after them and take precedence. */
    public static List<Flag> all() {
        return Libraries.startProperties().stream()
                .map(property -> new Flag("-D" + property.name() + "=" + property.value(), property.reason()))
                .toList();
    }
}
