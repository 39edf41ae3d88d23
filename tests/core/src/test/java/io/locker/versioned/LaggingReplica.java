package io.locker.versioned;

import io.locker.spi.VersionedStore.Item;
import io.locker.testsupport.sim.world.SeededRandom;
import io.locker.testsupport.versioned.MemoryVersionedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers some reads from an earlier state of a server, as a proxy does that balances them over replicas. */
final class LaggingReplica {
    private final MemoryVersionedServer primary;
    private final SeededRandom random;
    private final int stalePermille;
    private final int maxLag;
    private final List<Map<String, Item>> states = new ArrayList<>();

    LaggingReplica(MemoryVersionedServer primary, long seed) {
        this.primary = primary;
        random = new SeededRandom(seed).split();
        stalePermille = random.pick(List.of(0, 300, 700));
        maxLag = random.pick(List.of(5, 50));
    }

    /** Records the primary's state. The lag is counted in calls of this method. */
    void follow() {
        states.add(primary.items());
        if (states.size() > maxLag) {
            states.remove(0);
        }
    }

    /** Returns the primary's response, or an earlier state of the key. */
    Optional<Item> read(String key, Optional<Item> current) {
        return random.chance(stalePermille)
                ? Optional.ofNullable(random.pick(states).get(key))
                : current;
    }
}
