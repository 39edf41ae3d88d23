package io.locker.frameworks;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.spring.Locked;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.AcknowledgeMode;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ShareKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultShareConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

/** A container that would drop a message whose lock stays busy is refused. None of them starts, or has a broker. */
@Tag("ci")
final class ListenerContainersTest {
    @EnableKafka
    static class ShareGroup {
        @Bean
        static ShareKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
            return new ShareKafkaListenerContainerFactory<>(new DefaultShareConsumerFactory<>(Map.of()));
        }

        @KafkaListener(topics = "orders", groupId = "shop", autoStartup = "false")
        @Locked("order/#{#id}")
        public void onOrder(String id) {}
    }

    static class Records implements MessageListener<String, String> {
        @Override
        @Locked("order/#{#record.key()}")
        public void onMessage(ConsumerRecord<String, String> record) {}
    }

    static class OwnKafkaContainer {
        @Bean
        static KafkaMessageListenerContainer<String, String> container(Records listener) {
            ContainerProperties properties = new ContainerProperties("orders");
            properties.setMessageListener(listener);
            var container = new KafkaMessageListenerContainer<String, String>(
                    new DefaultKafkaConsumerFactory<>(Map.of()), properties);
            container.setAutoStartup(false);
            return container;
        }
    }

    @EnableRabbit
    static class Rabbit {
        @Bean
        static DirectRabbitListenerContainerFactory rabbitListenerContainerFactory(
                @Value("${orders.mode}") AcknowledgeMode mode) {
            DirectRabbitListenerContainerFactory factory = new DirectRabbitListenerContainerFactory();
            factory.setConnectionFactory(new CachingConnectionFactory("127.0.0.1"));
            factory.setAcknowledgeMode(mode);
            return factory;
        }

        @RabbitListener(queues = "orders", autoStartup = "false")
        @Locked(value = "order/#{#id}", waitTime = "${orders.wait:}")
        public void onOrder(String id) {}
    }

    private static void assertRefusedOnlyWith(String property, ApplicationContextRunner application, String... texts) {
        application.run(context -> assertThat(context).hasNotFailed());
        application
                .withPropertyValues(property)
                .run(context -> assertThat(context).getFailure().hasMessageContainingAll(texts));
    }

    @Test
    void aShareGroupMustNotHaveAWaitTime() {
        assertRefusedOnlyWith(
                "locker.wait-time=5s",
                ListenerApplication.with().withBean(ShareGroup.class),
                "ShareGroup.onOrder",
                "share group");
    }

    @Test
    void aKafkaContainerThatIsABeanNeedsAnErrorHandlerToo() {
        assertRefusedOnlyWith(
                "locker.wait-time=5s",
                ListenerApplication.with().withBean(Records.class).withBean(OwnKafkaContainer.class),
                "Records.onMessage",
                "DefaultErrorHandler");
    }

    @Test
    void withoutAcknowledgementsOnlyAnOwnWaitTimeIsRefused() {
        ApplicationContextRunner application =
                ListenerApplication.with().withBean(Rabbit.class).withPropertyValues("locker.wait-time=5s");

        assertRefusedOnlyWith(
                "orders.wait=5s", application.withPropertyValues("orders.mode=NONE"), "Rabbit.onOrder", "waitTime");
        application
                .withPropertyValues("orders.mode=AUTO", "orders.wait=5s")
                .run(context -> assertThat(context).hasNotFailed());
    }
}
