package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A product and its stock. It has no version column, so only the lock protects it. */
@Entity
public class Item {
    @Id
    private String name = "";

    private int quantity;

    protected Item() {}

    Item(String name) {
        this.name = name;
    }

    public int quantity() {
        return quantity;
    }

    public void add(int amount) {
        quantity += amount;
    }
}
