package io.locker.canary.memory;

import io.locker.canary.client.ImportsRoot;

final class ImportsSibling {

    ImportsRoot neighbour() {
        return new ImportsRoot();
    }
}
