package io.locker.spring.mvc;

import io.locker.spring.method.MethodWarnings;
import io.locker.spring.reflect.PrivateField;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.request.async.AsyncWebRequest;
import org.springframework.web.context.request.async.WebAsyncUtils;

/**
 * A request whose body has been received. Applications cast a request to the class of their filter's wrapper, so this
 * one is only lent to those who may read the body.
 */
final class PrefetchedRequest extends HttpServletRequestWrapper {
    /** New attributes would not share the request's scoped beans, or be inherited, so the existing ones are changed. */
    private static final PrivateField CURRENT_REQUEST = new PrivateField(ServletRequestAttributes.class, "request");

    private final ReceivedBody body;
    private @Nullable BufferedReader reader;

    private PrefetchedRequest(HttpServletRequest request, boolean whole, MethodWarnings warnings) throws IOException {
        super(request);
        body = new ReceivedBody(request.getInputStream(), whole, warnings);
    }

    static HttpServletRequest of(HttpServletRequest request, boolean whole, MethodWarnings warnings) {
        try {
            return new PrefetchedRequest(request, whole, warnings);
        } catch (IOException e) {
            // Spring MVC's own type for this failure, which applications handle as a bad request.
            throw new HttpMessageNotReadableException(
                    "The body of the request could not be read.", e, new ServletServerHttpRequest(request));
        } catch (IllegalStateException filterHasTakenTheReader) {
            return request;
        }
    }

    /**
     * Receives a body that binding may leave unread, and keeps it readable for beans that have the request injected.
     * Returns the request itself if that is impossible, or if it announces no body.
     */
    static HttpServletRequest replaceCurrent(HttpServletRequest request, MethodWarnings warnings) {
        boolean announced = request.getContentLengthLong() > 0
                || request.getHeader("Transfer-Encoding") != null
                || (request.getContentLengthLong() < 0 && request.getContentType() != null);
        if (!announced || !(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)) {
            return request;
        }
        if (!canBeLentTo(current)) {
            warnings.warn(
                    "@Locked cannot receive a body ahead of the lock with this version of Spring, so a slow client can"
                            + " hold the lock. Set maxHold, or upgrade Locker.",
                    "field=" + CURRENT_REQUEST);
            return request;
        }
        HttpServletRequest received = of(request, true, warnings);
        if (received instanceof PrefetchedRequest prefetched) {
            prefetched.lendTo(current);
        }
        return received;
    }

    static boolean canBeLentTo(ServletRequestAttributes attributes) {
        return CURRENT_REQUEST.holds(attributes, attributes.getRequest());
    }

    /** Stands in for the request of the attributes until the body has been read. */
    void lendTo(ServletRequestAttributes attributes) {
        HttpServletRequest own = attributes.getRequest();
        CURRENT_REQUEST.set(attributes, this);
        CompletableFuture<?> _ = body.replayed.thenRun(() -> {
            if (reader == null) { // the container, which has given out its stream, would refuse a reader
                CURRENT_REQUEST.set(attributes, own);
            }
        });
    }

    /** Frees what the body occupies, as soon as no asynchronous handler can read it any more. */
    void discard() {
        AsyncWebRequest async = WebAsyncUtils.getAsyncManager(this).getAsyncWebRequest();
        if (!isAsyncStarted()) {
            body.discard();
        } else if (async != null && async.isAsyncStarted()) {
            async.addCompletionHandler(body::discard);
        } else {
            body.returnAllowance(); // the garbage collector deletes the file
        }
    }

    /** A filter may have made the body repeatable. Later readers then get a new stream from it. */
    @Override
    public ServletInputStream getInputStream() throws IOException {
        ServletInputStream stream = body.touched ? super.getInputStream() : body.rest;
        return stream.equals(body.rest) ? body : stream;
    }

    @Override
    @SuppressWarnings("JdkObsolete") // the Servlet API demands an UnsupportedEncodingException
    public BufferedReader getReader() throws IOException {
        ServletInputStream stream = getInputStream();
        if (reader == null || !stream.equals(body)) {
            reader = new BufferedReader(
                    new InputStreamReader(stream, Objects.requireNonNullElse(getCharacterEncoding(), "ISO-8859-1")));
        }
        return reader;
    }
}
