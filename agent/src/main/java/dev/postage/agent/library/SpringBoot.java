package dev.postage.agent.library;

import java.util.List;

/** Spring Boot's loader for executable jars, and its background initialisation. */
final class SpringBoot implements Library {

    @Override
    public String name() {
        return "Spring Boot";
    }

    @Override
    public List<ClassPattern> jarLoaderClasses() {
        return List.of(new ClassPattern("org/springframework/boot/loader/*"));
    }

    @Override
    public List<StartProperty> startProperties() {
        return List.of(
                new StartProperty(
                        "spring.backgroundpreinitializer.ignore",
                        "true",
                        "Spring Boot loads converters, validation and Jackson on a background thread while main loads them too"));
    }
}
