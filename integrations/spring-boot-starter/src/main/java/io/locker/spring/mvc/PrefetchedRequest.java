package io.locker.spring.mvc;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StreamUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** A request whose body has been received. It replays the bytes, and then a failure of the transfer. */
final class PrefetchedRequest extends HttpServletRequestWrapper {
    /** Bounds the memory of a waiting request. The rest of a longer body arrives under the lock. */
    private static final int MAX_BYTES = 16 << 20;

    /** New attributes would not share the request's scoped beans, or be inherited, so the existing ones are changed. */
    private static final @Nullable Field CURRENT_REQUEST =
            ReflectionUtils.findField(ServletRequestAttributes.class, "request");

    private final Body body;
    private @Nullable BufferedReader reader;

    private PrefetchedRequest(HttpServletRequest request) throws IOException {
        super(request);
        body = new Body(request.getInputStream());
    }

    static HttpServletRequest of(HttpServletRequest request) {
        try {
            return new PrefetchedRequest(request);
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
    static HttpServletRequest replaceCurrent(HttpServletRequest request) {
        Field field = CURRENT_REQUEST;
        boolean announced = request.getContentLengthLong() > 0
                || request.getHeader("Transfer-Encoding") != null
                || (request.getContentLengthLong() < 0 && request.getContentType() != null);
        if (!announced
                || field == null
                || !field.trySetAccessible()
                || !(RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current)) {
            return request;
        }
        HttpServletRequest received = of(request);
        ReflectionUtils.setField(field, current, received);
        return received;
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

    private static final class Body extends ServletInputStream {
        private final ByteArrayInputStream start;
        private final ServletInputStream rest;
        private @Nullable Exception failure;
        private boolean touched;

        Body(ServletInputStream stream) {
            rest = stream;
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            try {
                StreamUtils.copyRange(stream, received, 0, MAX_BYTES - 1);
            } catch (IOException | RuntimeException e) {
                failure = e;
            }
            start = new ByteArrayInputStream(received.toByteArray());
        }

        private InputStream source() throws IOException {
            touched = true;
            if (start.available() > 0) {
                return start;
            }
            if (failure instanceof IOException broken) {
                throw broken;
            }
            if (failure instanceof RuntimeException refused) {
                throw refused;
            }
            return rest;
        }

        @Override
        public int read() throws IOException {
            return source().read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return source().read(buffer, offset, length);
        }

        @Override
        public int available() throws IOException {
            return start.available() > 0 ? start.available() : rest.available();
        }

        @Override
        public boolean isFinished() {
            return start.available() == 0 && rest.isFinished();
        }

        @Override
        public boolean isReady() {
            return start.available() > 0 || rest.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
            rest.setReadListener(listener);
        }
    }
}
