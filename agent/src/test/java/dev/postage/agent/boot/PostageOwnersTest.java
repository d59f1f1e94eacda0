package dev.postage.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PostageOwnersTest {
    private final PostageOwners owners = new PostageOwners();
    private final Object shared = new Object();

    @Test
    void servesRunningRequestsInOrder() {
        Owner first = submit();
        Owner rejected = submit();
        Owner last = submit();
        owners.take(shared, rejected);

        assertThat(takeAll()).containsExactly(first, last);
    }

    @Test
    void servesTheLatestRequestBeforeOneWhoseTaskMayHaveBeenDropped() {
        Owner old = submit();
        old.markFinished();
        Owner latest = submit();

        assertThat(takeAll()).containsExactly(latest, old);
    }

    @Test
    void forgetsExpiredRequests() {
        List.of(submit(), submit()).forEach(owner -> owner.expired = true);
        Owner latest = submit();

        assertThat(takeAll()).containsExactly(latest);
    }

    @Test
    void findsEveryTaskAfterGrowing() {
        Owner owner = new Owner();
        List<Object> tasks = Stream.generate(Object::new).limit(100_000).toList();
        tasks.forEach(task -> owners.enqueue(task, owner));

        assertThat(tasks).allMatch(task -> owners.mayContain(task) && owners.take(task, null) == owner);
    }

    private Owner submit() {
        Owner owner = new Owner();
        owners.enqueue(shared, owner);
        return owner;
    }

    private List<PostageRequest> takeAll() {
        return Stream.generate(() -> owners.take(shared, null))
                .takeWhile(Objects::nonNull)
                .toList();
    }

    private static final class Owner extends PostageRequest {
        boolean expired;

        @Override
        protected boolean isExpired() {
            return expired;
        }
    }
}
