package io.locker.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Method;
import com.rabbitmq.client.PossibleAuthenticationFailureException;
import com.rabbitmq.client.ShutdownSignalException;
import io.locker.api.BackendUnavailableException;
import io.locker.api.LockException;
import io.locker.api.NotPermittedException;
import io.locker.api.OutcomeUnknownException;
import io.locker.internal.failure.Causes;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates the failures of RabbitMQ and its client into Locker's exceptions. */
final class RabbitErrors {
    /** The clients must stop first, because a new stream would grant the locks that they still hold. */
    static final String AFTER_RETENTION =
            "remove any policy that limits its age or size, stop all clients, delete the stream,"
                    + " and restart the clients.";

    /** A limit of a user, a virtual host or a node has the code of a wrong virtual host; only the text differs. */
    private static final Pattern LIMIT_REACHED = Pattern.compile("connection limit \\(|number of channels opened");

    private RabbitErrors() {}

    /** Returns the exception for a failure to connect, or to set up a new connection. */
    static LockException unreachable(Throwable failure, RabbitAddress location) {
        String where = " nodes=" + location.nodes();
        if (failure instanceof OutcomeUnknownException) {
            return new BackendUnavailableException(String.valueOf(failure.getMessage()), failure);
        }
        if (failure instanceof LockException known) {
            return known;
        }
        if (failure instanceof AuthenticationFailureException
                || failure instanceof PossibleAuthenticationFailureException) {
            String message = "Authentication with RabbitMQ failed; check the user name and password. user="
                    + location.login().user() + where + location.login().hint();
            // A server that is shutting down closes the connection at the same step, without giving a reason.
            return failure instanceof AuthenticationFailureException
                    ? BackendUnavailableException.refusedLogin(message, failure)
                    : new BackendUnavailableException(message, failure);
        }
        if (codeOf(failure) == AMQP.NOT_ALLOWED
                && LIMIT_REACHED.matcher(why(failure)).find()) {
            return new BackendUnavailableException(
                    "RabbitMQ has no connection or channel left for this client; raise the limit." + where + " why=\""
                            + why(failure) + '"',
                    failure);
        }
        if (codeOf(failure) == AMQP.NOT_ALLOWED) {
            return BackendUnavailableException.lasting(
                    "RabbitMQ has no such virtual host, or this user may not use it. vhost=" + location.vhost() + where
                            + " hint=create it with rabbitmqctl add_vhost, and admit the user with set_permissions",
                    failure);
        }
        LockException refused = refused(failure, location);
        return refused != null
                ? refused
                : new BackendUnavailableException(
                        "RabbitMQ cannot be reached." + where + " why=\"" + why(failure) + '"', failure);
    }

    /** Returns the exception for a missing permission; null if the failure has another cause. */
    static @Nullable LockException refused(Throwable failure, RabbitAddress location) {
        if (codeOf(failure) != AMQP.ACCESS_REFUSED) {
            return null;
        }
        return new NotPermittedException(
                "This RabbitMQ user lacks a permission. user="
                        + location.login().user() + ' ' + location.shown() + " why=\"" + why(failure) + '"',
                failure);
    }

    /** Returns the exception for a connection or channel that closed before anything was sent. */
    static BackendUnavailableException ended(Throwable failure) {
        return new BackendUnavailableException(
                "The connection to RabbitMQ was lost. why=\"" + why(failure) + '"', failure);
    }

    /** Returns the exception for a connection or channel that closed while a message was in flight. */
    static OutcomeUnknownException lost(Throwable failure) {
        return new OutcomeUnknownException(
                "The connection to RabbitMQ was lost before the response arrived. why=\"" + why(failure) + '"',
                failure);
    }

    /** Returns the reply code with which RabbitMQ closed a channel or connection; 0 if it did not. */
    static int codeOf(@Nullable Throwable failure) {
        Method reason = reasonOf(failure);
        if (reason instanceof AMQP.Channel.Close close) {
            return close.getReplyCode();
        }
        return reason instanceof AMQP.Connection.Close close ? close.getReplyCode() : 0;
    }

    private static @Nullable Method reasonOf(@Nullable Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof ShutdownSignalException signal && signal.getReason() != null) {
                return signal.getReason();
            }
        }
        return null;
    }

    /** Returns RabbitMQ's reply text, or else a description of the innermost cause. */
    static String why(Throwable failure) {
        Method reason = reasonOf(failure);
        if (reason instanceof AMQP.Channel.Close close) {
            return close.getReplyText();
        }
        if (reason instanceof AMQP.Connection.Close close) {
            return close.getReplyText();
        }
        Throwable innermost = Causes.root(failure);
        if (innermost instanceof TimeoutException) {
            return "no response in time";
        }
        String message = innermost.getMessage();
        return innermost instanceof IOException && message != null
                ? message
                : innermost.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
}
