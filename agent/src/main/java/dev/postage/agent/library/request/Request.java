package dev.postage.agent.library.request;

/**
 * A request, message or job, as a framework sees it. It is added to its row once it has finished and the thread that said so has stopped
 * working for it; its name and outcome can change until then. Thread-safe.
 */
public interface Request {

    /** Stands for no request, and ignores everything. */
    Request NONE = new Request() {
        @Override
        public boolean isFinished() {
            return true;
        }
    };

    /** What starts the work. */
    enum Kind {
        ENDPOINT,
        LISTENER,
        JOB
    }

    /** The precedence of a route that a server knows, such as a servlet's mapping. */
    int SERVER = 1;

    /** The precedence of a route from a router inside that server. */
    int ROUTER = 2;

    /** The route of requests that match none. */
    String NO_ROUTE = "(no route)";

    /** Sets the HTTP method, which comes before the route in the row's name. The first call wins. */
    default void httpMethod(String method) {}

    /**
     * Sets the route, or the whole name of anything but an HTTP request. It must never be text that a client chose.
     *
     * @param route ignored if null
     * @param precedence 1 or more. The first route with the highest precedence wins, so an error page does not rename its request
     */
    default void route(String route, int precedence) {}

    /** Whether a route of this precedence would be used. Finding one out takes time. */
    default boolean acceptsRoute(int precedence) {
        return false;
    }

    /**
     * Says that the request is a batch, which counts as this many runs of its row, each with an equal share of the cost. The last call
     * before it is added to the row wins. A row's first batch stays one run, because its one-time work would distort the later ones.
     *
     * @param count ignored if less than 1
     */
    default void messages(int count) {}

    /** Fails the request if the HTTP status is 400 or above. */
    default void status(int status) {
        if (status >= 400) {
            fail();
        }
    }

    /** Puts the request in the row of failed ones. */
    default void fail() {}

    /** Says that the outcome is known. Work that comes later still counts. A request without a method or route gets no row. */
    default void finish() {}

    /** Says whether the response is still being produced. If so, the request keeps its callbacks even after it has finished. */
    default void streaming(boolean underWay) {}

    /** Whether {@link #finish} has been called. */
    boolean isFinished();

    /** Lets {@link Call#ownerOf} find this request by an object, which is held weakly and loses any earlier owner. */
    default void own(Object object) {}

    /** Keeps one value for the framework until the request finishes. It must not refer to an object that the request owns. */
    default void attach(Object value) {}

    /** That value, or null. */
    default Object attachment() {
        return null;
    }
}
