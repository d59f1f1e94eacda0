package dev.postage.agent.boot;

/** A request that has written to a connection on which nothing has arrived since. Those of one connection form a linked list. */
final class PostageWaiter {
    final PostageRequest request;

    /** The real time of its latest write. */
    long sinceNs;

    /** Where its first write came from; null unless call paths are recorded. */
    final PostageOrigin origin;

    PostageWaiter next;

    PostageWaiter(PostageRequest request, PostageOrigin origin) {
        this.request = request;
        this.origin = origin;
    }
}
