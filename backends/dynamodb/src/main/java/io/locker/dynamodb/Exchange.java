package io.locker.dynamodb;

import io.locker.internal.proxy.Route;
import io.locker.internal.proxy.RouteSelector;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * One request on one route, and its response. With TLS, a proxy opens a tunnel before anything is sent. Without TLS, it
 * <i>forwards</i> the request, and only the response shows whether it can reach the server.
 */
final class Exchange implements RouteSelector.Call<HttpExecuteResponse> {
    private static final int FORBIDDEN = 403;
    private static final int PROXY_LOGIN_REQUIRED = 407;

    private final Route route;
    private final boolean hasRouteWorked;
    private final boolean isForwarded;
    private final boolean isRead;
    private final ExecutableHttpRequest transmission;
    private volatile boolean mayHaveArrived;
    private volatile boolean aborted;

    Exchange(HttpExecuteRequest request, Route route, SdkHttpClient client, boolean hasRouteWorked) {
        this.route = route;
        this.hasRouteWorked = hasRouteWorked;
        isForwarded = route.proxy() != null && request.httpRequest().protocol().equals("http");
        isRead = request.httpRequest()
                .firstMatchingHeader("X-Amz-Target")
                .orElse("")
                .matches(".*\\.(Describe.*|GetItem|Query)");
        byte[] content = SdkBytes.fromInputStream(
                        request.contentStreamProvider().orElseThrow().newStream())
                .asByteArrayUnsafe();
        transmission = client.prepareRequest(HttpExecuteRequest.builder()
                .request(request.httpRequest())
                .contentStreamProvider(() -> new Body(content))
                .build());
    }

    /** The request's body, without which the server does nothing. */
    private final class Body extends FilterInputStream {
        Body(byte[] content) {
            super(new ByteArrayInputStream(content));
        }

        @Override
        public int read() throws IOException {
            mayHaveArrived = true;
            return super.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            mayHaveArrived = true;
            return super.read(buffer, offset, length);
        }
    }

    @Override
    public HttpExecuteResponse send() throws IOException {
        HttpExecuteResponse response = transmission.call();
        int status = response.httpResponse().statusCode();
        if (!mayHaveArrived || (isForwarded && isFromProxy(response.httpResponse()))) {
            if (status == FORBIDDEN || status == PROXY_LOGIN_REQUIRED) {
                mayHaveArrived = false;
            }
            throw new IOException("The proxy refused the request, or could not reach the server. status=" + status);
        }
        return response;
    }

    /** DynamoDB gives each response an id. An imitation that does not is recognized by its usual statuses. */
    private static boolean isFromProxy(SdkHttpResponse response) {
        boolean isUsualStatus = response.statusCode() == 200 || response.statusCode() == 400;
        boolean isPage = response.firstMatchingHeader("Content-Type").orElse("").startsWith("text/html");
        return response.firstMatchingHeader("x-amzn-RequestId").isEmpty() && (isPage || !isUsualStatus);
    }

    /** A forwarded read counts as connecting until its route has delivered a response. */
    @Override
    public void abortIfConnecting() {
        if (!mayHaveArrived || (isForwarded && isRead && !hasRouteWorked)) {
            transmission.abort();
        }
    }

    @Override
    public boolean mayTryAnotherRoute() {
        return !aborted && (!mayHaveArrived || (isForwarded && isRead));
    }

    /** Ends the request, because its caller has given up. */
    void abort() {
        aborted = true;
        transmission.abort();
    }

    boolean mayBeFaultOfRoute() {
        return !mayHaveArrived || isForwarded;
    }

    boolean mayHaveArrived() {
        return mayHaveArrived;
    }

    Route route() {
        return route;
    }
}
