package io.locker.quarkus;

import jakarta.transaction.Transactional;

/** The right line that the guide shows beside a wrong one. It is compiled, and not run. */
record Snippets(Stock stock) {

    interface Stock {
        void add(String name);
    }

    // region callers-transaction
    @Locked("stock/{name}")
    @Transactional
    void order(String name) {
        stock.add(name);
    }
    // endregion
}
