package io.locker.spring.mvc;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Enumeration;
import java.util.Map;
import org.springframework.web.multipart.MultipartRequest;

/**
 * The container has refused a form that Locker parsed ahead of a lock. Tomcat says so only once, and would then let the
 * handler run without the form's parameters.
 */
@SuppressWarnings("serial") // serializable only by inheritance
final class FormRefusedException extends RuntimeException {
    final RuntimeException refusal;

    private FormRefusedException(RuntimeException refusal) {
        super(refusal);
        this.refusal = refusal;
    }

    /** Returns the request with its form parsed. Spring's multipart request has an exception of its own. */
    static ServletRequest parse(ServletRequest request) {
        try {
            request.getParameterMap();
            return request;
        } catch (RuntimeException e) {
            throw request instanceof MultipartRequest ? e : new FormRefusedException(e);
        }
    }

    /** Returns a request that repeats the refusal when binding asks for parameters. */
    HttpServletRequest repeatIn(HttpServletRequest request) {
        return new HttpServletRequestWrapper(request) {
            @Override
            public String getParameter(String name) {
                throw refusal;
            }

            @Override
            public String[] getParameterValues(String name) {
                throw refusal;
            }

            @Override
            public Enumeration<String> getParameterNames() {
                throw refusal;
            }

            @Override
            public Map<String, String[]> getParameterMap() {
                throw refusal;
            }
        };
    }
}
