package io.locker.memory;

import io.locker.spi.LogBackend;
import io.locker.testkit.LogContract;
import java.util.ArrayList;
import java.util.List;

final class MemoryLogContractTest extends LogContract {
    @Override
    protected LogSubject newSubject() {
        MemoryLog log = new MemoryLog(new VirtualTime());
        List<LogBackend> clients = new ArrayList<>();
        return new LogSubject() {
            @Override
            public LogBackend open() {
                LogBackend client = log.open();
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
