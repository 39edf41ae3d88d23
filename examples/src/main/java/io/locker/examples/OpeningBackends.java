package io.locker.examples;

import io.locker.Locker;

/**
 * The call with which each backend's page begins. The addresses name made-up hosts, so these methods are compiled but
 * not run. Each returns a client, to be closed.
 */
final class OpeningBackends {

    private OpeningBackends() {}

    static Locker dynamodb() {
        // region open-dynamodb
        Locker locker = Locker.open("dynamodb://locks?region=eu-west-1");
        // endregion
        return locker;
    }

    static Locker etcd() {
        // region open-etcd
        Locker locker = Locker.open("etcd://one,two,three");
        // endregion
        return locker;
    }

    static Locker file() {
        // region open-file
        Locker locker = Locker.open("file:/var/lib/app/locks");
        // endregion
        return locker;
    }

    static Locker jdbc() {
        // region open-jdbc
        Locker locker = Locker.open("jdbc:sqlserver://db;databaseName=app;user=app;passwordFile=/run/secrets/db");
        // endregion
        return locker;
    }

    static Locker kafka() {
        // region open-kafka
        Locker locker = Locker.open("kafka://one:9092,two:9092,three:9092/locker");
        // endregion
        return locker;
    }

    static Locker kubernetes() {
        // region open-kubernetes
        Locker locker = Locker.open("kubernetes:shop");
        // endregion
        return locker;
    }

    static Locker locker() {
        // region open-locker
        Locker locker = Locker.open("locker://one,two,three");
        // endregion
        return locker;
    }

    static Locker mongodb() {
        // region open-mongodb
        Locker locker = Locker.open("mongodb://app@one,two,three/shop?replicaSet=rs0&passwordFile=/run/secrets/db");
        // endregion
        return locker;
    }

    static Locker mysql() {
        // region open-mysql
        Locker locker = Locker.open("mysql://app@db.example.org/locker?passwordFile=/run/secrets/db");
        // endregion
        return locker;
    }

    static Locker nis() {
        // region open-nis
        Locker locker = Locker.open("nis://master/example?secretFile=locker.secret");
        // endregion
        return locker;
    }

    static Locker postgresql() {
        // region open-postgresql
        Locker locker = Locker.open("postgresql://app@db.example.org/shop?passwordFile=/run/secrets/db");
        // endregion
        return locker;
    }

    static Locker rabbitmq() {
        // region open-rabbitmq
        Locker locker = Locker.open("rabbitmq://app@one,two,three/locks?passwordFile=/run/secrets/rabbitmq");
        // endregion
        return locker;
    }

    static Locker redis() {
        // region open-redis
        Locker locker = Locker.open("redis://locker@cache.example.org?passwordFile=/run/secrets/redis");
        // endregion
        return locker;
    }

    static Locker zookeeper() {
        // region open-zookeeper
        Locker locker = Locker.open("zookeeper://one,two,three/apps/locker");
        // endregion
        return locker;
    }
}
