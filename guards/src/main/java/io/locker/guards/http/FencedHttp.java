package io.locker.guards.http;

import io.locker.api.FencingToken;
import io.locker.api.Hold;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;

/**
 * The client side of an HTTP guard. It sends the token with a request, and turns a rejection into an exception.
 *
 * <pre>{@code
 * HttpRequest.Builder request = HttpRequest.newBuilder(uri).PUT(BodyPublishers.ofString(order));
 * FencedHttp.send(client, request, hold, BodyHandlers.ofString());
 * }</pre>
 *
 * <p>With another HTTP client, send the token in decimal in the header {@value #HEADER}. A rejection is a 412 response
 * that has the same header.
 */
public final class FencedHttp {
    /**
     * The header that carries a token: the writer's token in a request, and the greatest token seen in a 412 response.
     */
    public static final String HEADER = "Fencing-Token";

    private static final int REFUSED = 412;

    private FencedHttp() {}

    /**
     * Adds the token to a request.
     *
     * @param request the request
     * @param hold the hold under which the request changes the resource; must not be shared
     * @return the same builder
     * @throws IllegalArgumentException if the hold is shared; see {@link Offer#of(Hold)}
     */
    public static HttpRequest.Builder show(HttpRequest.Builder request, Hold hold) {
        return request.setHeader(HEADER, Offer.of(hold).token().toString());
    }

    /**
     * Sends a request with the token of a hold. The guard checks only the token, not whether the hold is still valid.
     *
     * @param client the client to send with
     * @param request the request, to which the token is added
     * @param hold the hold of the lock that protects the resource; must not be shared
     * @param body the handler for the response body
     * @param <T> the type of the response body
     * @return the response, unless the guard rejected the request
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     * @throws IllegalArgumentException if the hold is shared; see {@link Offer#of(Hold)}
     * @throws IOException if no response arrived; the change may have been made, or may be made later. The guard
     *     accepts a retry under the same hold, but the service itself may not
     * @throws InterruptedException if interrupted while waiting for the response; the outcome is unknown, as for an
     *     {@link IOException}
     */
    public static <T> HttpResponse<T> send(
            HttpClient client, HttpRequest.Builder request, Hold hold, HttpResponse.BodyHandler<T> body)
            throws IOException, InterruptedException {
        return accepted(client.send(show(request, hold).build(), body), hold);
    }

    /**
     * Checks whether a response, such as one from {@link HttpClient#sendAsync}, is a rejection by the guard. A 412
     * response without a greater token has another cause, and is returned unchanged.
     *
     * @param answer the response to a request that carried the token
     * @param hold the hold whose token was sent
     * @param <T> the type of the response body
     * @return the same response, unless it is a rejection
     * @throws StaleTokenException if a later holder has accessed the resource; nothing was changed
     */
    public static <T> HttpResponse<T> accepted(HttpResponse<T> answer, Hold hold) {
        if (answer.statusCode() == REFUSED) {
            Optional<FencingToken> seen = answer.headers()
                    .firstValue(HEADER)
                    .flatMap(FencedHttp::read)
                    .filter(t -> t.compareTo(hold.token()) > 0);
            if (seen.isPresent()) {
                throw new StaleTokenException(Offer.of(hold), seen.get());
            }
        }
        return answer;
    }

    private static Optional<FencingToken> read(String text) {
        try {
            return Optional.of(FencingToken.parse(text));
        } catch (IllegalArgumentException notAToken) {
            return Optional.empty();
        }
    }
}
