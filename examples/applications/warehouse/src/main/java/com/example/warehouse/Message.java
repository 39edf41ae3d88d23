package com.example.warehouse;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/** A message in the outbox, with the token of the leader that has sent it. */
@Entity
@Table(name = "outbox")
public class Message {
    @Id
    long id;

    @Nullable
    Long token;
}
