package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.core.MethodParameter;
import org.springframework.format.FormatterRegistry;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.web.servlet.MvcResult;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.SessionAttribute;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Which steps of binding run under a handler's lock, in which order, and how often. */
@Tag("ci")
class LockedMvcTimingTest {
    @AutoClose
    private final GenericWebApplicationContext context = new GenericWebApplicationContext(new MockServletContext());

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    /** The steps of the last request. Those under the lock are in brackets. */
    private final List<String> steps = new ArrayList<>();

    /** Stands in for a thread-local value. */
    private @Nullable String tenant;

    @Retention(RetentionPolicy.RUNTIME)
    @interface Resolved {}

    public record Basket(int total) {}

    @EnableWebMvc
    static class Mvc {}

    class Web implements WebMvcConfigurer, HandlerMethodArgumentResolver {
        @Override
        public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
            resolvers.add(this);
        }

        @Override
        public void addFormatters(FormatterRegistry registry) {
            registry.addConverter(String.class, Long.class, text -> (long) step("number"));
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return parameter.hasParameterAnnotation(Resolved.class);
        }

        @Override
        public Object resolveArgument(
                MethodParameter parameter,
                @Nullable ModelAndViewContainer model,
                NativeWebRequest request,
                @Nullable WebDataBinderFactory binders) {
            String name = Objects.requireNonNull(parameter.getParameterName());
            step(name);
            switch (name) {
                case "login" -> tenant = "7";
                case "member" -> Objects.requireNonNull(tenant);
                case "cached" -> request.getAttribute("cache", NativeWebRequest.SCOPE_REQUEST);
                default -> {}
            }
            return "7";
        }
    }

    @ControllerAdvice(assignableTypes = Baskets.class)
    class Preparation {
        @ModelAttribute
        public void prepare(HttpServletResponse response) {
            step("prepare");
            tenant = "7";
            response.addHeader("Cache-Control", "no-store");
        }
    }

    @RestController
    class Baskets {
        @ModelAttribute
        public Basket basket() {
            return new Basket(step("load"));
        }

        @PostMapping("/add")
        @Locked("a/#{#member}")
        public String add(@ModelAttribute(binding = false) Basket basket, @Resolved String member, Model model) {
            return basket + " "
                    + model.asMap().keySet().stream()
                            .filter(key -> !key.contains("."))
                            .toList();
        }

        @PostMapping("/before")
        @Locked(value = "a/#{#user}", timing = LockTiming.BEFORE_BINDING)
        public void before(@Resolved String balance, @Resolved String user) {}
    }

    @RestController
    static class Accounts {
        @PostMapping("/session")
        @Locked("a/7")
        public void session(@SessionAttribute Basket basket) {}

        @PostMapping("/balance")
        @Locked("a/#{#user}")
        public void balance(@Resolved String balance, @Resolved String user) {}

        @PostMapping("/cached")
        @Locked("a/#{#cached}")
        public void cached(@Resolved String balance, @Resolved String cached) {}

        @PostMapping("/login")
        @Locked("a/#{#member}")
        public void login(@Resolved String login, @Resolved String member, @Resolved String balance) {}

        @PostMapping("/harmless")
        @Locked("a/#{#user}")
        public void harmless(@Resolved String user, @RequestParam Long total, HttpServletRequest request) {}

        @PostMapping("/forced")
        @Locked(value = "a/7", timing = LockTiming.BEFORE_BINDING)
        public void forced(@RequestParam Long total) {}

        @PostMapping("/named")
        @Locked("a/#{#basket.total}")
        public void named(Basket basket, @Resolved String balance) {}

        @PostMapping("/after")
        @Locked(value = "a/7", timing = LockTiming.AFTER_BINDING)
        public void after(@Resolved String balance) {}
    }

    @RestController
    static class Renaming {
        @ModelAttribute
        public void rename(HttpServletRequest request) {
            request.setAttribute("name", "after");
        }

        @PostMapping("/renamed")
        @Locked("#{#name}")
        public void renamed(@RequestAttribute String name) {
            throw new AssertionError("The handler has run.");
        }
    }

    @RestController
    static class Impossible {
        @PostMapping("/impossible")
        @Locked(value = "a/#{#basket.total}", timing = LockTiming.BEFORE_BINDING)
        public void named(Basket basket) {}
    }

    private int step(String name) {
        steps.add(context.getBean(TestLocker.class).isLocked("a/7") ? "(" + name + ")" : name);
        return steps.size();
    }

    private void start() {
        new AnnotatedBeanDefinitionReader(context)
                .register(TestLockerConfiguration.class, Mvc.class, LockerAutoConfiguration.class);
        context.registerBean(Web.class, Web::new);
        context.registerBean(Preparation.class, Preparation::new);
        context.registerBean(Baskets.class, Baskets::new);
        context.registerBean(Accounts.class, Accounts::new);
        context.refresh();
    }

    private MvcResult post(String path) throws Exception {
        if (!context.isActive()) {
            start();
        }
        steps.clear();
        tenant = null;
        var request = new MockHttpServletRequest("POST", path);
        request.setParameter("total", "7");
        request.setSession(new MockHttpSession() {
            @Override
            public @Nullable Object getAttribute(String name) {
                return name.equals("basket") ? new Basket(step("session")) : super.getAttribute(name);
            }
        });
        MvcResult result = MockMvcBuilders.webAppContextSetup(context)
                .build()
                .perform(servlet -> request)
                .andReturn();
        assertThat(result.getResolvedException()).isNull();
        assertThat(context.getBean(TestLocker.class).isLocked("a/7")).isFalse();
        return result;
    }

    private String stepsOf(String path) throws Exception {
        post(path);
        return String.join(" ", steps);
    }

    private void assertWarnedOnceOf(String method) {
        assertThat(warnings.all()).singleElement().asString().contains(method + " why=", "timing");
    }

    @Test
    void theModelIsLoadedUnderTheLockBesideAMethodWithoutAResult() throws Exception {
        assertThat(stepsOf("/add")).isEqualTo("prepare member (load)");
        var response = post("/add").getResponse();
        assertThat(response.getContentAsString()).isEqualTo("Basket[total=3] [basket]");
        assertThat(response.getHeaders("Cache-Control")).containsExactly("no-store");
        assertWarnedOnceOf("add");
    }

    @Test
    void aSessionAttributeIsReadUnderTheLock() throws Exception {
        assertThat(stepsOf("/session")).isEqualTo("(session)");
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void anEarlierResolverRunsUnderTheLock() throws Exception {
        assertThat(stepsOf("/balance")).isEqualTo("user (balance)");
        assertWarnedOnceOf("balance");
    }

    @Test
    void anAttributeThatNoEarlierResolverSetsDelaysTheLockOnce() throws Exception {
        assertThat(stepsOf("/cached")).isEqualTo("cached balance");
        assertThat(stepsOf("/cached")).isEqualTo("cached (balance)");
    }

    @Test
    void aResolverThatFailsAheadOfItsTurnIsRepeatedInTurn() throws Exception {
        assertThat(stepsOf("/login")).isEqualTo("member login member (balance)");
    }

    @Test
    void harmlessBindingPrecedesTheLockWithoutAWarning() throws Exception {
        assertThat(stepsOf("/harmless")).isEqualTo("user number");
        assertThat(warnings.all()).isEmpty();
    }

    @Test
    void aNameThatNeedsTheBindingGetsOneWarning() throws Exception {
        post("/named");
        assertThat(stepsOf("/named")).isEqualTo("balance");
        assertWarnedOnceOf("named");
    }

    @Test
    void theAttributeDecidesWithoutAWarning() throws Exception {
        assertThat(stepsOf("/before")).isEqualTo("user (prepare) (load) (balance)");
        assertThat(stepsOf("/forced")).isEqualTo("(number)");
        assertThat(stepsOf("/after")).isEqualTo("balance");
        assertThat(warnings.all()).isEmpty();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "before")
    void aRequestFailsIfBindingChangesTheName(@Nullable String before) {
        context.registerBean(Renaming.class);
        start();
        var request = new MockHttpServletRequest("POST", "/renamed");
        request.setAttribute("name", before);

        assertThatThrownBy(() ->
                        MockMvcBuilders.webAppContextSetup(context).build().perform(servlet -> request))
                .hasMessageContainingAll("Renaming.renamed", "timing = AFTER_BINDING", "after=[after]");
        assertThat(List.of("before", "after")).noneMatch(context.getBean(TestLocker.class)::isLocked);
    }

    @Test
    void aLockThatCannotPrecedeBindingStopsTheStart() {
        context.registerBean(Impossible.class);
        assertThatThrownBy(this::start).hasStackTraceContaining("timing = BEFORE_BINDING needs");
    }

    /** MockMvc leaves its request on the thread if a handler throws, and later tests share the thread. */
    @AfterEach
    void forgetTheRequest() {
        RequestContextHolder.resetRequestAttributes();
    }
}
