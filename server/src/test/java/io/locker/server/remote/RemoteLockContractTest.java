package io.locker.server.remote;

import io.locker.testkit.contract.RunsReducedContract;
import org.junit.jupiter.api.Tag;

/** The lock contract on the lock server. */
@Tag("ci")
@RunsReducedContract
final class RemoteLockContractTest extends RemoteLockContract {}
