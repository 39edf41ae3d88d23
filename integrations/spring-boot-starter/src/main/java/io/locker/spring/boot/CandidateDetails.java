package io.locker.spring.boot;

import io.locker.Locker;
import io.locker.api.CandidateStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Describes this process's candidates for the health indicator and the endpoint. */
final class CandidateDetails {
    private static final int MOST = 100;

    private CandidateDetails() {}

    /** Adds the field {@code candidates} if an election has the prefix. It lists the failing candidates first. */
    static void addTo(Map<String, Object> fields, Locker locker, String prefix) {
        List<Map<String, Object>> candidates = locker.candidates().stream()
                .filter(status -> status.election().value().startsWith(prefix))
                .limit(MOST)
                .map(CandidateDetails::describe)
                .toList();
        if (!candidates.isEmpty()) {
            fields.put("candidates", candidates);
        }
    }

    private static Map<String, Object> describe(CandidateStatus status) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("election", status.election().value());
        fields.put("state", status.state().name().toLowerCase(Locale.ROOT));
        fields.put("failing", status.failing());
        fields.put("failedLeads", status.failedLeads());
        status.lastFailure().ifPresent(failure -> fields.put("lastFailure", failure.toString()));
        return fields;
    }
}
