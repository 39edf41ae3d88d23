package io.locker.kafka;

import io.locker.spi.LogBackend;
import io.locker.testkit.LogContract;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class KafkaLogContractTest extends LogContract {
    @Override
    protected LogSubject newSubject() {
        KafkaTestTopic testTopic = KafkaTestTopic.onSharedBroker("&keep=0s");
        List<LogBackend> clients = new CopyOnWriteArrayList<>();
        return new LogSubject() {
            @Override
            public LogBackend open() {
                LogBackend client = testTopic.open();
                clients.add(client);
                return client;
            }

            @Override
            public void close() {
                clients.forEach(LogBackend::close);
            }
        };
    }
}
