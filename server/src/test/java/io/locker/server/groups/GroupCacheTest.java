package io.locker.server.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.memory.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests how long a directory's responses stay valid. */
class GroupCacheTest {
    private static final Map<String, Set<String>> ANN = Map.of("writers", Set.of("ann"));

    private final VirtualTime time = new VirtualTime();
    private final ScriptedDirectory directory = new ScriptedDirectory();
    private final AtomicInteger changes = new AtomicInteger();
    private final GroupCache cache = new GroupCache(
            GroupDirectorySettings.parse("nis://localhost/d", Set.of("writers")),
            directory,
            time,
            Runnable::run,
            changes::incrementAndGet);

    private static final class ScriptedDirectory implements UserGroupDirectory {
        Optional<Map<String, Set<String>>> answer = Optional.of(ANN);

        @Override
        public Map<String, Set<String>> members(Set<String> groups) throws IOException {
            return answer.orElseThrow(() -> new IOException("down"));
        }

        @Override
        public boolean isProtected() {
            return true;
        }
    }

    @Test
    void aGroupThatIsRemovedIsEmptyAtTheNextLookUp() {
        cache.refresh();
        directory.answer = Optional.of(Map.of());

        time.advance(Duration.ofSeconds(30));

        assertThat(cache.members()).isEmpty();
        assertThat(changes).hasValue(2);
    }

    @Test
    void theLastResponseIsUsedUntilItExpires() {
        cache.refresh();
        directory.answer = Optional.empty();

        time.advance(Duration.ofSeconds(899));
        assertThat(cache.members()).isEqualTo(ANN);
        time.advance(Duration.ofSeconds(1));
        assertThat(cache.members()).isEmpty();
        assertThat(changes).hasValue(2);
    }

    @Test
    void aDirectoryThatIsDownAtTheStartIsAskedAgain() {
        directory.answer = Optional.empty();
        cache.refresh();
        cache.awaitFirstLookUp();
        assertThat(cache.members()).isEmpty();

        directory.answer = Optional.of(ANN);
        time.advance(Duration.ofSeconds(30));

        assertThat(cache.members()).isEqualTo(ANN);
    }

    @Test
    void aClosedCacheStopsPolling() {
        cache.refresh();
        cache.close();

        time.advance(Duration.ofHours(1));

        assertThat(changes).hasValue(1);
    }
}
