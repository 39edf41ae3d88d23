package io.locker.frameworks;

import static io.locker.frameworks.ListenerApplication.firstOf;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.frameworks.ListenerApplication.Calls;
import io.locker.frameworks.ListenerApplication.Order;
import io.locker.spring.Locked;
import io.locker.testsupport.server.RabbitLaunchConfig;
import io.locker.testsupport.server.TestServers;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.amqp.core.MessageBuilder;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;

@Tag("slow")
class RabbitListenerTest {
    static class Listeners {
        private final Calls calls;

        Listeners(Calls calls) {
            this.calls = calls;
        }

        @RabbitListener(queuesToDeclare = @Queue("orders"))
        @Locked("order/#{#order.id}")
        public void order(Order order, Hold hold) {
            calls.add("order", hold);
        }
    }

    @RabbitListener(queuesToDeclare = @Queue("events"))
    static class Handlers {
        private final Calls calls;

        Handlers(Calls calls) {
            this.calls = calls;
        }

        @RabbitHandler
        @Locked("texts")
        public void text(FencingToken token, String text) {
            calls.add(text, token);
        }

        @RabbitHandler(isDefault = true)
        @Locked("others")
        public void other(Object payload, Hold hold) {
            calls.add("other " + payload, hold);
        }
    }

    @Test
    void listenersAndHandlersGetTheirHoldsAndConvertedPayloads() {
        ListenerApplication.with(firstOf(
                        "boot.rabbitmq.autoconfigure.RabbitAutoConfiguration",
                        "boot.autoconfigure.amqp.RabbitAutoConfiguration"))
                .withPropertyValues(
                        "spring.rabbitmq.host=127.0.0.1",
                        "spring.rabbitmq.port="
                                + TestServers.shared(RabbitLaunchConfig.PLAIN).port())
                .withBean(firstOf(
                        "amqp.support.converter.JacksonJsonMessageConverter",
                        "amqp.support.converter.Jackson2JsonMessageConverter"))
                .withBean(Listeners.class)
                .withBean(Handlers.class)
                .run(context -> {
                    RabbitTemplate rabbit = context.getBean(RabbitTemplate.class);
                    byte[] json = "{\"id\":\"42\"}".getBytes(StandardCharsets.UTF_8);

                    rabbit.send(
                            "orders",
                            MessageBuilder.withBody(json)
                                    .setContentType("application/json")
                                    .build());
                    rabbit.convertAndSend("events", "hello");
                    rabbit.convertAndSend("events", 7);

                    context.getBean(Calls.class)
                            .await("order under order/42", "hello with a token", "other 7 under others");
                });
    }
}
