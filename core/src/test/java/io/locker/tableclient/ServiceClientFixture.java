package io.locker.tableclient;

import io.locker.api.BackendUnavailableException;
import io.locker.api.LockName;
import io.locker.protocol.BackendRequest;
import io.locker.protocol.ClaimUpdate;
import io.locker.protocol.LockOperation;
import io.locker.replica.ParticipantSettings;
import io.locker.service.ServiceCall;
import io.locker.service.ServiceMessage;
import io.locker.service.ServiceMessage.Response;
import io.locker.spi.StoreSessions.NewSession;
import io.locker.statemachine.Claim;
import io.locker.statemachine.ClaimId;
import io.locker.statemachine.ClaimOrigin;
import io.locker.statemachine.Command;
import io.locker.statemachine.Demand;
import io.locker.statemachine.LockTable;
import io.locker.statemachine.LockTable.CommandResult;
import io.locker.statemachine.StateMachineLimits;
import io.locker.tableclient.ServiceClient.AnsweredQuestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A service in a table and its clients, step by step, with a clock that is set. */
final class ServiceClientFixture {
    static final LockName LOCK = new LockName("orders/42");
    static final LockName OTHER = new LockName("orders/43");
    static final Duration LEASE = Duration.ofSeconds(10);
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    final List<Client> all = new ArrayList<>();
    final Map<String, Client> told = new HashMap<>();
    LockTable table = new LockTable(1_000, StateMachineLimits.defaults());
    long now = 1_000_000_000;

    Client join() {
        Client joined = new Client();
        all.add(joined);
        return joined;
    }

    /** Lets everybody do what there is to do, until there is nothing. */
    void settle() {
        boolean busy = true;
        while (busy) {
            busy = false;
            for (Client each : all) {
                busy |= each.step();
            }
        }
    }

    /** Lets time pass, a little at a time. */
    void pass(Duration span) {
        long end = now + span.toNanos();
        while (now < end) {
            now = Math.min(end, now + 5_000_000);
            settle();
        }
    }

    /** Applies a command, and tells those whom it concerns. */
    CommandResult apply(Command command) {
        CommandResult step = table.apply(now / 1_000, command);
        new ServiceMessageTranslator(table).happened(command, step).forEach(word -> {
            Client client = told.get(word.event().session());
            if (client != null) {
                client.heard.add(word);
            }
        });
        return step;
    }

    /** Goes on with a table in which some sessions are as new. */
    void forget(String... sessions) {
        table = new LockTable(2_000_000, StateMachineLimits.defaults());
        for (String session : sessions) {
            apply(new Command.OpenSession(session, "", LEASE.toNanos() / 1_000));
        }
    }

    /** One client. */
    final class Client {
        final ServiceClient serviceClient =
                new ServiceClient(ParticipantSettings.of("w"), REQUEST_TIMEOUT.toNanos(), now);
        final List<ClaimUpdate> updates = new ArrayList<>();
        final List<AnsweredQuestion> answers = new ArrayList<>();
        final TreeSet<String> over = new TreeSet<>();
        final List<ServiceCall> said = new ArrayList<>();
        final List<Long> connects = new ArrayList<>();
        final List<ServiceMessage> heard = new ArrayList<>();
        /** Answers some calls otherwise than the table does. */
        final Map<Class<? extends Command>, Function<Long, Response>> answersOtherwise = new LinkedHashMap<>();

        boolean unreachable;
        /** The service takes what is said, and what it says does not arrive. */
        boolean deaf;

        private long claims;

        boolean step() {
            boolean busy = false;
            if (serviceClient.connects(now)) {
                busy = true;
                connect();
            }
            List<ServiceCall> calls = serviceClient.calls(now);
            for (ServiceCall call : calls) {
                busy = true;
                said.add(call);
                take(call);
            }
            if (serviceClient.isConnected() && !deaf && !heard.isEmpty()) {
                busy = true;
                List<ServiceMessage> words = List.copyOf(heard);
                heard.clear();
                serviceClient.onMessages(words, now);
            }
            collect();
            return busy;
        }

        private void connect() {
            connects.add(now);
            if (unreachable) {
                serviceClient.ended(new BackendUnavailableException("There is nobody.", null), now);
            } else {
                serviceClient.connected(now);
            }
        }

        private void collect() {
            updates.addAll(serviceClient.updates());
            answers.addAll(serviceClient.answers());
            over.addAll(serviceClient.endedSessions());
        }

        private void take(ServiceCall call) {
            ServiceMessageTranslator words = new ServiceMessageTranslator(table);
            switch (call) {
                case ServiceCall.ResumeSession resume -> {
                    told.put(resume.session(), this);
                    heard.add(words.resumed(resume.id(), resume.session()));
                }
                case ServiceCall.InspectLock look ->
                    heard.add(words.looked(look.id(), look.name(), 2, Integer.MAX_VALUE, now / 1_000));
                case ServiceCall.ListNames list ->
                    heard.add(words.listed(list.id(), list.prefix(), list.after(), list.limit()));
                default -> carry((ServiceCall.ExecuteCommand) call);
            }
        }

        private void carry(ServiceCall.ExecuteCommand carry) {
            Command command = carry.command();
            Function<Long, Response> otherwise = answersOtherwise.get(command.getClass());
            if (otherwise != null) {
                heard.add(otherwise.apply(carry.id()));
                return;
            }
            if (command instanceof Command.OpenSession open) {
                told.put(open.session(), this);
            }
            int before = heard.size();
            CommandResult step = ServiceClientFixture.this.apply(command);
            heard.add(before, new ServiceMessageTranslator(table).replied(carry.id(), command, step));
        }

        /** The line ends; what was said and not heard is lost. */
        void disconnect() {
            told.values().removeIf(client -> client == this);
            heard.clear();
            serviceClient.ended(new BackendUnavailableException("The line ended.", null), now);
            collect();
        }

        String open(String session) {
            serviceClient.ask(new BackendRequest.OpenSession(new NewSession(session, LEASE, "")));
            settle();
            return session;
        }

        ClaimId acquire(String session) {
            return acquire(session, LockOperation.WaitMode.TICKET, List.of());
        }

        ClaimId acquire(String session, LockOperation.WaitMode waitMode, List<LockName> together) {
            claims++;
            ClaimId id = new ClaimId(session, claims);
            Claim claim = new Claim(id, Demand.exclusive(), ClaimOrigin.NONE, "", together);
            serviceClient.want(LOCK, new LockOperation.Acquire(claim, waitMode), now);
            return id;
        }

        void release(ClaimId claim) {
            serviceClient.want(LOCK, new LockOperation.Release(claim, 0), now);
        }

        /** The token that a claim was given; 0 if it was given none. */
        long token(ClaimId claim) {
            ClaimUpdate.@Nullable Granted granted = updates(ClaimUpdate.Granted.class, claim);
            return granted == null ? 0 : granted.grant().token();
        }

        /** The last update of a kind about a claim; null if there was none. */
        <T extends ClaimUpdate> @Nullable T updates(Class<T> kind, ClaimId claim) {
            return updates.stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .filter(each -> each.id().equals(claim))
                    .reduce((first, second) -> second)
                    .orElse(null);
        }

        /** The commands of a kind that were said, also those said again. */
        <T extends Command> List<T> commands(Class<T> kind) {
            return said.stream()
                    .filter(ServiceCall.ExecuteCommand.class::isInstance)
                    .map(call -> ((ServiceCall.ExecuteCommand) call).command())
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .toList();
        }

        Response lastAnswer() {
            return Objects.requireNonNull(answers.get(answers.size() - 1)).word();
        }
    }
}
