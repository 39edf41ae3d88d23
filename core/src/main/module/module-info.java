/**
 * The core as an explicit module, which {@code jlink} requires. It exports the internal packages too, because Locker's
 * other jars use them, also from the class path.
 */
module io.locker.core {
    requires static java.sql;

    exports io.locker;
    exports io.locker.api;
    exports io.locker.client;
    exports io.locker.driver;
    exports io.locker.election;
    exports io.locker.hold;
    exports io.locker.internal.concurrent;
    exports io.locker.internal.credentials;
    exports io.locker.internal.failure;
    exports io.locker.internal.framework;
    exports io.locker.internal.holding;
    exports io.locker.internal.hosts;
    exports io.locker.internal.payload;
    exports io.locker.internal.provider;
    exports io.locker.internal.proxy;
    exports io.locker.internal.setup;
    exports io.locker.internal.sql;
    exports io.locker.internal.store;
    exports io.locker.internal.text;
    exports io.locker.internal.tls;
    exports io.locker.internal.work;
    exports io.locker.jobs;
    exports io.locker.jobs.history;
    exports io.locker.jobs.scheduling;
    exports io.locker.memory;
    exports io.locker.merging;
    exports io.locker.protocol;
    exports io.locker.queue;
    exports io.locker.replica;
    exports io.locker.service;
    exports io.locker.sharding;
    exports io.locker.spi;
    exports io.locker.start;
    exports io.locker.statemachine;
    exports io.locker.tableclient;
    exports io.locker.versioned;
    exports io.locker.views;

    uses io.locker.spi.BackendProvider;

    provides io.locker.spi.BackendProvider with
            io.locker.memory.MemoryBackendProvider;
}
