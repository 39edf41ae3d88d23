package io.locker.server.process;

import io.locker.server.OneAtATime;
import io.locker.server.process.ClientInstallation.Interpreters;
import org.junit.jupiter.api.Tag;

/** Runs the clients' scenarios on the newest Python that its package supports. */
@OneAtATime
@Tag("slow")
final class NewestInterpretersTest extends ClientPackagesTest {
    @Override
    Interpreters interpreters() {
        return Interpreters.provisioned("python315");
    }
}
