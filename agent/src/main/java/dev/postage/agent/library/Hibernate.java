package dev.postage.agent.library;

import java.util.List;

/** Hibernate's proxies for lazily loaded entities. */
final class Hibernate implements Library {

    @Override
    public String name() {
        return "Hibernate";
    }

    @Override
    public List<ClassPattern> proxyClasses() {
        return List.of(new ClassPattern("*$HibernateProxy*"));
    }
}
