package program;

import org.springframework.context.ApplicationContext;

/** A style that is a configuration class. */
public interface Style {
    void check(ApplicationContext context) throws Exception;
}
