package program;

import io.locker.guards.MemoryTokens;
import io.locker.guards.http.ServletGuard;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** The guard of a servlet. */
final class InServlets implements Standalone {
    @Override
    public void check() throws Exception {
        ServletContainerInitializer application = (classes, context) -> {
            context.addFilter("guard", new ServletGuard(new MemoryTokens(), request -> "stock", Expect.PATIENCE))
                    .addMappingForUrlPatterns(null, true, "/*");
            context.addServlet("stock", new Stock()).addMapping("/");
        };
        try (ServletContainer container = new ServletContainer(application)) {
            Main.checkServer(container.port());
        }
    }

    private static final class Stock extends HttpServlet {
        @Override
        protected void doPost(HttpServletRequest request, HttpServletResponse response) {
            response.setStatus(204);
        }
    }
}
