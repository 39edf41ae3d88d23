package io.locker.dynamodb.request;

import io.locker.api.BackendUnavailableException;
import io.locker.internal.credentials.CredentialsDelayed;
import java.time.Duration;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** The credentials of a client's requests. The defaults leave them to the application's own client. */
public interface RequestCredentials {
    /** The credentials of an application's own client. */
    RequestCredentials OF_CLIENT = new RequestCredentials() {};

    /** Returns what signs the next request, within the given time; empty if the client's own provider does. */
    default Optional<AwsCredentials> await(Duration timeout) {
        return Optional.empty();
    }

    /** Makes the next request read the source again, and returns whether the credentials were due for renewal. */
    default boolean forget() {
        return false;
    }

    /** Records that DynamoDB has accepted or refused a request. */
    default void answered() {}

    /** Returns the failure of a call whose time has run out before it had credentials. */
    default BackendUnavailableException late() {
        return CredentialsDelayed.error(
                "The AWS SDK did not prepare the request in time; check its source of credentials.", null);
    }
}
