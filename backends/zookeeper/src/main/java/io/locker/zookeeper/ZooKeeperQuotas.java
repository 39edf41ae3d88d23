package io.locker.zookeeper;

import io.locker.api.LockException;
import io.locker.spi.Checkup;
import io.locker.spi.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/** Compares the hard quotas that cover Locker's znodes with their use. A soft quota only makes the server log. */
final class ZooKeeperQuotas {
    private ZooKeeperQuotas() {}

    static void examine(ZooKeeperConnection connection, ZnodeLayout layout, Checkup checkup) {
        List<String> paths = new ArrayList<>(List.of(layout.locks(), layout.sessions(), layout.wakeUps()));
        for (String path = layout.root(); !path.isEmpty(); path = ZnodeLayout.parent(path)) {
            paths.add(path);
        }
        try {
            paths.forEach(path -> examinePath(connection, path, checkup));
        } catch (LockException e) {
            checkup.leaveOpen(Question.SPACE, "The ensemble did not report its quotas. detail=" + e.getMessage());
        }
    }

    private static void examinePath(ZooKeeperConnection connection, String path, Checkup checkup) {
        String quota = "/zookeeper/quota" + path;
        String limits = read(connection, quota + "/zookeeper_limits");
        for (String unit : List.of("count", "bytes")) {
            String setting = unit.equals("count") ? "countHardLimit" : "byteHardLimit";
            long limit = number(limits, setting);
            long used = limit < 0 ? -1 : number(read(connection, quota + "/zookeeper_stats"), unit);
            if (used >= 0) {
                checkup.quota(
                        "quota=" + setting + " path=" + path,
                        used,
                        limit,
                        "Raise the quota with setquota, or remove it with delquota. It applies if the servers"
                                + " set enforceQuota.");
            }
        }
    }

    /** Returns the text of a znode; empty if the znode does not exist. */
    static String read(ZooKeeperConnection connection, String path) {
        return connection.read(List.of(Op.getData(path)), connection.deadline()).getFirst()
                        instanceof OpResult.GetDataResult found
                ? ZnodeLayout.text(found.getData())
                : "";
    }

    /** Returns -1 if the field is not set. */
    private static long number(String fields, String name) {
        Matcher field = Pattern.compile("\\b" + name + "=([0-9]{1,18})").matcher(fields);
        return field.find() ? Long.parseLong(field.group(1)) : -1;
    }
}
