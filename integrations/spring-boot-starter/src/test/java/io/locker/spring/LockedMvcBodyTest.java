package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpEntity;
import org.springframework.http.MediaType;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.MappingJackson2HttpMessageConverter;
import org.springframework.http.converter.json.MappingJacksonValue;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.mock.web.DelegatingServletInputStream;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.mvc.method.annotation.AbstractMappingJacksonResponseBodyAdvice;
import org.springframework.web.util.ContentCachingRequestWrapper;

/** How much of a body Locker receives ahead of a handler's lock, where it keeps that, and who notices. */
@Tag("ci")
@Isolated
class LockedMvcBodyTest {
    private static final int ALLOWANCE = 16 << 20;
    private static final String JSON = "application/json";
    private static final byte[] ORDER = "{\"item\": \"pen\"}".getBytes(StandardCharsets.UTF_8);

    @AutoClose
    private static final AnnotationConfigWebApplicationContext CONTEXT = new AnnotationConfigWebApplicationContext();

    /** The steps of the last request that have got the filter's own wrapper. */
    private static final List<String> GOT_WRAPPER = new CopyOnWriteArrayList<>();

    private final TestLocker locks = CONTEXT.getBean(TestLocker.class);
    private final MockMvc mvc = MockMvcBuilders.webAppContextSetup(CONTEXT)
            .addFilter((request, response, chain) ->
                    chain.doFilter(new ContentCachingRequestWrapper((HttpServletRequest) request, 100), response))
            .build();

    public record Order(String item) {}

    record User() {}

    record Signed(int length) {}

    record Lazy(NativeWebRequest web) {}

    @RestController
    static class Orders {
        @PostMapping("/body")
        @Locked("stock")
        public int body(@RequestBody Order order) {
            return order.item().length();
        }

        @PostMapping("/optional")
        @Locked("stock")
        public int optional(@RequestBody Optional<Order> order) {
            return body(order.orElseThrow());
        }

        @PostMapping("/entity")
        @Locked("stock")
        public int entity(HttpEntity<Order> order) {
            return body(Objects.requireNonNull(order.getBody()));
        }

        @PostMapping("/user")
        @Locked("stock")
        public int user(User user, @RequestBody Order order) {
            return body(order);
        }

        @PostMapping("/bytes")
        @Locked("stock")
        public int bytes(@RequestBody byte[] body) {
            return Arrays.hashCode(body);
        }
    }

    @RestController
    static class Hooks {
        @PostMapping("/signed")
        @Locked("stock")
        public int signed(Signed body) {
            return body.length();
        }

        @PostMapping("/lazy")
        @Locked("stock")
        public int lazy(Lazy body) throws IOException {
            return lengthOf(body.web());
        }

        @PostMapping("/unread")
        @Locked("stock")
        public int unread(User user) {
            return 0;
        }
    }

    @ControllerAdvice(assignableTypes = Orders.class)
    static class BindingAdvice {
        @ModelAttribute("shop")
        public String shop(HttpServletRequest request) {
            note("model", request);
            return "north";
        }

        @InitBinder
        public void binder(HttpServletRequest request) {
            note("binder", request);
        }
    }

    @ControllerAdvice
    static class Audit extends AbstractMappingJacksonResponseBodyAdvice {
        @Override
        protected void beforeBodyWriteInternal(
                MappingJacksonValue body,
                MediaType type,
                MethodParameter result,
                ServerHttpRequest request,
                ServerHttpResponse response) {
            note("response", ((ServletServerHttpRequest) request).getServletRequest());
            note("current", ((ServletRequestAttributes) RequestContextHolder.currentRequestAttributes()).getRequest());
        }
    }

    @EnableWebMvc
    static class Web implements WebMvcConfigurer, HandlerMethodArgumentResolver {
        @Override
        public void configureMessageConverters(List<HttpMessageConverter<?>> converters) {
            converters.add(new ByteArrayHttpMessageConverter());
            converters.add(new MappingJackson2HttpMessageConverter(new ObjectMapper()));
        }

        @Override
        public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
            resolvers.add(this);
        }

        @Override
        public boolean supportsParameter(MethodParameter parameter) {
            return List.of(User.class, Signed.class, Lazy.class).contains(parameter.getParameterType());
        }

        @Override
        public Object resolveArgument(
                MethodParameter parameter,
                @Nullable ModelAndViewContainer model,
                NativeWebRequest web,
                @Nullable WebDataBinderFactory binders)
                throws Exception {
            if (parameter.getParameterType() == Lazy.class) {
                return new Lazy(web);
            }
            return parameter.getParameterType() == User.class ? new User() : new Signed(lengthOf(web));
        }
    }

    /** A body that arrives in pieces of an odd size, and counts its bytes. */
    private final class Upload extends InputStream {
        private final byte[] content;
        private volatile int sent;
        private volatile int sentUnderLock;

        Upload(byte[] content) {
            this.content = content;
        }

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public synchronized int read(byte[] buffer, int offset, int length) {
            int count = Math.min(Math.min(length, 5003), content.length - sent);
            System.arraycopy(content, sent, buffer, offset, count);
            sent += count;
            sentUnderLock += content.length < 1 << 20 && locks.isLocked("stock") ? count : 0;
            return count == 0 ? -1 : count;
        }

        MockHttpServletResponse postTo(String path, @Nullable String type) {
            ServletInputStream stream = new DelegatingServletInputStream(this) {
                @Override
                public int read(byte[] buffer, int offset, int length) {
                    return Upload.this.read(buffer, offset, length); // Spring's class would read single bytes
                }
            };
            var request = new MockHttpServletRequest("POST", path) {
                @Override
                public ServletInputStream getInputStream() {
                    return stream;
                }
            };
            request.addHeader("Transfer-Encoding", "chunked");
            request.setContentType(type);
            try {
                return mvc.perform(servlet -> request).andReturn().getResponse();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }
    }

    private static void note(String step, HttpServletRequest request) {
        if (request.getClass() == ContentCachingRequestWrapper.class) {
            GOT_WRAPPER.add(step);
        }
    }

    private static int lengthOf(NativeWebRequest web) throws IOException {
        HttpServletRequest request = Objects.requireNonNull(web.getNativeRequest(HttpServletRequest.class));
        return request.getInputStream().readAllBytes().length;
    }

    private static byte[] bytes(int length) {
        byte[] content = new byte[length];
        for (int at = 0; at < length; at++) {
            content[at] = (byte) (at % 251);
        }
        return content;
    }

    private static long usedHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    @BeforeAll
    static void start() {
        CONTEXT.setServletContext(new MockServletContext());
        CONTEXT.register(TestLockerConfiguration.class, Web.class, Orders.class, Hooks.class);
        CONTEXT.register(BindingAdvice.class, Audit.class, LockerAutoConfiguration.class);
        CONTEXT.refresh();
    }

    @AfterEach
    void forgetSteps() {
        GOT_WRAPPER.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/body", "/optional", "/entity", "/user"})
    void ofABodyThatNoConverterReadsOnlyTheFirstByteArrives(String path) {
        for (String type : Arrays.asList("text/csv", "nonsense", null)) {
            Upload upload = new Upload(bytes(100_000));
            assertThat(upload.postTo(path, type).getStatus()).as(type).isEqualTo(415);
            assertThat(upload.sent).as(type).isOne();
            assertThat(upload.sentUnderLock).as(type).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/body, 3, model binder response current",
        "/optional, 3, model binder response current",
        "/entity, 3, model response current",
        "/user, 3, model binder response current",
        "/signed, 15, response current",
        "/lazy, 15, response current",
        "/unread, 0, response"
    })
    void theBodyPrecedesTheLockAndAdviceGetsTheFiltersWrapper(String path, String answer, String steps)
            throws Exception {
        Upload upload = new Upload(ORDER);
        assertThat(upload.postTo(path, JSON).getContentAsString()).isEqualTo(answer);
        assertThat(upload.sent).isEqualTo(ORDER.length);
        assertThat(upload.sentUnderLock).isZero();
        assertThat(GOT_WRAPPER).contains(steps.split(" "));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8191, 8192, 8193, ALLOWANCE, ALLOWANCE + 8192, ALLOWANCE + 20_000})
    void aBodyOfAnyLengthIsReplayedExactly(int length) throws Exception {
        byte[] content = bytes(length);
        assertThat(new Upload(content).postTo("/bytes", "image/png").getContentAsString())
                .isEqualTo(String.valueOf(Arrays.hashCode(content)));
    }

    @Test
    void anUnreadBodyReturnsItsMemory() throws Exception {
        assertThat(new Upload(bytes(100_000)).postTo("/unread", JSON).getStatus())
                .isEqualTo(200);
        assertThat(new Upload(bytes(100_000)).postTo("/body", JSON).getStatus()).isEqualTo(400);
        Object left = ReflectionTestUtils.getField(Class.forName("io.locker.spring.mvc.ReceivedBody"), "MEMORY");
        assertThat(((Semaphore) Objects.requireNonNull(left)).availablePermits())
                .isEqualTo(ALLOWANCE);
    }

    @Test
    void waitingRequestsShareOneAllowanceOfMemory() throws Exception {
        byte[] content = bytes(ALLOWANCE / 2);
        List<Upload> uploads =
                Stream.generate(() -> new Upload(content)).limit(10).toList();
        long before = usedHeap();
        Hold busy = CONTEXT.getBean(Locker.class).lock("stock").acquire();
        List<CompletableFuture<MockHttpServletResponse>> answers = uploads.stream()
                .map(each -> CompletableFuture.supplyAsync(
                        () -> each.postTo("/bytes", "image/png"), task -> DaemonThreads.start("upload", task)))
                .toList();
        Await.until("all bodies have arrived", () -> uploads.stream().allMatch(each -> each.sent == content.length));
        long used = usedHeap() - before;
        busy.close();

        for (var answer : answers) {
            assertThat(Await.get(answer).getContentAsString()).isEqualTo(String.valueOf(Arrays.hashCode(content)));
        }
        assertThat(used).isLessThan(2L * ALLOWANCE);
    }

    /** MockMvc leaves its request on the thread if a handler throws, and later tests share the thread. */
    @AfterEach
    void forgetTheRequest() {
        RequestContextHolder.resetRequestAttributes();
    }
}
