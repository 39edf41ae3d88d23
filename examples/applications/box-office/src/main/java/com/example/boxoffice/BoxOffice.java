package com.example.boxoffice;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

/** Sells seats from any number of instances. */
@SpringBootApplication
@EnableScheduling
public class BoxOffice {

    public static void main(String[] arguments) {
        SpringApplication.run(BoxOffice.class, arguments);
    }

    @Bean
    RouterFunction<ServerResponse> routes(Counter counter) {
        return RouterFunctions.route()
                .POST("/shows/{show}/pair", counter::sellPair)
                .build();
    }
}
