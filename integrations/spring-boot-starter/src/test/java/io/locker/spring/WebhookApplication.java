package io.locker.spring;

import io.locker.test.TestLocker;
import jakarta.servlet.http.HttpServletRequest;
import java.beans.PropertyEditorSupport;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.format.FormatterRegistry;
import org.springframework.http.HttpEntity;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RequestPart;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.multipart.support.StandardServletMultipartResolver;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.support.RequestContextUtils;

/** Handlers that take a request in many ways, and answer with what they got. They run with or without the starter. */
@EnableWebMvc
class WebhookApplication implements WebMvcConfigurer, HandlerMethodArgumentResolver {
    /** The handlers whose answer must not depend on the lock. */
    static final List<String> HANDLERS = List.of(
            "body",
            "validated",
            "entity",
            "bodyThenName",
            "nameThenBody",
            "bodyAndRequest",
            "parameters",
            "form",
            "part",
            "stream",
            "request",
            "injected",
            "signed",
            "read",
            "signedThenName",
            "userThenName",
            "signedName",
            "ticket",
            "chained",
            "userThenForm",
            "userThenBody");

    @Retention(RetentionPolicy.RUNTIME)
    @interface Custom {
        String value();
    }

    public record Payment(String paid, String note) {}

    record Account(boolean held) {}

    abstract static class Handlers {
        @RequestMapping("/body/{id}")
        @Locked("hook/#{#id}")
        public String body(@PathVariable int id, @RequestBody(required = false) String body) {
            return describe(body);
        }

        @RequestMapping("/validated/{id}")
        @Locked("hook/#{#id}")
        public String validated(@PathVariable int id, @Validated @RequestBody(required = false) String body) {
            return describe(body);
        }

        @RequestMapping("/entity/{id}")
        @Locked("hook/#{#id}")
        public String entity(@PathVariable int id, HttpEntity<String> body) {
            return describe(body.getBody());
        }

        @RequestMapping("/bodyThenName/{id}")
        @Locked("hook/#{#id}")
        public String bodyThenName(
                @RequestBody(required = false) String body, @RequestParam(defaultValue = "7") String id) {
            return describe(body, id);
        }

        @RequestMapping("/nameThenBody/{id}")
        @Locked("hook/#{#id}")
        public String nameThenBody(@RequestParam String id, @RequestBody(required = false) String body) {
            return describe(id, body);
        }

        @RequestMapping("/bodyAndRequest/{id}")
        @Locked("hook/#{#id}")
        public String bodyAndRequest(@PathVariable int id, HttpServletRequest request, @RequestBody String body) {
            return describe(body, request.getParameter("paid"), request.getClass());
        }

        @RequestMapping("/parameters/{id}")
        @Locked("hook/#{#id}")
        public String parameters(@PathVariable int id, @RequestParam Map<String, String> all) {
            return describe(new TreeMap<>(all));
        }

        @RequestMapping("/form/{id}")
        @Locked("hook/#{#id}")
        public String form(@PathVariable int id, Payment payment) {
            return describe(payment);
        }

        @RequestMapping("/part/{id}")
        @Locked("hook/#{#id}")
        public String part(@PathVariable int id, @RequestPart("paid") String paid) {
            return describe(paid);
        }

        @RequestMapping("/stream/{id}")
        @Locked("hook/#{#id}")
        public String stream(InputStream body, @RequestParam String id) throws IOException {
            return describe(text(body), id);
        }

        @RequestMapping("/request/{id}")
        @Locked("hook/#{#id}")
        public String request(@PathVariable int id, HttpServletRequest request) throws IOException {
            return describe(request.getReader().lines().toList());
        }

        @RequestMapping("/injected/{id}")
        @Locked("hook/#{#id}")
        public String injected(@PathVariable int id, @Custom("held") String held) throws IOException {
            return describe(text(current().getInputStream()));
        }

        @RequestMapping("/signed/{id}")
        @Locked("hook/#{#id}")
        public String signed(@PathVariable int id, @Custom("stream") String body) {
            return describe(body);
        }

        @RequestMapping("/read/{id}")
        @Locked("hook/#{#id}")
        public String read(@PathVariable int id, @Custom("reader") String body) {
            return describe(body);
        }

        @RequestMapping("/signedThenName/{id}")
        @Locked("hook/#{#id}")
        public String signedThenName(@Custom("stream") String body, @RequestParam(defaultValue = "7") String id) {
            return describe(body, id);
        }

        @RequestMapping("/userThenName/{id}")
        @Locked("hook/#{#id}")
        public String userThenName(@Custom("held") String held, @RequestParam String id) {
            return describe(id);
        }

        @RequestMapping("/onlyFromModel/{id}")
        @Locked("hook/#{#tenant == 'null' ? null : #tenant}")
        public String onlyFromModel(@Custom("model") String tenant) {
            return describe(tenant);
        }

        @RequestMapping("/signedName/{id}")
        @Locked("hook/#{#id.length()}")
        public String signedName(@Custom("stream") String id) {
            return describe(id);
        }

        @RequestMapping("/ticket/{id}")
        @Locked("hook/#{#id}")
        public String ticket(@Custom("ticket") String id, @RequestBody(required = false) String body) {
            return describe(id, body);
        }

        @RequestMapping("/chained/{id}")
        @Locked("hook/#{#id}")
        public String chained(@Custom("stream") String body, @Custom("length") String id) {
            return describe(body, id);
        }

        @RequestMapping("/userThenForm/{id}")
        @Locked("hook/#{#user}")
        public String userThenForm(@Custom("user") String user, Payment payment) {
            return describe(payment);
        }

        @RequestMapping("/userThenBody/{id}")
        @Locked("hook/#{#user}")
        public String userThenBody(@Custom("user") String user, @RequestBody(required = false) String body) {
            return describe(body);
        }

        @RequestMapping("/digest/{id}")
        @Locked("hook/#{#id}")
        public String digest(@PathVariable int id, @RequestBody byte[] body) {
            return describe(body.length, Arrays.hashCode(body));
        }

        @RequestMapping("/heldInResolver/{id}")
        @Locked("hook/#{#id}")
        public String heldInResolver(@Custom("ticket") String id, @Custom("held") String held) {
            return describe(held);
        }

        @RequestMapping("/heldInConverter/{id}")
        @Locked("hook/#{#id}")
        public String heldInConverter(@PathVariable int id, @PathVariable("id") Account account) {
            return describe(account.held);
        }

        @RequestMapping("/heldInBinding/{id}")
        @Locked("hook/#{#id}")
        public String heldInBinding(@PathVariable int id, @RequestParam boolean probe) {
            return describe(probe);
        }

        @RequestMapping("/fromModel/{id}")
        @Locked("hook/#{#id}")
        public String fromModel(@Custom("model") String id) {
            return describe(id);
        }

        @InitBinder("probe")
        public void probe(WebDataBinder binder) {
            binder.registerCustomEditor(boolean.class, new PropertyEditorSupport() {
                @Override
                public void setAsText(String text) {
                    setValue(isHeld());
                }
            });
        }

        @ExceptionHandler
        public String failed(Exception e) {
            return describe(e.getClass());
        }
    }

    @RestController
    @RequestMapping("/bare")
    static class WithoutModel extends Handlers {}

    @RestController
    @RequestMapping("/model")
    static class WithModel extends Handlers {
        @ModelAttribute("tenant")
        public String tenant() {
            return "acme";
        }
    }

    @RestController
    @RequestMapping("/inspecting")
    static class WithModelFromRequest extends Handlers {
        @ModelAttribute("uri")
        public String uri(HttpServletRequest request) {
            return request.getRequestURI();
        }
    }

    @RestController
    @RequestMapping("/preparing")
    static class WithSideEffect extends Handlers {
        @ModelAttribute
        public void prepare() {
            current().setAttribute("resolved", "prepared;");
        }
    }

    private static HttpServletRequest current() {
        return ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest();
    }

    private static boolean isHeld() {
        return Objects.requireNonNull(RequestContextUtils.findWebApplicationContext(current()))
                .getBean(TestLocker.class)
                .isLocked("hook/7");
    }

    private static String text(InputStream body) throws IOException {
        return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }

    private static String describe(@Nullable Object... values) {
        return Arrays.toString(values) + " resolved=" + current().getAttribute("resolved");
    }

    @Bean
    StandardServletMultipartResolver multipartResolver() {
        return new StandardServletMultipartResolver();
    }

    @Override
    public void addFormatters(FormatterRegistry registry) {
        registry.addConverter(String.class, Account.class, id -> new Account(isHeld()));
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return parameter.hasParameterAnnotation(Custom.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer container,
            NativeWebRequest web,
            @Nullable WebDataBinderFactory binders)
            throws IOException {
        HttpServletRequest request = Objects.requireNonNull(web.getNativeRequest(HttpServletRequest.class));
        String kind = Objects.requireNonNull(parameter.getParameterAnnotation(Custom.class))
                .value();
        request.setAttribute("resolved", Objects.toString(request.getAttribute("resolved"), "") + kind + ";");
        return switch (kind) {
            case "stream" -> {
                String body = text(request.getInputStream());
                request.setAttribute("length", body.length());
                yield body;
            }
            case "reader" -> request.getReader().lines().toList().toString();
            case "length" -> String.valueOf(request.getAttribute("length"));
            case "ticket" -> Objects.requireNonNull(request.getParameter("id"));
            case "user" -> "7";
            case "model" ->
                String.valueOf(Objects.requireNonNull(container).getModel().get("tenant"));
            default -> String.valueOf(isHeld());
        };
    }
}
