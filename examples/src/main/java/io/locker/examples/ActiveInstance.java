package io.locker.examples;

import io.locker.Locker;
import io.locker.api.Candidate;
import io.locker.api.Election;
import io.locker.api.Hold;
import io.locker.api.Leader;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnd;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A program of which one instance is active, while the others wait to take its place. */
final class ActiveInstance {
    private final Election election;

    ActiveInstance(Locker locker) {
        election = locker.election("billing");
    }

    /**
     * Joins the election, and sends invoices whenever it leads.
     *
     * @param url where this instance can be reached
     * @param invoices what there is to do
     * @param billing sends one under the hold of the leader
     * @throws InterruptedException if the program is told to stop; the candidate has left
     */
    void run(String url, BlockingQueue<String> invoices, BiConsumer<String, Hold> billing) throws InterruptedException {
        // region join
        Candidate candidate = election.join("node-7", leadership -> {
            leadership.publish(url); // everybody can read where the leader is
            while (true) {
                String invoice = invoices.take(); // interrupted when the lead ends
                billing.accept(invoice, leadership.hold()); // refused if a later leader has already written
            }
        });
        try {
            Thread.currentThread().join(); // keeps a main method from ending
        } finally {
            candidate.close();
        }
        // endregion
    }

    /**
     * Joins the election, and has something run while it leads.
     *
     * @param start begins the work
     * @param stop ends it, and is told why
     * @return the candidate, to be closed
     */
    Candidate joinWith(Runnable start, Consumer<LeadershipEnd> stop) {
        // region body-right
        Candidate candidate = election.join("node-7", leadership -> {
            start.run();
            stop.accept(leadership.awaitEnd()); // right: stays the leader until the lead ends
        });
        // endregion
        return candidate;
    }

    /** Joins with a body that only starts the work, and so gives up the lead at once. */
    Candidate joinWithoutWaiting(Runnable start) {
        Candidate candidate = election.join("node-7", leadership -> start.run()); // wrong: gives up the lead at once
        return candidate;
    }

    /**
     * Does something if this instance leads.
     *
     * @param candidate who stands, with or without a body
     * @param cleanUp what only the leader does
     */
    static void ifLeading(Candidate candidate, Consumer<Hold> cleanUp) {
        candidate.leadership().ifPresent(leadership -> cleanUp.accept(leadership.hold())); // sends no request
    }

    /**
     * Lets another instance lead.
     *
     * @param candidate who leads
     * @return whether the other one waits, and is the next leader
     */
    static boolean handOver(Candidate candidate) {
        Optional<Leadership> mine = candidate.leadership();
        boolean done = mine.isPresent() && mine.get().handOver("node-8");
        candidate.close(); // waits until the lead has passed on
        return done;
    }

    /**
     * Follows the leader.
     *
     * @param connectTo told the address of each leader
     * @return the observation, to be closed
     */
    Election.Observation follow(Consumer<String> connectTo) {
        // region observe
        Election.Observation observation = election.observe(leader ->
                leader.map(Leader::value).filter(url -> !url.isEmpty()).ifPresent(connectTo));
        // endregion
        return observation;
    }
}
