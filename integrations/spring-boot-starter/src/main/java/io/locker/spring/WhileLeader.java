package io.locker.spring;

import io.locker.api.Election;
import io.locker.api.Leadership;
import io.locker.api.LeadershipEnded;
import io.locker.api.LeadershipStarted;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs a method in only one instance of the application at a time: the leader of an {@link Election}.
 *
 * <pre>{@code
 * @WhileLeader("outbox")
 * void forward(Leadership lead) throws InterruptedException {
 *     while (true) {
 *         relay.sendNext(lead);
 *     }
 * }
 * }</pre>
 *
 * <p>The instance joins the election under the name {@code locker.holder} when the application is ready, which is after
 * its runners, and leaves it while the context is stopped. Each time it becomes the leader, a new thread calls the
 * method, between the events {@link LeadershipStarted} and {@link LeadershipEnded}. An application with such a method
 * runs until its context is closed, even without a web server.
 *
 * <ul>
 *   <li>If the lead is lost, the thread is interrupted. The next leader may have started already, so protect
 *       transactions with {@link LeaderGuard}.
 *   <li>If the method returns or throws, the instance gives up the lead and joins the queue again. If it keeps failing,
 *       it {@linkplain Election#join(String, Election.Body) backs off}.
 *   <li>When the shutdown begins, the thread is interrupted, and the method is awaited like a {@link Locked} one. It
 *       keeps the lock until it has ended, and then the next instance leads.
 * </ul>
 *
 * <p>The method must return {@code void}, and have no parameter or a {@link Leadership}. It must not be private,
 * static, locked, scheduled, asynchronous or transactional. Its bean must be a singleton. The method does not run in a
 * test slice, or if {@code locker.enabled} is false.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface WhileLeader {

    /** {@return the name of the election, which may contain properties as in <code>outbox/${region}</code>} */
    String value();

    /** {@return how long a dead leader delays the next one, such as {@code 10s}; by default {@code locker.lease}} */
    String lease() default "";
}
