package io.locker.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.reactive.config.EnableWebFlux;
import reactor.core.publisher.Mono;

class HoldParametersTest {
    @EnableWebFlux
    static class Web {}

    @RestController
    public static class Orders {
        @GetMapping("/orders/{id}")
        @Locked("orders/#{#p0}")
        public Mono<String> get(@PathVariable("id") String id, Hold hold, FencingToken token) {
            return Mono.just(hold.name().value() + " " + token.equals(hold.token()));
        }
    }

    @Test
    void aWebFluxControllerGetsItsHoldAndToken() {
        new ApplicationContextRunner()
                .withPropertyValues("locker.at=memory:", "locker.lease=5m", "locker.request-timeout=5m")
                .withUserConfiguration(Web.class, Orders.class)
                .withConfiguration(AutoConfigurations.of(LockerAutoConfiguration.class))
                .run(context -> assertThat(WebTestClient.bindToApplicationContext(context)
                                .configureClient()
                                .responseTimeout(Duration.ofMinutes(5))
                                .build()
                                .get()
                                .uri("/orders/7")
                                .exchange()
                                .expectBody(String.class)
                                .returnResult()
                                .getResponseBody())
                        .isEqualTo("orders/7 true"));
    }
}
