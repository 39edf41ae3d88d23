package program;

import org.springframework.context.ApplicationContext;

/** A style that is a configuration class. */
public interface Style {
    void check(ApplicationContext context) throws Exception;

    /** A job whose task has no name in an earlier Spring, so that the starter must refuse it there. */
    interface SinceBoot34 extends Style {}
}
