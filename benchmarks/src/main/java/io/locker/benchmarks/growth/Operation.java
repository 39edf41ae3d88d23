package io.locker.benchmarks.growth;

/**
 * An operation of the API, at any size.
 *
 * @param name its name on the command line and in the table
 */
record Operation(String name, Preparation preparation) {
    /** Does what is not measured. */
    interface Preparation {
        Work prepare(Stage stage) throws Exception;
    }

    /** Does what is measured. */
    interface Work {
        void run() throws Exception;
    }
}
