package dev.postage.agent.library;

/** Scala calls the default method of a trait through a static method in that trait. */
final class Scala implements Library {

    @Override
    public String name() {
        return "Scala";
    }

    @Override
    public boolean isDefaultMethodHelper(String helper, String method) {
        return helper.equals(method + "$");
    }
}
