package io.locker.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.locker.api.BackendUnavailableException;
import io.locker.testkit.process.ApplicationClassLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests an application with its own class loader that opens Kafka from a thread with another context class loader. */
@Tag("ci")
class KafkaClassLoaderTest {

    @Test
    void theFirstThreadMayHaveAnyContextClassLoader() {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (ApplicationClassLoader application = ApplicationClassLoader.create()) {
            thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());

            Throwable failure = catchThrowable(() -> application.open("kafka://127.0.0.1:1?replication=1"));

            assertThat(failure.getClass().getName()).isEqualTo(BackendUnavailableException.class.getName());
            assertThat(thread.getContextClassLoader()).isEqualTo(ClassLoader.getPlatformClassLoader());
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
