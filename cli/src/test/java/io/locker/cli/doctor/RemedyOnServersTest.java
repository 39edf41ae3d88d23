package io.locker.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spi.Checkup.Result;
import io.locker.spi.Checkup.Status;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.KubernetesLaunchConfig;
import io.locker.testsupport.server.MongoLaunchConfig;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServer;
import io.locker.testsupport.server.TestServers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fixes for mistakes in the address of a real server. */
@Tag("slow")
final class RemedyOnServersTest {
    private static void assertFix(String address, String fix) throws InterruptedException {
        Doctor doctor = new Doctor(address);
        assertThat(doctor.run("scratch", true).exitCode()).as(address).isGreaterThan(1);
        assertThat(doctor.checkup().results())
                .filteredOn(result -> result.status() == Status.FINDING)
                .as("%s", doctor.checkup().results())
                .extracting(Result::fix)
                .anyMatch(given -> given.contains(fix));
    }

    @Test
    void onMongoDb() throws InterruptedException {
        String url = TestServers.shared(MongoLaunchConfig.PLAIN).url();

        assertFix(url.replace("//", "//nobody:wrong@"), "Check the user, the password and authSource.");
        assertFix(url + "/?replicaSet=other", "Correct or remove replicaSet.");
        assertFix(url + "/?tls=true", "TLS");
    }

    @Test
    void onRabbitMq() throws InterruptedException {
        String url = TestServers.shared(RabbitLaunchConfig.PLAIN).url();

        assertFix(url.replace(":guest@", ":wrong@"), "Check the user name and password.");
        assertFix(url + "nowhere", "rabbitmqctl add_vhost");
        assertFix(url.replace("rabbitmq:", "rabbitmqs:"), "TLS");
    }

    @Test
    void onKafkaWithAWrongAdvertisedAddress() throws IOException, InterruptedException {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String advertised = "advertised.listeners=PLAINTEXT://127.0.0.1:" + closed.getLocalPort();
            try (TestServer broker = TestServers.own(KafkaLaunchConfig.PLAIN.with(advertised))) {
                assertFix(broker.url(), "Check advertised.listeners");
            }
        }
    }

    @Test
    void onKubernetes(@TempDir Path folder) throws IOException, InterruptedException {
        String url = TestServers.shared(KubernetesLaunchConfig.PLAIN).url();
        Path token = Files.writeString(folder.resolve("token"), "wrong");

        assertFix(url.replaceFirst("ca=[^&]*&", ""), "Trust the authority");
        assertFix(url.replaceFirst("tokenFile=.*", "tokenFile=" + token), "renew the password, the token");
        assertFix(url.replace("/" + KubernetesLaunchConfig.NAMESPACE + "?", "/nowhere?"), "lease-role.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mongodb://HOST", "rabbitmq://HOST", "kubernetes://HOST/locks?tokenFile=FILE"})
    void aClosedPortIsToldFromOtherFailures(String address, @TempDir Path folder)
            throws IOException, InterruptedException {
        Path token = Files.writeString(folder.resolve("token"), "unused");
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String host = "127.0.0.1:" + closed.getLocalPort();

            assertFix(address.replace("HOST", host).replace("FILE", token.toString()), "Start the server");
        }
    }
}
