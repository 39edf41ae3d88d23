package io.locker.guards.jdbc;

import io.locker.guards.Offer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Offers for distinct resources, which one statement checks in their order.
 *
 * @param offers at least one
 */
record Batch(List<Offer> offers) {
    /** MariaDB turns a list of 1,000 values into a join, which may lock other rows. */
    static final int LARGEST = 500;

    /** Keeps the order. A resource that is repeated begins a new batch. */
    static List<Batch> split(List<Offer> offers) {
        List<Batch> batches = new ArrayList<>();
        Set<String> resources = new HashSet<>();
        int start = 0;
        for (int at = 0; at < offers.size(); at++) {
            String resource = offers.get(at).resource();
            if (at - start == LARGEST || resources.contains(resource)) {
                batches.add(new Batch(offers.subList(start, at)));
                resources.clear();
                start = at;
            }
            resources.add(resource);
        }
        if (start < offers.size()) {
            batches.add(new Batch(offers.subList(start, offers.size())));
        }
        return batches;
    }

    int size() {
        return offers.size();
    }

    Batch part(int from, int to) {
        return new Batch(offers.subList(from, to));
    }

    /** Returns a value of each offer, one a line. No name contains a line break. */
    String lines(Function<Offer, String> value) {
        return offers.stream().map(value).collect(Collectors.joining("\n"));
    }

    /** Returns the row and the token of each offer, as parameters. */
    Object[] rowsAndTokens(Function<Offer, String> row) {
        return offers.stream()
                .flatMap(offer ->
                        Stream.<Object>of(row.apply(offer), offer.token().value()))
                .toArray();
    }

    String tokenLines() {
        return lines(offer -> Long.toString(offer.token().value()));
    }

    /** Returns the fields for a failure, of which the database does not say which row has caused it. */
    String fields() {
        String first = offers.get(0).resource();
        return size() == 1
                ? "resource=" + first
                : "resources=" + size() + " first=" + first + " last="
                        + offers.get(size() - 1).resource();
    }
}
