package com.example.table;

import io.locker.testkit.*;
import io.locker.testkit.contract.*;
import java.net.InetSocketAddress;
import java.sql.*;
import java.util.*;
import org.h2.tools.Server;
import org.junit.jupiter.api.*;

class TableStoreTest {
    private static Server server;

    private final String database = "mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    private final VersionedStoreSubject subject = time -> TableStore.at(database, time);

    @BeforeAll
    static void startServer() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        server = Server.createTcpServer("-tcpPort", "0", "-tcpDaemon").start();
    }

    TableStoreTest() throws SQLException {
        String create = "create table items (id varchar primary key, content varchar, version varchar)";
        try (Connection connection = DriverManager.getConnection("jdbc:h2:" + database)) {
            connection.createStatement().execute(create);
        }
    }

    private String location(int port) {
        return "tcp://127.0.0.1:" + port + "/" + database;
    }

    @Nested
    class Operations extends VersionedStoreContract {
        @Override
        protected VersionedStoreSubject createSubject() {
            return subject;
        }
    }

    @Nested
    class Outages extends VersionedOutageContract {
        @Override
        protected InetSocketAddress server() {
            return new InetSocketAddress("127.0.0.1", server.getPort());
        }

        @Override
        protected VersionedStoreSubject createSubject(int port) {
            return time -> TableStore.at(location(port), time);
        }
    }

    @Nested
    class Locks extends LockContract {
        @Override
        protected LockSubject newSubject() {
            return new VersionedLockSubject(subject) {
                @Override
                public Optional<String> address() {
                    return Optional.of("table:" + location(server.getPort()));
                }
            };
        }
    }
}
