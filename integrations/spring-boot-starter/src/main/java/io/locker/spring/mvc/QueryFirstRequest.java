package io.locker.spring.mvc;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Serves the parameters in the name of a lock from the query string. Asking the container for any parameter would use
 * up a form that the application may want to read raw.
 */
final class QueryFirstRequest extends HttpServletRequestWrapper {
    private final boolean mayParseForm;

    /** Takes whether to look in the form for a parameter that the query lacks. */
    QueryFirstRequest(HttpServletRequest request, boolean mayParseForm) {
        super(request);
        this.mayParseForm = mayParseForm;
    }

    private Map<String, String[]> query() {
        Map<String, String[]> values = new LinkedHashMap<>();
        for (String pair : StringUtils.tokenizeToStringArray(getQueryString(), "&")) {
            String[] parts = pair.split("=", 2);
            String value = parts.length == 2 ? URLDecoder.decode(parts[1], StandardCharsets.UTF_8) : "";
            values.compute(
                    URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
                    (name, earlier) -> StringUtils.addStringToArray(earlier, value));
        }
        return values;
    }

    @Override
    public String @Nullable [] getParameterValues(String name) {
        String[] values = query().get(name);
        return values == null && mayParseForm
                ? FormRefusedException.parse(getRequest()).getParameterValues(name)
                : values;
    }

    @Override
    public @Nullable String getParameter(String name) {
        String[] values = getParameterValues(name);
        return values == null ? null : values[0];
    }

    @Override
    public Map<String, String[]> getParameterMap() {
        return mayParseForm ? FormRefusedException.parse(getRequest()).getParameterMap() : query();
    }
}
