package dev.postage.agent.flags;

import dev.postage.agent.library.Libraries;
import java.util.List;

/**
 * What keeps threads from racing with {@code main} while a program starts. None changes what becomes of a message. These flags go
 * with a clock that follows the work: numbers recorded without it have the races in them.
 */
public final class StartFlags {

    private StartFlags() {}

    /** All of them; a program's own follow them and win. */
    public static List<Flag> all() {
        return Libraries.startProperties().stream()
                .map(property -> new Flag("-D" + property.name() + "=" + property.value(), property.reason()))
                .toList();
    }
}
