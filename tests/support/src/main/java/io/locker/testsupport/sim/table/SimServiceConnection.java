package io.locker.testsupport.sim.table;

import io.locker.api.BackendUnavailableException;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceConnector.ServiceConnection;
import io.locker.service.ServiceConnector.ServiceListener;
import io.locker.service.ServiceMessage;
import io.locker.testsupport.sim.world.NetworkLink;
import io.locker.testsupport.sim.world.OrderedDelivery;
import java.util.List;
import java.util.Optional;

/**
 * One connection between a process and the service. What is said arrives in order and once, or the line is dead: what
 * was on its way still arrives, and each side finds out by itself.
 */
final class SimServiceConnection implements ServiceListener {
    private final ServiceWorld world;
    private final ServiceClientProcess process;
    private final OrderedDelivery out;
    private final OrderedDelivery in;
    private Optional<ServiceConnection> service = Optional.empty();
    private boolean deadOut;
    private boolean deadIn;

    SimServiceConnection(ServiceWorld world, ServiceClientProcess process) {
        this.world = world;
        this.process = process;
        out = new OrderedDelivery(world.timeline(), Runnable::run);
        in = new OrderedDelivery(world.timeline(), process.host()::run);
    }

    /** Reaches the service; false if nobody there serves. */
    boolean open() {
        service = world.service().connect(this);
        return service.isPresent();
    }

    /** The process says something. */
    void send(List<ServiceCall> calls) {
        long fate = deadOut ? NetworkLink.NEVER : process.link().fate(true);
        if (fate == NetworkLink.NEVER) {
            deadOut = true;
            noticeLater();
        } else {
            out.after(fate, () -> service.ifPresent(there -> there.send(calls)));
        }
    }

    /** The process hangs up: the service hears of it later, or never. */
    void hangUp() {
        long fate = process.link().fate(true);
        if (fate != NetworkLink.NEVER) {
            out.after(fate, () -> service.ifPresent(ServiceConnection::close));
        }
    }

    @Override
    public void heard(List<ServiceMessage> words) {
        say(() -> process.heard(this, words));
    }

    @Override
    public void ended(BackendUnavailableException why) {
        say(() -> process.ended(this));
    }

    private void say(Runnable what) {
        long fate = deadIn ? NetworkLink.NEVER : process.link().fate(false);
        if (fate == NetworkLink.NEVER) {
            deadIn = true;
            noticeLater();
        } else {
            in.after(fate, what);
        }
    }

    private void noticeLater() {
        process.host().after(world.scenario().times().timeout(), () -> process.ended(this));
    }
}
