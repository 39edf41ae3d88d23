package io.locker.benchmarks.clients;

import io.locker.benchmarks.lab.WireProtocol;
import java.util.Locale;

/** Where a competitor keeps its locks. */
public enum Backend {
    FILE(WireProtocol.UNKNOWN),
    REDIS(WireProtocol.REDIS),
    POSTGRESQL(WireProtocol.POSTGRESQL),
    MYSQL(WireProtocol.MYSQL),
    ETCD(WireProtocol.HTTP),
    ZOOKEEPER(WireProtocol.ZOOKEEPER),
    LOCKER(WireProtocol.HTTP),
    KAFKA(WireProtocol.UNKNOWN),
    RABBITMQ(WireProtocol.UNKNOWN),
    H2(WireProtocol.UNKNOWN),
    KUBERNETES(WireProtocol.UNKNOWN),
    MONGODB(WireProtocol.MONGODB),
    DYNAMODB(WireProtocol.HTTP);

    private final WireProtocol protocol;

    Backend(WireProtocol protocol) {
        this.protocol = protocol;
    }

    public WireProtocol protocol() {
        return protocol;
    }

    /** Returns the name in settings, such as {@code redis}. */
    public String title() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the server is made for coordination, and is not a database. */
    public boolean isService() {
        return this == ETCD || this == ZOOKEEPER || this == LOCKER;
    }

    /** Returns whether Locker uses the server as a versioned store. */
    public boolean isVersionedStore() {
        return this == H2 || this == KUBERNETES || this == MONGODB || this == DYNAMODB;
    }
}
