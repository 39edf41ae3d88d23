package com.example.warehouse;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An item in stock. It has no version, and each instance caches it, so only the lock prevents lost updates. */
@Entity
@Cacheable
public class Item {
    @Id
    String name = "";

    int quantity;
    long token;
}
