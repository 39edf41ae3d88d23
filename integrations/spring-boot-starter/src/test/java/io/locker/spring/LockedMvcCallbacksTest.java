package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpEntity;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.MappingJackson2HttpMessageConverter;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;
import org.springframework.web.servlet.support.RequestContextUtils;

/** The application's validators and deserializers run under a handler's lock, and so do its constructors. */
@Tag("ci")
class LockedMvcCallbacksTest {
    private static final String ORDER = "{\"item\": \"pen\"}";
    private static final Validator VALIDATOR =
            Validator.forInstanceOf(Order.class, (order, errors) -> note("validator"));

    @AutoClose
    private final AnnotationConfigWebApplicationContext context = new AnnotationConfigWebApplicationContext();

    /** Stands in for that of Bean Validation, whose presence would change the other tests' applications. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Constraint {}

    @Constraint
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE_USE)
    @interface InStock {}

    public record Order(String item, String remark) {
        public Order {
            note("constructor");
        }
    }

    public record Cart(List<@InStock Order> orders) {}

    public record Line(
            @JsonDeserialize(converter = Lookup.class) String item) {}

    interface OrderMixIn {
        @JsonDeserialize(converter = Lookup.class)
        String item();
    }

    static class Lookup extends StdConverter<Object, String> {
        @Override
        public String convert(Object item) {
            note("deserializer");
            return item.toString();
        }
    }

    @RestController
    static class Orders {
        @PostMapping("/body")
        @Locked("stock")
        public void body(@RequestBody Order order) {}

        @PostMapping("/validBody")
        @Locked("stock")
        public void validBody(@Validated @RequestBody Order order) {}

        @PostMapping("/validForm")
        @Locked("stock")
        public void validForm(@Validated Order order) {}

        @PostMapping("/validCart")
        @Locked("stock")
        public void validCart(@Validated @RequestBody Cart cart) {}

        @PostMapping("/validParameter")
        @Locked("stock")
        public void validParameter(@RequestParam @InStock String item, Order order) {}

        @PostMapping("/lines")
        @Locked("stock")
        public void lines(HttpEntity<List<Line>> lines) {}
    }

    @EnableWebMvc
    static class Web implements WebMvcConfigurer {
        private final ObjectMapper mapper = new ObjectMapper();

        @Override
        public void configureMessageConverters(List<HttpMessageConverter<?>> converters) {
            converters.add(new MappingJackson2HttpMessageConverter(mapper));
        }
    }

    static class GlobalValidator implements WebMvcConfigurer {
        @Override
        public Validator getValidator() {
            return VALIDATOR;
        }
    }

    @ControllerAdvice
    static class BinderValidator {
        @InitBinder
        public void add(WebDataBinder binder) {
            binder.addValidators(VALIDATOR);
        }
    }

    @ControllerAdvice
    static class BodyAdvice extends RequestBodyAdviceAdapter {
        @Override
        public boolean supports(MethodParameter parameter, Type type, Class<? extends HttpMessageConverter<?>> reader) {
            note("advice");
            return true;
        }
    }

    /** Notes in the current request whether a step of binding runs under the lock. */
    private static void note(String step) {
        HttpServletRequest request =
                ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest();
        TestLocker locks = Objects.requireNonNull(RequestContextUtils.findWebApplicationContext(request))
                .getBean(TestLocker.class);
        request.setAttribute(step, locks.isLocked("stock"));
    }

    private void start(Class<?>... more) {
        context.setServletContext(new MockServletContext());
        context.register(TestLockerConfiguration.class, Web.class, Orders.class, LockerAutoConfiguration.class);
        List.of(more).forEach(context::register);
        context.refresh();
    }

    private boolean isLockedIn(String step, String path, String json) throws Exception {
        var request = new MockHttpServletRequest("POST", path);
        request.setParameter("item", "pen");
        request.setContentType("application/json");
        request.setContent(json.getBytes(StandardCharsets.UTF_8));
        var result = MockMvcBuilders.webAppContextSetup(context)
                .build()
                .perform(servlet -> request)
                .andReturn();
        assertThat(result.getResolvedException()).isNull();
        assertThat(context.getBean(TestLocker.class).isLocked("stock")).isFalse();
        return (Boolean) Objects.requireNonNull(request.getAttribute(step));
    }

    @Test
    void theConstructorOfAnArgumentRunsUnderTheLock() throws Exception {
        start();
        for (String path : List.of("/body", "/validBody", "/validForm")) {
            assertThat(isLockedIn("constructor", path, ORDER)).as(path).isTrue();
        }
    }

    @Test
    void aValidatorOfABinderRunsUnderTheLock() throws Exception {
        start(BinderValidator.class);
        assertValidatorRunsUnderTheLock();
    }

    @Test
    void theGlobalValidatorRunsUnderTheLock() throws Exception {
        start(GlobalValidator.class);
        assertValidatorRunsUnderTheLock();
    }

    private void assertValidatorRunsUnderTheLock() throws Exception {
        assertThat(isLockedIn("validator", "/validBody", ORDER)).isTrue();
        assertThat(isLockedIn("validator", "/validForm", "")).isTrue();
    }

    @Test
    void theLockPrecedesBindingThatChecksACustomConstraint() throws Exception {
        start();
        String cart = "{\"orders\": [" + ORDER + "]}";
        assertThat(isLockedIn("constructor", "/validCart", cart)).isTrue();
        assertThat(isLockedIn("constructor", "/validParameter", "")).isTrue();
    }

    @Test
    void aDeserializerInAnAnnotationRunsUnderTheLock() throws Exception {
        start();
        assertThat(isLockedIn("deserializer", "/lines", "[" + ORDER + "]")).isTrue();
    }

    @Test
    void aDeserializerInAModuleRunsUnderTheLock() throws Exception {
        start();
        context.getBean(Web.class)
                .mapper
                .registerModule(new SimpleModule()
                        .addDeserializer(
                                Order.class, new StdDelegatingDeserializer<>(new StdConverter<String, Order>() {
                                    @Override
                                    public Order convert(String item) {
                                        return new Order(new Lookup().convert(item), "");
                                    }
                                })));
        assertThat(isLockedIn("deserializer", "/body", "\"pen\"")).isTrue();
    }

    @Test
    void aDeserializerInAMixInRunsUnderTheLock() throws Exception {
        start();
        context.getBean(Web.class).mapper.addMixIn(Order.class, OrderMixIn.class);
        assertThat(isLockedIn("deserializer", "/body", ORDER)).isTrue();
    }

    @Test
    void bodyAdviceRunsUnderTheLock() throws Exception {
        start(BodyAdvice.class);
        assertThat(isLockedIn("advice", "/body", ORDER)).isTrue();
    }

    /** MockMvc leaves its request on the thread if a handler throws, and later tests share the thread. */
    @AfterEach
    void forgetTheRequest() {
        RequestContextHolder.resetRequestAttributes();
    }
}
