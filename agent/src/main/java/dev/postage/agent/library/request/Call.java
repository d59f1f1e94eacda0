package dev.postage.agent.library.request;

/** One call of a {@linkplain Hook hooked} method. Only its own thread may use it. */
public interface Call {

    /** The method's class and name, such as {@code shop.Jobs.clean}. */
    String method();

    /** The receiver; null in a static method or constructor. */
    Object self();

    /** The argument at index 0, 1 or 2; null if it is primitive. */
    Object argument(int index);

    /** On exit: the object that was returned, constructed or thrown; otherwise null. */
    Object result();

    /** On exit: whether the method has thrown. */
    boolean threw();

    /** The request that the thread is working for, or {@link Request#NONE}. */
    Request current();

    /** The request that this very call has begun or resumed, or {@link Request#NONE}. */
    Request entered();

    /** The last request that has begun inside the enclosing hooked call, or {@link Request#NONE}. */
    Request previous();

    /** The request that {@linkplain Request#own owns} an object, or {@link Request#NONE}. The object may be null. */
    Request ownerOf(Object object);

    /** Whether this is called by a test, or by the method in which the current request began, and not in a task of theirs. */
    boolean isDirect();

    /** On entry: says what the requests that begin inside this call are handling, unless they interrupt another. */
    void announce(Delivery delivery);

    /** What this call or an enclosing one has {@linkplain #announce announced}, or null. */
    Delivery announced();

    /** On entry: creates a request, for which the thread works until the method ends. Any other request is interrupted. */
    Request begin(Request.Kind kind);

    /** On entry: makes the thread work for a request until the method ends. Does nothing for {@link Request#NONE}. */
    void resume(Request request);

    /** On entry: makes the thread work for no request until the method ends. What it hands over meanwhile is not followed. */
    void detach();

    /** Forgets a task that the thread is handing over, because it will never run. */
    void discard(Object task);

    /** On exit: finishes the {@linkplain #entered entered} request, which has failed if the method has thrown. */
    default void finishEntered() {
        if (threw()) {
            entered().fail();
        }
        entered().finish();
    }
}
