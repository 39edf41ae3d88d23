package io.locker.frameworks;

import static io.locker.frameworks.ListenerApplication.firstOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.locker.Locker;
import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.frameworks.ListenerApplication.Calls;
import io.locker.spring.Locked;
import io.locker.spring.boot.LockerDisabledAutoConfiguration;
import io.locker.testkit.Await;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.MessageListener;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.SpringVersion;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.annotation.JmsListenerConfigurer;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.core.JmsMessagingTemplate;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.jms.listener.adapter.MessageListenerAdapter;
import org.springframework.messaging.Message;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.handler.annotation.support.DefaultMessageHandlerMethodFactory;

/** Listeners on a broker inside this process. */
@Tag("ci")
class JmsListenerTest {
    private final ApplicationContextRunner application = ListenerApplication.with(
                    firstOf(
                            "boot.activemq.autoconfigure.ActiveMQAutoConfiguration",
                            "boot.autoconfigure.jms.activemq.ActiveMQAutoConfiguration"),
                    firstOf(
                            "boot.jms.autoconfigure.JmsAutoConfiguration",
                            "boot.autoconfigure.jms.JmsAutoConfiguration"))
            .withPropertyValues("spring.activemq.broker-url=vm://" + UUID.randomUUID()
                    + "?broker.persistent=false&broker.useJmx=false");

    static class Listeners {
        private final Calls calls;

        Listeners(Calls calls) {
            this.calls = calls;
        }

        @JmsListener(destination = "orders")
        @SendTo("receipts")
        @Locked("order/#{#id}")
        public String order(Hold hold, String id, @Header String shop, @Header @Nullable String coupon) {
            calls.add("order of " + shop + " with " + coupon, hold);
            return "receipt " + id;
        }

        @JmsListener(destination = "orders-by-header")
        @Locked("header/#{#id}")
        public void byHeader(String id, @Header(required = false) Hold hold) {
            calls.add("optional header", hold);
        }

        @JmsListener(destination = "receipts")
        @Locked("receipts")
        public void receipt(Message<?> message, FencingToken token) {
            calls.add(message.getPayload().toString(), token);
        }
    }

    abstract static class GenericListener<T> {
        abstract void handle(T payload, Hold hold);

        @JmsListener(destination = "numbers")
        @Locked("number/#{#payload}")
        public void receive(T payload, Hold hold) {
            handle(payload, hold);
        }
    }

    static class NumberListener extends GenericListener<Integer> {
        private final Calls calls;

        NumberListener(Calls calls) {
            this.calls = calls;
        }

        @Override
        void handle(Integer payload, Hold hold) {
            calls.add("successor " + (payload + 1), hold);
        }
    }

    static class NullableHoldListener {
        private final Calls calls;

        NullableHoldListener(Calls calls) {
            this.calls = calls;
        }

        @JmsListener(destination = "orders")
        @Locked("order/#{#id}")
        public void order(String id, @Nullable Hold hold) {
            calls.add(id + " under " + hold);
        }
    }

    @Test
    void aListenerGetsItsHoldBesideHeadersAndSendsItsReply() {
        // Only since Spring 7 does JSpecify's annotation make a header optional.
        Map<String, Object> headers = String.valueOf(SpringVersion.getVersion()).startsWith("6.")
                ? Map.of("shop", "north", "coupon", "free")
                : Map.of("shop", "north");
        application.withBean(Listeners.class).run(context -> {
            context.getBean(JmsMessagingTemplate.class).convertAndSend("orders", "42", headers);

            context.getBean(Calls.class)
                    .await(
                            "order of north with " + headers.get("coupon") + " under order/42",
                            "receipt 42 with a token");
        });
    }

    @Test
    void aHoldMayBeDeclaredAsAnOptionalHeader() {
        application.withBean(Listeners.class).run(context -> {
            context.getBean(JmsMessagingTemplate.class).convertAndSend("orders-by-header", "42");

            context.getBean(Calls.class).await("optional header under header/42");
        });
    }

    @Test
    void theApplicationsOwnFactoryAndRegistryAreUsed() {
        JmsListenerEndpointRegistry registry = new JmsListenerEndpointRegistry();
        DefaultMessageHandlerMethodFactory factory = new DefaultMessageHandlerMethodFactory();
        DefaultConversionService conversions = new DefaultConversionService();
        conversions.addConverter(String.class, Integer.class, String::length);
        factory.setConversionService(conversions);
        factory.afterPropertiesSet();
        JmsListenerConfigurer configurer = registrar -> {
            registrar.setMessageHandlerMethodFactory(factory);
            registrar.setEndpointRegistry(registry);
        };
        application
                .withBean(NumberListener.class)
                .withBean("own", JmsListenerEndpointRegistry.class, () -> registry)
                .withBean(JmsListenerConfigurer.class, () -> configurer)
                .run(context -> {
                    context.getBean(JmsMessagingTemplate.class).convertAndSend("numbers", "seven");

                    context.getBean(Calls.class).await("successor 6 under number/5");
                    assertThat(registry.getListenerContainers()).hasSize(1);
                });
    }

    @Test
    void aListenerThatIsCreatedAfterTheStartGetsItsHold() {
        application.run(context -> {
            context.getAutowireCapableBeanFactory().createBean(NumberListener.class);

            context.getBean(JmsMessagingTemplate.class).convertAndSend("numbers", "7");

            context.getBean(Calls.class).await("successor 8 under number/7");
        });
    }

    static class PlainListener implements MessageListener {
        private final Calls calls;

        PlainListener(Calls calls) {
            this.calls = calls;
        }

        @Override
        @Locked("order/42")
        public void onMessage(jakarta.jms.Message message) {
            calls.add("received");
        }
    }

    static class Receiver {
        private final Calls calls;

        Receiver(Calls calls) {
            this.calls = calls;
        }

        @Locked("order/#{#id}")
        public void handleMessage(String id) {
            calls.add("received");
        }
    }

    static class AnnotatedListener {
        private final Calls calls;

        AnnotatedListener(Calls calls) {
            this.calls = calls;
        }

        @JmsListener(destination = "orders")
        @Locked(value = "order/#{#id}", waitTime = "${orders.wait:}")
        public void order(String id) {
            calls.add("received");
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnContainer {
        @Bean
        SimpleMessageListenerContainer container(
                ConnectionFactory broker,
                PlainListener listener,
                Receiver receiver,
                @Value("${adapted}") boolean adapted) {
            SimpleMessageListenerContainer container = new SimpleMessageListenerContainer();
            container.setConnectionFactory(broker);
            container.setDestinationName("orders");
            container.setMessageListener(adapted ? new MessageListenerAdapter(receiver) : listener);
            return container;
        }
    }

    @Test
    void aListenerWaitsBeyondTheDefaultWaitTime() {
        assertWaits(application.withBean(AnnotatedListener.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theListenerOfAContainerBeanWaitsToo(boolean adapted) {
        assertWaits(application
                .withPropertyValues("adapted=" + adapted)
                .withBean(PlainListener.class)
                .withBean(Receiver.class)
                .withUserConfiguration(OwnContainer.class));
    }

    /** A wait time of zero would end the call before it is queued. */
    private static void assertWaits(ApplicationContextRunner listening) {
        String address = "memory:" + UUID.randomUUID();
        listening
                .withPropertyValues("locker.wait-time=0s", "locker.at=" + address)
                .run(context -> {
                    try (Locker other = Locker.open(address);
                            Hold _ = other.lock("order/42").acquire()) {
                        context.getBean(JmsMessagingTemplate.class).convertAndSend("orders", "42");
                        Await.until(
                                "the listener waits for the lock",
                                () -> !other.lock("order/42")
                                        .inspect()
                                        .waiters()
                                        .isEmpty());
                    }
                    context.getBean(Calls.class).await("received");
                });
    }

    @Test
    void aWaitTimeIsRefusedIfTheContainerWouldDropTheMessage() {
        ApplicationContextRunner impatient =
                application.withBean(AnnotatedListener.class).withPropertyValues("orders.wait=5s");

        impatient.run(context -> assertThat(context).hasNotFailed());
        impatient
                .withPropertyValues("spring.jms.listener.session.transacted=false")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("AnnotatedListener.order", "remove waitTime"));
    }

    @Test
    void withoutLockerAListenerGetsNoHold() {
        application
                .withConfiguration(AutoConfigurations.of(LockerDisabledAutoConfiguration.class))
                .withPropertyValues("locker.enabled=false")
                .withBean(NullableHoldListener.class)
                .run(context -> {
                    context.getBean(JmsMessagingTemplate.class).convertAndSend("orders", "42");

                    context.getBean(Calls.class).await("42 under null");
                });
    }
}
