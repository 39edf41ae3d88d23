package io.locker.kubernetes;

/** Starts the threads of watches and plugins, which inherit no thread-local values from the caller that starts them. */
final class Daemons {
    private Daemons() {}

    static void start(String purpose, Runnable task) {
        Thread thread = new Thread(null, task, "locker-kubernetes-" + purpose, 0, false);
        thread.setDaemon(true);
        thread.start();
    }
}
