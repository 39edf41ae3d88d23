package io.locker.canary.client;

import io.locker.canary.RootType;

public final class ImportsRoot {

    RootType door() {
        return new RootType();
    }
}
