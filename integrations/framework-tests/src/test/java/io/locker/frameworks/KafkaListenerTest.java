package io.locker.frameworks;

import static io.locker.frameworks.ListenerApplication.firstOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.ClaimObserver;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.api.LockException;
import io.locker.frameworks.ListenerApplication.Calls;
import io.locker.frameworks.ListenerApplication.Order;
import io.locker.spring.Locked;
import io.locker.spring.OnBusy;
import io.locker.testkit.Await;
import io.locker.testsupport.server.KafkaLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConsumerSeekAware;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.adapter.ConsumerRecordMetadata;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.backoff.FixedBackOff;
import reactor.core.publisher.Mono;

class KafkaListenerTest {
    private final String topic = "orders-" + UUID.randomUUID();
    private final ApplicationContextRunner application = ListenerApplication.with(firstOf(
                    "boot.kafka.autoconfigure.KafkaAutoConfiguration",
                    "boot.autoconfigure.kafka.KafkaAutoConfiguration"))
            .withPropertyValues(
                    "orders.topic=" + topic,
                    "spring.kafka.consumer.auto-offset-reset=earliest",
                    "spring.kafka.consumer.group-id=" + topic)
            .withBean(firstOf(
                    "kafka.support.converter.StringJacksonJsonMessageConverter",
                    "kafka.support.converter.StringJsonMessageConverter"));

    static class OrderListener {
        private final Calls calls;

        OrderListener(Calls calls) {
            this.calls = calls;
        }

        // region kafka-listener
        @KafkaListener(topics = "${orders.topic}")
        @Locked("order/#{#order.id}")
        public void onOrder(Order order, Hold hold) {
            ship(order, hold.token());
        }
        // endregion

        private void ship(Order order, FencingToken token) {
            calls.add("order " + order.id(), token);
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class Recipe {
        // region kafka-error-handler
        @Bean
        DefaultErrorHandler kafkaErrorHandler() {
            FixedBackOff forever = new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS);
            DefaultErrorHandler handler = new DefaultErrorHandler();
            handler.setBackOffFunction((record, failure) -> failure instanceof LockException ? forever : null);
            return handler;
        }
        // endregion
    }

    /** Starts at the beginning only if its container tells it of its partitions. */
    static class OtherSignatures implements ConsumerSeekAware {
        private final Calls calls;

        OtherSignatures(Calls calls) {
            this.calls = calls;
        }

        @Override
        public void onPartitionsAssigned(Map<TopicPartition, Long> assigned, ConsumerSeekCallback seeks) {
            seeks.seekToBeginning(assigned.keySet());
        }

        @KafkaListener(
                topics = "${orders.topic}",
                groupId = "${orders.topic}-first",
                properties = "auto.offset.reset=latest")
        @Locked("first/#{#order.id}")
        public void first(Hold hold, Order order, ConsumerRecordMetadata metadata) {
            calls.add("offset " + metadata.offset(), hold);
        }

        @KafkaListener(topics = "${orders.topic}", groupId = "${orders.topic}-record")
        @Locked("record/#{#record.key()}")
        public void record(ConsumerRecord<String, String> record, Hold hold) {
            calls.add("record", hold);
        }

        @KafkaListener(topics = "${orders.topic}", groupId = "${orders.topic}-batch", batch = "true")
        @Locked("batch")
        public void batch(List<ConsumerRecord<String, String>> records, FencingToken token) {
            calls.add("batch of " + records.size(), token);
        }
    }

    @KafkaListener(topics = "${orders.topic}", groupId = "${orders.topic}-class")
    static class Handlers {
        private final Calls calls;

        Handlers(Calls calls) {
            this.calls = calls;
        }

        @KafkaHandler(isDefault = true)
        @Locked("handler")
        public void any(Object payload, Hold hold) {
            calls.add("handler", hold);
        }
    }

    static class MonoListener {
        @KafkaListener(topics = "${orders.topic}")
        @Locked("a")
        public Mono<Void> onOrder(Order order, Hold hold) {
            return Mono.empty();
        }
    }

    static class FutureListener {
        @KafkaListener(topics = "${orders.topic}")
        @Locked("a")
        public CompletableFuture<Void> onOrder(Order order) {
            return CompletableFuture.allOf();
        }
    }

    static class AsyncListener {
        @KafkaListener(topics = "${orders.topic}")
        @Locked("a")
        @Async
        public void onOrder(Order order) {}
    }

    static class SkippingListener {
        @KafkaListener(topics = "${orders.topic}")
        @Locked(value = "a", onBusy = OnBusy.SKIP)
        public Mono<Void> onOrder(Order order) {
            return Mono.empty();
        }
    }

    private ApplicationContextRunner onBroker() {
        return application
                .withPropertyValues("spring.kafka.bootstrap-servers=127.0.0.1:"
                        + TestServers.shared(KafkaLaunchConfig.PLAIN).port())
                .withBean(NewTopic.class, () -> new NewTopic(topic, 1, (short) 1));
    }

    @SuppressWarnings("unchecked")
    private void send(ApplicationContext context, String id) {
        KafkaTemplate<String, String> kafka = context.getBean(KafkaTemplate.class);
        kafka.send(topic, id, "{\"id\":\"" + id + "\"}").join();
    }

    @Test
    @Tag("slow")
    void everyKindOfListenerGetsItsHoldAndItsPayload() {
        onBroker()
                .withBean(OrderListener.class)
                .withBean(OtherSignatures.class)
                .withBean(Handlers.class)
                .run(context -> {
                    send(context, "42");

                    context.getBean(Calls.class)
                            .await(
                                    "order 42 with a token",
                                    "offset 0 under first/42",
                                    "record under record/42",
                                    "batch of 1 with a token",
                                    "handler under handler");
                });
    }

    @Test
    @Tag("slow")
    void theRecipeKeepsARecordUntilItsLockIsFree() {
        onBroker()
                .withPropertyValues("locker.wait-time=10ms")
                .withUserConfiguration(Recipe.class)
                .withBean(OrderListener.class)
                .run(context -> {
                    Locker locker = context.getBean(Locker.class);
                    Hold busy = locker.lock("order/1").acquire();
                    AtomicInteger timeouts = new AtomicInteger();
                    locker.addObserver((template, mode) -> new ClaimObserver() {
                        @Override
                        public void notGranted(Duration waited, Outcome outcome) {
                            timeouts.incrementAndGet();
                        }
                    });

                    send(context, "1");
                    send(context, "2");
                    Await.until("the default would have given up", () -> timeouts.get() > 11);
                    busy.close();

                    context.getBean(Calls.class).await("order 1 with a token", "order 2 with a token");
                });
    }

    private ApplicationContextRunner idle(Class<?> listener, String waitTime) {
        return application
                .withPropertyValues("spring.kafka.listener.auto-startup=false", "spring.kafka.admin.auto-create=false")
                .withPropertyValues("locker.wait-time=" + waitTime)
                .withBean(listener);
    }

    @Test
    @Tag("ci")
    void onlyAListenerThatWouldDropRecordsStopsTheStart() {
        idle(OrderListener.class, "5s")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("skips a record", "DefaultErrorHandler", "OrderListener.onOrder"));
        for (ApplicationContextRunner safe : List.of(
                idle(OrderListener.class, "5s").withUserConfiguration(Recipe.class),
                idle(OrderListener.class, ""),
                idle(SkippingListener.class, "5s"))) {
            safe.run(context -> assertThat(context).hasNotFailed());
        }
    }

    @ParameterizedTest
    @Tag("ci")
    @ValueSource(classes = {MonoListener.class, FutureListener.class, AsyncListener.class})
    void anAsynchronousListenerStopsTheStartInSpiteOfTheRecipe(Class<?> listener) {
        idle(listener, "5s")
                .withUserConfiguration(Recipe.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("asynchronous listener", listener.getName() + ".onOrder"));
    }
}
