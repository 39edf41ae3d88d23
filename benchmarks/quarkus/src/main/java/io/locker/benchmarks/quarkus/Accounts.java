package io.locker.benchmarks.quarkus;

import io.locker.quarkus.Locked;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** The bean whose methods read each account and write it back, raised by one. */
@Singleton
public class Accounts {
    private final DataSource database;

    Accounts(DataSource database) {
        this.database = database;
    }

    @Locked("account/{id}")
    @Transactional
    void lockOne(int id) throws SQLException {
        raise(List.of(id));
    }

    @Locked(all = "account/{ids}")
    @Transactional
    void lockAll(List<Integer> ids) throws SQLException {
        raise(ids);
    }

    @Locked(value = "account/{id}", guard = true)
    @Transactional
    void guardOne(int id) throws SQLException {
        raise(List.of(id));
    }

    @Locked(all = "account/{ids}", guard = true)
    @Transactional
    void guardAll(List<Integer> ids) throws SQLException {
        raise(ids);
    }

    private void raise(List<Integer> ids) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement read = connection.prepareStatement("select balance from account where id = ?");
                PreparedStatement write = connection.prepareStatement("update account set balance = ? where id = ?")) {
            for (int id : ids) {
                read.setInt(1, id);
                try (ResultSet row = read.executeQuery()) {
                    row.next();
                    write.setLong(1, row.getLong(1) + 1);
                }
                write.setInt(2, id);
                write.executeUpdate();
            }
        }
    }
}
