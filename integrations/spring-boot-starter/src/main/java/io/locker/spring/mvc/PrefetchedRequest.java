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
import org.jspecify.annotations.Nullable;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** A request whose body has been received. */
final class PrefetchedRequest extends HttpServletRequestWrapper {
    /** New attributes would not share the request's scoped beans, or be inherited, so the existing ones are changed. */
    private static final PrivateField CURRENT_REQUEST = new PrivateField(ServletRequestAttributes.class, "request");

    private final ReceivedBody body;
    private @Nullable BufferedReader reader;

    private PrefetchedRequest(HttpServletRequest request, MethodWarnings warnings) throws IOException {
        super(request);
        body = new ReceivedBody(request.getInputStream(), warnings);
    }

    static HttpServletRequest of(HttpServletRequest request, MethodWarnings warnings) {
        try {
            return new PrefetchedRequest(request, warnings);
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
        if (!CURRENT_REQUEST.holds(current, current.getRequest())) {
            warnings.warn(
                    "@Locked cannot receive a body ahead of the lock with this version of Spring, so a slow client can"
                            + " hold the lock. Set maxHold, or upgrade Locker.",
                    "field=" + CURRENT_REQUEST);
            return request;
        }
        HttpServletRequest received = of(request, warnings);
        CURRENT_REQUEST.set(current, received);
        return received;
    }

    /** Deletes the file of a long body, unless an asynchronous handler may still read it. */
    static void discard(HttpServletRequest request) throws IOException {
        if (request instanceof PrefetchedRequest received && !request.isAsyncStarted()) {
            received.body.deleteFile();
        }
    }

    /** A filter may have made the body repeatable. Later readers then get a new stream from it. */
    @Override
    public ServletInputStream getInputStream() throws IOException {
        ServletInputStream stream = body.touched ? super.getInputStream() : body.rest;
        return stream.equals(body.rest) ? body : stream;
    }

    @Override
    public BufferedReader getReader() throws IOException {
        ServletInputStream stream = getInputStream();
        if (reader == null || !stream.equals(body)) {
            reader = new BufferedReader(
                    new InputStreamReader(stream, Objects.requireNonNullElse(getCharacterEncoding(), "ISO-8859-1")));
        }
        return reader;
    }
}
