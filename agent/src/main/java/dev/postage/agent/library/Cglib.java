package dev.postage.agent.library;

import java.util.List;

/** The proxies of CGLIB, of Spring's copy of it, and of Guice, which names them the same way. Spring 6 changed the names. */
final class Cglib implements Library {

    @Override
    public String name() {
        return "CGLIB";
    }

    @Override
    public List<ClassPattern> proxyClasses() {
        return List.of(new ClassPattern("*$$SpringCGLIB$$*"), new ClassPattern("*$$EnhancerBy*"));
    }
}
