package dev.postage.agent.collect.classes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.library.handler.WatchedCode;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClassOriginsTest {
    @Test
    void findsARewrittenClassOnTheClassPathButNotAGeneratedOne() {
        ClassOrigins origins = new ClassOrigins(new WatchedCode(false, Optional.empty()), List.of());
        ProtectionDomain nowhere = new ProtectionDomain(null, null);
        String name = getClass().getName().replace('.', '/');

        origins.add(0, name, nowhere);
        origins.add(1, name + "_ClientProxy", nowhere);

        assertThat(origins.of(0).own).isTrue();
        assertThat(origins.of(0).holdsTests()).isTrue();
        assertThat(origins.of(1)).isNull();
    }
}
