package com.example.table;

import io.locker.spi.*;
import io.locker.versioned.VersionedBackend;
import java.util.Set;

// region own-provider
/** Opens {@code table:} followed by the location of an H2 database. */
public final class TableProvider implements BackendProvider {
    @Override
    public Set<String> schemes() {
        return Set.of("table");
    }

    @Override
    public Backend open(OpenRequest request) {
        request.uri().allowOnly(Set.of());
        return VersionedBackend.open(TableStore.at(request.uri().rest(), request.time()), request);
    }
}
// endregion
