package io.locker.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.asyncDispatch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.locker.Locker;
import io.locker.api.AcquireOptions;
import io.locker.api.Hold;
import io.locker.api.LockLostException;
import io.locker.internal.concurrent.DaemonThreads;
import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.boot.LockerAutoConfiguration;
import io.locker.test.TestLocker;
import io.locker.test.TestLockerConfiguration;
import io.locker.testkit.Await;
import jakarta.persistence.EntityManager;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.propertyeditors.StringTrimmerEditor;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.RequestBuilder;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.support.RequestContextUtils;

/** Handlers of Spring MVC take their locks before binding. */
@Tag("ci")
class LockedJpaHandlerTest {
    @AutoClose
    private static final JpaApplication APPLICATION = new JpaApplication();

    @AutoClose
    private final LoggedWarnings warnings = new LoggedWarnings();

    @AutoClose
    private final AnnotationConfigWebApplicationContext context = start();

    private final MockMvc mvc = MockMvcBuilders.webAppContextSetup(context).build();
    private final TestLocker locks = context.getBean(TestLocker.class);

    @EnableWebMvc
    @EnableTransactionManagement
    static class Web {
        @Bean
        JpaTransactionManager transactionManager() {
            return new JpaTransactionManager(APPLICATION.factory);
        }
    }

    @RestController
    static class Baskets {
        private final EntityManager entities = APPLICATION.entities;

        // region handler
        @ModelAttribute
        public Basket basket(@PathVariable int id) {
            return entities.find(Basket.class, id);
        }

        @PostMapping("/baskets/{id}/add")
        @Locked("basket/#{#id}")
        @Transactional
        public void add(@PathVariable int id, @ModelAttribute(binding = false) Basket basket) {
            basket.total++;
            entities.merge(basket);
        }
        // endregion

        @PostMapping("/baskets/{id}/late")
        @Locked("basket/#{#p0 != null}")
        public void namedByEntity(@ModelAttribute Basket basket) {}

        @PostMapping("/baskets/{id}/intercepted")
        @Locked("baskets")
        public void intercepted(@RequestAttribute Basket basket) {}
    }

    static class BasketService {
        private final EntityManager entities = APPLICATION.entities;

        // region load-before-lock
        @Locked("basket/#{#id}")
        @Transactional
        public void addOne(int id, Basket basket) {
            basket.total++; // WRONG: the caller has loaded the basket before the lock
            entities.merge(basket);
        }
        // endregion

        // region lock-before-load
        @Locked("basket/#{#id}")
        @Transactional
        public void addOne(int id) {
            entities.find(Basket.class, id).total++;
        }
        // endregion
    }

    /** Spring Security's web module is missing, so MVC creates the user from the request's parameters. */
    public record User(int id) {}

    /** Each handler answers whether the lock {@code a/7} was held while the model was built. */
    @RestController
    static class Probes {
        private final TestLocker locks;

        Probes(TestLocker locks) {
            this.locks = locks;
        }

        @InitBinder
        public void trim(WebDataBinder binder) {
            binder.registerCustomEditor(String.class, new StringTrimmerEditor(false));
        }

        @ModelAttribute("held")
        public String held(HttpServletRequest request) {
            boolean held = locks.isLocked("a/7");
            if (request.getParameter("break") != null) {
                Hold hold = Objects.requireNonNull(RequestContextUtils.findWebApplicationContext(request))
                        .getBean(CurrentHolds.class)
                        .get("a/7");
                locks.breakLock("a/7");
                Await.loss(hold);
            }
            return String.valueOf(held);
        }

        @PostMapping("/converted")
        @Locked("#{#p0}/#{#p1}")
        public String converted(
                @RequestHeader("kind") String kind,
                @RequestParam(name = "id", defaultValue = "7") long id,
                @ModelAttribute("held") String held) {
            return held;
        }

        @PostMapping("/own")
        @Locked("a/#{#user.id}")
        public String own(@AuthenticationPrincipal User user, @ModelAttribute("held") String held) {
            return held;
        }

        @PostMapping("/several")
        @Locked(all = "a/#{#p0}")
        public String several(@RequestParam("ids") List<Integer> ids, @ModelAttribute("held") String held) {
            return held;
        }

        @PostMapping("/once")
        @Locked(value = "a/7", holdAtLeast = "1h", onBusy = OnBusy.FALLBACK, fallback = "busy")
        public String once(@RequestParam("count") int count, @ModelAttribute("held") String held) {
            return held;
        }

        public String busy(int count, String held) {
            return "busy " + count;
        }

        @PostMapping("/future")
        @Locked("a/7")
        public CompletableFuture<String> future(
                @RequestAttribute("work") CompletableFuture<?> work, @ModelAttribute("held") String held) {
            return work.thenApply(done -> held);
        }

        @PostMapping("/body")
        @Locked("a/7")
        public String body(@RequestBody String body, @ModelAttribute("held") String held) {
            return held + body;
        }
    }

    private static AnnotationConfigWebApplicationContext start() {
        APPLICATION.resetRows();
        var context = new AnnotationConfigWebApplicationContext();
        context.setServletContext(new MockServletContext());
        context.register(
                TestLockerConfiguration.class, Web.class, Baskets.class, Probes.class, LockerAutoConfiguration.class);
        context.register(BasketService.class);
        context.refresh();
        return context;
    }

    /** The builder's own methods have other signatures in Spring 7. */
    private static RequestBuilder postWith(String uri, Consumer<MockHttpServletRequest> change) {
        return servlet -> {
            MockHttpServletRequest request = post(uri).buildRequest(servlet);
            change.accept(request);
            return request;
        };
    }

    private MockHttpServletResponse send(RequestBuilder request) throws Exception {
        return mvc.perform(request).andReturn().getResponse();
    }

    private String answer(RequestBuilder request) throws Exception {
        return send(request).getContentAsString();
    }

    @Test
    void onlyAMethodThatLoadsUnderItsLockSeesThePreviousWrite() {
        BasketService service = context.getBean(BasketService.class);
        Basket detached = APPLICATION.entities.find(Basket.class, 1);
        APPLICATION.anotherWriter("update basket set total = 5");

        service.addOne(1);
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(6);
        service.addOne(1, detached);
        assertThat(APPLICATION.number("select total from basket where id = 1")).isOne();
        assertThat(warnings.containing("merges a detached argument")).hasSize(1);
    }

    /** A third of the requests have no open view, and a third occupy a connection while they wait. */
    @Test
    void concurrentRequestsLoseNoUpdateOfTheirArgument() throws Exception {
        List<FutureTask<Integer>> requests = new ArrayList<>();
        for (int at = 0; at < 24; at++) {
            var request = new FutureTask<>(() -> send(post("/baskets/1/add")).getStatus());
            Runnable connected = () -> {
                APPLICATION.entities.find(Customer.class, 3);
                request.run();
            };
            Runnable inView = at % 3 == 1 ? connected : request;
            DaemonThreads.start("request", at % 3 == 0 ? request : () -> APPLICATION.inView(inView));
            requests.add(request);
        }
        for (var request : requests) {
            assertThat(Await.get(request)).isEqualTo(200);
        }
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(24);
    }

    @Test
    void waitersThatOccupyThePoolDoNotStarveTheBinding() throws Exception {
        CompletableFuture<Void> holderHasTheLock = new CompletableFuture<>();
        var requests = Stream.generate(() ->
                        new FutureTask<>(() -> send(post("/baskets/1/add")).getStatus()))
                .limit(11)
                .toList();
        requests.subList(0, 10)
                .forEach(request -> DaemonThreads.start(
                        "waiter",
                        () -> APPLICATION.inView(() -> {
                            APPLICATION.entities.find(Customer.class, 3);
                            holderHasTheLock.join();
                            request.run();
                        })));
        Await.until(
                "the pool is occupied",
                () -> APPLICATION.pool.getHikariPoolMXBean().getActiveConnections() == 10);
        DaemonThreads.start("holder", () -> APPLICATION.inView(requests.get(10)));
        try {
            Await.until("the lock is held", () -> locks.isLocked("basket/1"));
        } finally {
            holderHasTheLock.complete(null);
        }
        for (var request : requests) {
            assertThat(Await.get(request)).isEqualTo(200);
        }
        assertThat(APPLICATION.number("select total from basket where id = 1")).isEqualTo(11);
    }

    @Test
    void theLockNameUsesTheConvertedRequestValues() throws Exception {
        assertThat(answer(postWith("/converted?id=0x7", request -> request.addHeader("kind", " a "))))
                .isEqualTo("true");
        assertThat(answer(postWith("/converted", request -> request.addHeader("kind", "a"))))
                .isEqualTo("true");
        assertThat(answer(post("/several?ids=8,007"))).isEqualTo("true");
        assertThat(send(postWith("/converted?id=x", request -> request.addHeader("kind", "a")))
                        .getStatus())
                .isEqualTo(400);
        assertThat(locks.isLocked("a/7")).isFalse();
    }

    @Test
    void aLockNamedAfterThePrincipalIsTakenBeforeModelBinding() throws Exception {
        assertThat(answer(post("/own?id=7"))).isEqualTo("true");
    }

    @Test
    void onlyAnEntityThatPrecedesTheLockGetsAWarning() throws Exception {
        assertThat(warnings.all()).hasSize(2);
        assertThat(send(post("/baskets/1/late")).getStatus()).isEqualTo(200);
        assertThat(send(post("/baskets/1/add")).getStatus()).isEqualTo(200);
        assertThat(warnings.all())
                .hasSize(2)
                .anyMatch(text -> text.endsWith("namedByEntity"))
                .anyMatch(text -> text.endsWith("intercepted"));
    }

    @Test
    void anInvalidRequestDoesNotUseUpTheMinimumHoldTime() throws Exception {
        assertThat(send(post("/once?count=x")).getStatus()).isEqualTo(400);
        assertThat(answer(post("/once?count=1"))).isEqualTo("true");
        assertThat(answer(post("/once?count=2"))).isEqualTo("busy 2");
    }

    @Test
    void aLossDuringBindingKeepsTheHandlerFromRunning() {
        assertThatThrownBy(() -> send(post("/several?ids=7,8&break=yes")))
                .cause()
                .isInstanceOfSatisfying(
                        LockLostException.class,
                        lost -> assertThat(lost.result()).isNull());
        assertThat(locks.isLocked("a/8")).isFalse();
    }

    @Test
    void aFutureKeepsTheLockButTheAsyncDispatchDoesNotTakeIt() throws Exception {
        CompletableFuture<String> work = new CompletableFuture<>();
        var started = mvc.perform(postWith("/future", request -> request.setAttribute("work", work)))
                .andReturn();
        assertThat(locks.isLocked("a/7")).isTrue();
        work.complete("done");
        try (Hold elsewhere =
                Await.get(context.getBean(Locker.class).lock("a/7").acquireAsync(AcquireOptions.defaults()))) {
            assertThat(answer(asyncDispatch(started))).isEqualTo("true");
            elsewhere.check();
        }
    }

    @Test
    void aBodyThatCannotBeReadIsABadRequest() throws Exception {
        Filter broken = (request, response, chain) -> chain.doFilter(
                new HttpServletRequestWrapper((HttpServletRequest) request) {
                    @Override
                    public ServletInputStream getInputStream() throws IOException {
                        throw new IOException("Not in GZIP format");
                    }
                },
                response);
        MockMvc filtered =
                MockMvcBuilders.webAppContextSetup(context).addFilter(broken).build();
        assertThat(filtered.perform(post("/body")).andReturn().getResponse().getStatus())
                .isEqualTo(400);
        assertThat(locks.isLocked("a/7")).isFalse();
    }

    @Test
    void theBodyIsReceivedBeforeTheLockIsTaken() throws Exception {
        List<Boolean> heldAtRead = new ArrayList<>();
        Filter watch = (request, response, chain) -> chain.doFilter(
                new HttpServletRequestWrapper((HttpServletRequest) request) {
                    @Override
                    public ServletInputStream getInputStream() throws IOException {
                        heldAtRead.add(locks.isLocked("a/7"));
                        return super.getInputStream();
                    }
                },
                response);
        MockMvc watched =
                MockMvcBuilders.webAppContextSetup(context).addFilter(watch).build();
        for (String body : List.of("short", "long!".repeat(300_000))) {
            assertThat(watched.perform(postWith(
                                    "/body", request -> request.setContent(body.getBytes(StandardCharsets.UTF_8))))
                            .andReturn()
                            .getResponse()
                            .getContentAsString())
                    .isEqualTo("true" + body);
        }
        assertThat(heldAtRead).containsExactly(false, false);
    }

    /** MockMvc leaves its request on the thread if a handler throws, and later tests share the thread. */
    @AfterEach
    void forgetTheRequest() {
        RequestContextHolder.resetRequestAttributes();
    }
}
