package io.locker.cli.demo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.locker.api.FencingToken;
import io.locker.cli.demo.DemoEvent.Facts;
import io.locker.cli.demo.DemoEvent.Kind;
import io.locker.guards.MemoryTokens;
import io.locker.guards.Offer;
import io.locker.guards.StaleTokenException;
import io.locker.guards.TokenStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The locker at the station: it keeps a list of bags, which is read and written as a whole, as a file is. A bag that is
 * missing in what is written is damaged, and stays so. May be used from any thread.
 */
final class LuggageBox {
    /** What it says when it has taken the bags. */
    static final String TAKEN = "taken";
    /** What it says when it has not. */
    static final String REFUSED = "refused";
    /** A token for those who have no lock. */
    static final String NO_TOKEN = "-";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final EventLog log;

    @GuardedBy("this")
    private TokenStore tokens = new MemoryTokens();

    @GuardedBy("this")
    private boolean guarded;

    @GuardedBy("this")
    private List<String> bags = List.of();

    @GuardedBy("this")
    private final Set<String> everPut = new HashSet<>();

    @GuardedBy("this")
    private final Set<String> damaged = new HashSet<>();

    LuggageBox(EventLog log) {
        this.log = log;
    }

    /** Empties it for another act. Only with a guard it looks at tokens. */
    synchronized void empty(boolean withGuard) {
        guarded = withGuard;
        tokens = new MemoryTokens();
        bags = List.of();
        everPut.clear();
        damaged.clear();
    }

    /** Shows somebody what is in it. */
    synchronized String open(String who) {
        log.add(who, Kind.OPENED, Facts.ofBags(bags.size()));
        return String.join(",", bags);
    }

    /** Takes what somebody writes in place of all that was in it, unless a guard refuses the token. */
    synchronized String write(String who, String token, String content) throws InterruptedException {
        if (!guarded) {
            return take(who, token, content);
        }
        Offer offer = new Offer(DemoEvent.LOCKER, FencingToken.parse(token));
        try {
            TokenStore.Stay inside = tokens.enter(offer, PATIENCE).orElseThrow();
            String answer = take(who, token, content);
            inside.close();
            return answer;
        } catch (StaleTokenException late) {
            log.add(who, Kind.REFUSED, new Facts(token, late.seen().toString(), 0, 0));
            return REFUSED;
        }
    }

    @GuardedBy("this")
    private String take(String who, String token, String content) {
        List<String> written = Arrays.asList(content.split(",", -1));
        int put = 0;
        for (String bag : written) {
            put += everPut.add(bag) ? 1 : 0;
        }
        int crushed = 0;
        for (String bag : bags) {
            crushed += !written.contains(bag) && damaged.add(bag) ? 1 : 0;
        }
        bags = written;
        log.add(who, Kind.PUT, new Facts(token.equals(NO_TOKEN) ? "" : token, "", put, crushed));
        return TAKEN;
    }
}
