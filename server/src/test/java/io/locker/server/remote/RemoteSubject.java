package io.locker.server.remote;

import io.locker.service.ServiceConnector;
import io.locker.testkit.Await;
import io.locker.testkit.ServiceContract.ServiceSubject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** One test's view of a cluster that several tests share. */
public final class RemoteSubject implements ServiceSubject {
    private final String uri;
    private final List<ServiceConnector> clients = new CopyOnWriteArrayList<>();

    /** Creates a subject for the cluster at the given address. */
    public RemoteSubject(String uri) {
        this.uri = uri;
    }

    @Override
    public ServiceConnector open() {
        ServiceConnector client = RemoteTestSupport.open(uri, Await.SOON);
        clients.add(client);
        return client;
    }

    @Override
    public void close() {
        clients.forEach(ServiceConnector::close);
    }
}
