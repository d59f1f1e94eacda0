package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.SiteRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Assigns class numbers to the types of objects that native code allocates, so that they can be counted by type.
 * Thread-safe.
 */
public final class RuntimeTypeRegistry {
    private final SiteRegistry registry;
    private final Map<String, Integer> numbers = new HashMap<>();

    public RuntimeTypeRegistry(SiteRegistry registry) {
        this.registry = registry;
    }

    /** Returns the type's number. Types with the same name share one. */
    synchronized int number(Class<?> type) {
        String name = name(type);
        Integer known = numbers.get(name);
        if (known == null) {
            ClassSites sites = ClassSites.ofType(name);
            known = registry.add(sites, Optional.empty());
            PostagePages.reserve(known, sites.slots());
            numbers.put(name, known);
        }
        return known;
    }

    /** Returns the name as written in source code. For a hidden class, drops the address at the end. */
    private static String name(Class<?> type) {
        if (type.isArray()) {
            return name(type.getComponentType()).concat("[]");
        }
        String name = type.getName();
        int slash = name.indexOf('/');
        return slash < 0 ? name : name.substring(0, slash);
    }
}
