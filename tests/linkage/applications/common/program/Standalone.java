package program;

/** A style that sets up all that it needs. */
interface Standalone {
    void check() throws Exception;
}
