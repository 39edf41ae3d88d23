package io.locker.server.remote;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceConnector;
import io.locker.service.ServiceMessage;
import io.locker.testkit.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A listener that records the messages it receives. */
final class RecordingServiceListener implements ServiceConnector.ServiceListener {
    private final List<ServiceMessage> messages = new CopyOnWriteArrayList<>();
    private final List<BackendUnavailableException> ends = new CopyOnWriteArrayList<>();

    @Override
    public void heard(List<ServiceMessage> said) {
        messages.addAll(said);
    }

    @Override
    public void ended(BackendUnavailableException why) {
        ends.add(why);
    }

    List<ServiceMessage> messages() {
        return messages;
    }

    List<BackendUnavailableException> ends() {
        return ends;
    }

    ServiceMessage message(int index) {
        Await.until("word " + index + " comes", () -> messages.size() > index);
        return messages.get(index);
    }

    BackendUnavailableException end() {
        Await.until("the line ends", () -> !ends.isEmpty());
        return ends.get(0);
    }
}
