package dev.postage.agent;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.SiteRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Numbers for the classes of objects that native code makes. Safe for use by several threads. */
final class RuntimeTypeRegistry {
    private final SiteRegistry registry;
    private final Map<String, Integer> numbers = new HashMap<>();

    RuntimeTypeRegistry(SiteRegistry registry) {
        this.registry = registry;
    }

    /** The number of the class, the same for all of this name. */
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

    /** As the Java language has it for arrays, and for hidden classes without the address in which their names end. */
    private static String name(Class<?> type) {
        if (type.isArray()) {
            return name(type.getComponentType()).concat("[]");
        }
        String name = type.getName();
        int slash = name.indexOf('/');
        return slash < 0 ? name : name.substring(0, slash);
    }
}
