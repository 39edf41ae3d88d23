package io.locker.cli.commands;

import io.locker.api.LockInfo;
import io.locker.api.LockInfo.AttachedValue;
import io.locker.api.LockName;
import io.locker.api.LockStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the locks that have changed between two polls. */
final class LockChanges {
    private final Map<LockName, String> last = new LinkedHashMap<>();

    /** Returns the status of a lock without holders, waiters or a value. */
    static LockStatus unused(LockName name) {
        return new LockStatus(new LockInfo(name, 0, List.of(), List.of(), Optional.empty(), false, false), Map.of());
    }

    /**
     * Compares a poll with the previous one.
     *
     * @param listed the locks that were listed. One may have become idle before it was inspected
     * @return the current status of the locks that changed
     */
    List<LockStatus> since(List<LockStatus> listed) {
        Map<LockName, LockStatus> seen = new LinkedHashMap<>();
        listed.stream()
                .filter(status -> !LockText.isIdle(status.info()))
                .forEach(status -> seen.put(status.info().name(), status));
        List<LockStatus> changed = new ArrayList<>();
        for (LockName gone : List.copyOf(last.keySet())) {
            if (!seen.containsKey(gone)) {
                last.remove(gone);
                changed.add(unused(gone));
            }
        }
        seen.forEach((name, status) -> {
            String now = withoutAges(status.info()) + new TreeMap<>(status.sessions());
            if (!now.equals(last.put(name, now))) {
                changed.add(status);
            }
        });
        return changed;
    }

    private static String withoutAges(LockInfo info) {
        StringBuilder text = new StringBuilder();
        for (LockInfo.Holder holder : info.holders()) {
            text.append(holder.token()).append(holder.session()).append(holder.share());
            text.append(holder.grant().released()).append('\n');
        }
        text.append(info.waiters()).append(info.value().map(AttachedValue::text));
        return text.toString();
    }
}
