package io.locker.spring;

import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.method.HandlerMethod;

/** A request whose body has been received, so that a slow client does not hold a lock while it sends. */
final class PrefetchedRequest extends HttpServletRequestWrapper {
    /** Bounds the memory of a waiting request. The rest of a longer body arrives under the lock. */
    private static final int MAX_BYTES = 1 << 20;

    private final Body body;

    private PrefetchedRequest(HttpServletRequest request) {
        super(request);
        try {
            body = new Body(request.getInputStream());
        } catch (IOException e) {
            // Spring MVC's own type for this failure, which applications handle as a bad request.
            throw new HttpMessageNotReadableException(
                    "The body of the request could not be read.", e, new ServletServerHttpRequest(request));
        }
    }

    /** Receives what Spring MVC would read for the handler's arguments, unless the handler may read it itself. */
    static HttpServletRequest of(HttpServletRequest request, HandlerMethod handler) {
        List<MethodParameter> parameters = List.of(handler.getMethodParameters());
        if (parameters.stream().anyMatch(each -> isOneOf(each, ServletRequest.class, InputStream.class, Reader.class))
                || parameters.stream()
                        .allMatch(each -> each.hasParameterAnnotation(PathVariable.class)
                                || each.hasParameterAnnotation(RequestHeader.class))) {
            return request;
        }
        if (String.valueOf(request.getContentType()).matches("(?i)(application/x-www-form-urlencoded|multipart/).*")) {
            request.getParameterMap();
            return request;
        }
        return parameters.stream()
                        .anyMatch(each ->
                                each.hasParameterAnnotation(RequestBody.class) || isOneOf(each, HttpEntity.class))
                ? new PrefetchedRequest(request)
                : request;
    }

    private static boolean isOneOf(MethodParameter parameter, Class<?>... types) {
        return Stream.of(types).anyMatch(type -> type.isAssignableFrom(parameter.getParameterType()));
    }

    /** A filter may have made the body repeatable, so later readers get the stream of the wrapped request. */
    @Override
    public ServletInputStream getInputStream() throws IOException {
        return body.start.available() > 0 ? body : super.getInputStream();
    }

    private static final class Body extends ServletInputStream {
        private final ByteArrayInputStream start;
        private final ServletInputStream rest;

        Body(ServletInputStream stream) throws IOException {
            start = new ByteArrayInputStream(stream.readNBytes(MAX_BYTES));
            rest = stream;
        }

        @Override
        public int read() throws IOException {
            return start.available() > 0 ? start.read() : rest.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            return start.available() > 0 ? start.read(buffer, offset, length) : rest.read(buffer, offset, length);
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
