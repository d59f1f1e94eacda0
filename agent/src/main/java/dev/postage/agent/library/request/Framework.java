package dev.postage.agent.library.request;

import java.util.List;

/** Says where the requests of one server, router or client library begin, get their names and end. Register it in {@link Hooks}. */
interface Framework {

    /** The name under which users know it. */
    String name();

    /** The methods to watch. */
    List<Hook> hooks();
}
