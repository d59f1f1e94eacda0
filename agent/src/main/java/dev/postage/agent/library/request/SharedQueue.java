package dev.postage.agent.library.request;

/** A method that schedules a task to drain a queue for many requests. The request that happens to come first must not pay for the rest. */
final class SharedQueue extends Hook {

    SharedQueue(String owner, String method) {
        super(owner, method);
    }

    @Override
    public void enter(Call call) {
        call.detach();
    }
}
