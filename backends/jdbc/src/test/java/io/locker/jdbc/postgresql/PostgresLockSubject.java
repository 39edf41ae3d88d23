package io.locker.jdbc.postgresql;

import io.locker.testkit.contract.StoreLockSubject;
import io.locker.testsupport.server.TestServer;
import java.util.List;
import java.util.Optional;

/**
 * The PostgreSQL backend in a test's schema. Other processes can reach it, and every table is checked for leftovers.
 */
final class PostgresLockSubject extends StoreLockSubject {
    private final PostgresTestSchema testSchema;
    private final String address;

    private PostgresLockSubject(PostgresTestSchema testSchema, String address) {
        super(options -> PostgresTestSchema.open(address, options.requestTimeout()));
        this.testSchema = testSchema;
        this.address = address;
    }

    PostgresLockSubject(PostgresTestSchema testSchema) {
        this(testSchema, testSchema.address());
    }

    /** Creates a subject whose clients connect through a pooler, and do not probe for wake-ups each time. */
    PostgresLockSubject(PostgresTestSchema testSchema, TestServer pooler) {
        this(testSchema, testSchema.addressThrough(pooler, "listen=false"));
    }

    @Override
    public Optional<String> address() {
        return Optional.of(address);
    }

    @Override
    public Optional<List<String>> leftovers() {
        return Optional.of(testSchema.rows());
    }

    @Override
    public void close() {
        testSchema.close();
    }
}
