package io.locker.redis;

import io.locker.testsupport.server.RedisLaunchConfig;
import io.locker.testsupport.server.ServerLaunchConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A server that accepts only TLS.
 *
 * @param certificate a PEM file
 * @param key a PEM file
 * @param clientAuth whether clients need a certificate: yes or no
 */
record TlsRedisLaunchConfig(Path certificate, Path key, String clientAuth) implements ServerLaunchConfig {
    @Override
    public String name() {
        return "redis";
    }

    @Override
    public List<String> programs() {
        return RedisLaunchConfig.PLAIN.programs();
    }

    @Override
    public List<String> command(ServerInstance instance) {
        List<String> command = new ArrayList<>(RedisLaunchConfig.PLAIN.command(instance));
        command.addAll(List.of("--port", "0", "--tls-port", Integer.toString(instance.port())));
        command.addAll(List.of("--tls-cert-file", certificate.toString(), "--tls-key-file", key.toString()));
        command.addAll(List.of("--tls-ca-cert-file", certificate.toString(), "--tls-auth-clients", clientAuth));
        return command;
    }

    @Override
    public String url(int port) {
        return "rediss://127.0.0.1:" + port;
    }
}
