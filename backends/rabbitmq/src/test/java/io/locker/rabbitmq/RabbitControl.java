package io.locker.rabbitmq;

import io.locker.testkit.TestProcess;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Configures a broker so that {@code rabbitmqctl} reaches it, and raises its memory alarm. */
final class RabbitControl {

    private static final Path DEBIANS = Path.of("/usr/lib/rabbitmq/bin/rabbitmqctl");

    private final String node = "locker" + UUID.randomUUID().toString().substring(0, 8) + "@localhost";
    private final String epmdPort = Integer.toString(TestServers.freePort());

    RabbitLaunchConfig launchConfig() {
        return RabbitLaunchConfig.PLAIN.withVariables(
                "RABBITMQ_NODENAME=" + node, "RABBITMQ_ERLANG_COOKIE=" + node, "ERL_EPMD_PORT=" + epmdPort);
    }

    void raiseMemoryAlarm(TestServer server) {
        limitMemory(server, "1MB");
    }

    void clearMemoryAlarm(TestServer server) {
        limitMemory(server, "1GB");
    }

    private void limitMemory(TestServer server, String limit) {
        String program = Files.isExecutable(DEBIANS) ? DEBIANS.toString() : "rabbitmqctl";
        TestProcess.command(
                        program, "-n", node, "--erlang-cookie", node, "set_vm_memory_high_watermark", "absolute", limit)
                .environment("ERL_EPMD_PORT", epmdPort)
                .environment("HOME", server.directory().resolve("home").toString())
                .run()
                .requireSuccess();
    }
}
