package io.locker.rabbitmq;

import io.locker.spi.LogBackend;
import io.locker.testkit.LogContract;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("ci")
final class RabbitLogContractTest extends LogContract {

    @Override
    protected LogSubject newSubject() {
        return subjectOn(RabbitTestStream.shared());
    }

    static LogSubject subjectOn(RabbitTestStream testStream) {
        return new LogSubject() {
            private final List<LogBackend> opened = new ArrayList<>();

            @Override
            public LogBackend open() {
                LogBackend log = testStream.open();
                opened.add(log);
                return log;
            }

            @Override
            public void close() {
                opened.forEach(LogBackend::close);
                testStream.close();
            }
        };
    }
}
