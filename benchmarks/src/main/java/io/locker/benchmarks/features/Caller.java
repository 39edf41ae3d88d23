package io.locker.benchmarks.features;

/** A client that uses features through one interface. Only one thread may use it. */
interface Caller extends AutoCloseable {

    /**
     * What a caller is opened with.
     *
     * @param address the address of the backend, or the URL of the lock server's HTTP API
     * @param database the JDBC URL of the database for guarded writes
     * @param job the prefix of the names of this caller's jobs
     */
    record Setup(String address, String database, String job) {}

    /** Makes a call, and returns when it has ended and holds no lock. */
    void perform(Call call) throws Exception;

    @Override
    void close();
}
