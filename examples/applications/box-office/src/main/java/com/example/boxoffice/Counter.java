package com.example.boxoffice;

import io.locker.spring.Locked;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import reactor.core.publisher.Mono;

/** A functional handler, whose work is the body of its response. */
@Component
class Counter {
    private final Seats seats;

    Counter(Seats seats) {
        this.seats = seats;
    }

    // region pair
    @Locked("show/#{#request.pathVariable('show')}")
    public Mono<ServerResponse> sellPair(ServerRequest request) {
        int show = Integer.parseInt(request.pathVariable("show"));
        Mono<String> neighbours = seats.sell(show).zipWith(seats.sell(show), (one, other) -> one + " " + other);
        return ServerResponse.ok().body(neighbours, String.class);
    }
    // endregion
}
