package program;

import java.util.ArrayList;
import java.util.List;
import org.springframework.context.support.GenericApplicationContext;

/** Checks the styles that its arguments name. Those that are beans share a context, which saves most of the time. */
public final class Main {
    private Main() {}

    public static void main(String[] styles) throws Exception {
        List<Class<?>> beans = new ArrayList<>();
        List<Class<?>> standalone = new ArrayList<>();
        for (String name : styles) {
            Class<?> style = Class.forName("program." + name);
            (Standalone.class.isAssignableFrom(style) ? standalone : beans).add(style);
        }
        // The context starts first, so that its jobs' first ticks come while the other styles run.
        try (GenericApplicationContext shared = beans.isEmpty() ? null : Contexts.start(beans.toArray(Class[]::new))) {
            for (Class<?> style : standalone) {
                ((Standalone) style.getDeclaredConstructor().newInstance()).check();
            }
            for (Class<?> style : beans) {
                ((Style) shared.getBean(style)).check(shared);
            }
        }
    }
}
