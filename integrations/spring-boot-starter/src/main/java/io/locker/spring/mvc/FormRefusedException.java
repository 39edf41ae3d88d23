package io.locker.spring.mvc;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.util.Enumeration;
import java.util.Map;

/**
 * The container has refused a form that the name of a lock needed. Tomcat says so only once, and would then let the
 * handler run without the form's parameters.
 */
@SuppressWarnings("serial") // serializable only by inheritance
final class FormRefusedException extends RuntimeException {
    private final RuntimeException refusal;

    FormRefusedException(RuntimeException refusal) {
        super(refusal);
        this.refusal = refusal;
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
