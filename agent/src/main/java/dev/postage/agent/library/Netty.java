package dev.postage.agent.library;

import java.util.List;

/** Netty's schedulers and timeouts. Many libraries bundle a relocated copy. */
final class Netty implements Library {

    @Override
    public String name() {
        return "Netty";
    }

    @Override
    public List<ClassPattern> timerClasses() {
        return List.of(
                new ClassPattern("*/netty/util/concurrent/*"),
                new ClassPattern("*/netty/util/HashedWheelTimer*"),
                new ClassPattern("*/netty/handler/timeout/*"));
    }
}
