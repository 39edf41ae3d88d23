package io.locker.jdbc.portable;

import io.locker.testsupport.ContendingProcessesContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Three processes with a freeze and a kill, on an H2 server. */
@Tag("slow")
final class H2ContendingProcessesTest extends ContendingProcessesContract {
    private final TestDatabase database = TestDatabase.h2Server();

    @Override
    protected String address() {
        return database.address();
    }

    @Override
    protected List<String> leftovers() {
        return database.lockSubject().leftovers().orElseThrow();
    }
}
