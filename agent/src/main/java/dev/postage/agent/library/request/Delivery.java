package dev.postage.agent.library.request;

/**
 * What a container is about to pass to a listener whose request begins further in, such as an annotated method.
 *
 * @param message the object that stands for it
 * @param messages how many messages it holds
 * @param row the name of its row; null if the listener has a row of its own
 */
public record Delivery(Object message, int messages, String row) {

    /** Tells a request that has just begun what it is handling. */
    public void assignTo(Request request) {
        request.own(message);
        request.messages(messages);
        request.route(row, Request.SERVER);
    }
}
