package dev.postage.agent.library.request;

import java.util.List;

/**
 * Says where the requests of one server, router or client library begin, get their names and end. Register it in
 * {@link Hooks}.
 *
 * <p>A hook calls {@code Call.begin} and {@code Request.own} where the framework starts on a request, before any
 * filter, and {@code Call.resume} where it continues the request later. It calls {@code Request.route} once a handler
 * is chosen, and {@code Request.status} or {@code Request.fail}, followed by {@code Request.finish}, once the outcome
 * is known. A worker of the framework's own thread pool needs the role {@code EVENT_LOOP}, so that the request that
 * starts the thread does not pay for it. A router on a supported server only has to set the route, and tasks on
 * executors are followed without a hook. Many servers reuse their objects, so check whether an object's owner has
 * finished.
 */
interface Framework {

    /** The name under which users know it. */
    String name();

    /** The methods to watch. */
    List<Hook> hooks();
}
