package program;

import io.locker.Locker;
import io.locker.api.Hold;
import io.locker.spring.Locked;
import java.util.Map;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** Handlers of Spring MVC that lock before their body or form is bound. */
final class MvcHandlers implements Standalone {
    @EnableWebMvc
    @RestController
    static class Orders {
        @Autowired
        private Locker locker;

        @PostMapping("/body/{id}")
        @Locked("order/#{#id}")
        public String body(@PathVariable String id, @RequestBody String item, Hold hold) {
            return item + " " + Expect.stateOf(locker, hold.name().value());
        }

        @PostMapping("/form")
        @Locked("order/#{#item}")
        public String form(@RequestParam String item) {
            return Expect.stateOf(locker, "order/" + item);
        }
    }

    @Override
    public void check() throws Exception {
        try (GenericWebApplicationContext context = new GenericWebApplicationContext();
                ServletContainer container = new ServletContainer((classes, servlets) -> {
                    context.setServletContext(servlets);
                    Contexts.start(context, Map.of("locker.at", "memory:"), Orders.class);
                    servlets.addServlet("spring", new DispatcherServlet(context))
                            .addMapping("/");
                })) {
            Expect.equal("200 tea held", Http.post(container.port(), "/body/1", "tea", "Content-Type", "text/plain"));
            Expect.equal("200 held", Http.post(container.port(), "/form", "item=tea"));
        }
    }
}
