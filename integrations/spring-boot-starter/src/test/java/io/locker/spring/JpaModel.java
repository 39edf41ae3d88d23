package io.locker.spring;

import jakarta.persistence.Cacheable;
import jakarta.persistence.CascadeType;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.JoinTable;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.PostLoad;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.annotations.BatchSize;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.Generated;
import org.hibernate.annotations.SQLRestriction;
import org.jspecify.annotations.Nullable;

/** Entities with every common kind of mapping. */
@SuppressWarnings("NullAway.Init") // Hibernate sets the fields
final class JpaModel {
    static final List<Class<?>> ENTITIES =
            List.of(Customer.class, Company.class, Basket.class, Item.class, Meter.class, Post.class, Rate.class);

    static final List<String> TABLES = List.of(
            "friends",
            "steps",
            "tags",
            "counts",
            "parcels",
            "item",
            "basket",
            "company",
            "customer",
            "meter",
            "post",
            "rate");

    static final List<String> ROWS = List.of(
            "insert into customer (id, version, balance) values (1, 0, 0), (2, 0, 0), (3, 0, 0)",
            "insert into company (id, staff) values (2, 0)",
            "insert into basket (id, total, customer_id, city) values (1, 0, 1, 'Oslo'), (2, 0, 2, null)",
            "insert into item (id, amount, label, hidden, basket_id) values (1, 1, 'a', false, 1),"
                    + " (2, 2, 'b', false, 1), (3, 3, 'c', false, 2)",
            "insert into steps (basket_id, steps_order, steps) values (1, 0, 'x'), (1, 1, 'y')",
            "insert into tags (basket_id, tags) values (1, 't')",
            "insert into counts (basket_id, counts_key, counts) values (1, 'k', 0)",
            "insert into parcels (basket_id, city, fee) values (1, 'Rome', 1)",
            "insert into meter (id, reading) values (1, 0)",
            "insert into post (id) values (1)",
            "insert into rate (id, amount) values (1, 0)",
            "insert into friends (customer_id, friends_id) values (1, 2)");

    private JpaModel() {}

    @Entity(name = "customer")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Customer {
        @Id
        int id;

        @Version
        int version;

        int balance;

        @OneToMany(mappedBy = "customer", cascade = CascadeType.REFRESH)
        Set<Basket> baskets = new HashSet<>();

        @ManyToMany
        @JoinTable(name = "friends")
        Set<Customer> friends = new HashSet<>();
    }

    @Entity(name = "company")
    static class Company extends Customer {
        int staff;
    }

    @Entity(name = "basket")
    static class Basket {
        @Id
        int id;

        int total;

        @Column(precision = 10, scale = 2)
        BigDecimal price;

        @Column(columnDefinition = "timestamp(0)")
        LocalDateTime due;

        @Formula("total * 2")
        int doubled;

        @Nullable
        Address address;

        @ManyToOne(fetch = FetchType.LAZY)
        Customer customer;

        @OneToMany(mappedBy = "basket", cascade = CascadeType.ALL, orphanRemoval = true)
        @OrderBy("amount, id")
        List<Item> items = new ArrayList<>();

        @ElementCollection
        @CollectionTable(name = "steps")
        @OrderColumn
        List<String> steps = new ArrayList<>();

        @ElementCollection
        @CollectionTable(name = "tags")
        @BatchSize(size = 4)
        Set<String> tags = new HashSet<>();

        @ElementCollection
        @CollectionTable(name = "counts")
        Map<String, Integer> counts = new HashMap<>();

        @ElementCollection
        @CollectionTable(name = "parcels")
        List<Address> parcels = new ArrayList<>();
    }

    @Embeddable
    static class Address {
        String city;

        @Column(precision = 10, scale = 2)
        BigDecimal fee;

        @Override
        public String toString() {
            return city + "/" + fee;
        }
    }

    @Entity(name = "item")
    @SQLRestriction("hidden = false")
    static class Item {
        @Id
        int id;

        int amount;

        @Column(nullable = false)
        String label;

        boolean hidden;

        @ManyToOne
        Basket basket;
    }

    @Entity(name = "meter")
    static class Meter {
        @Id
        int id;

        int reading;

        @ColumnTransformer(write = "upper(?)")
        String unit;

        @Transient
        int loads;

        @PostLoad
        void loaded() {
            loads++;
        }
    }

    @Entity(name = "post")
    @DynamicUpdate
    static class Post {
        @Id
        int id;

        @Column(insertable = false)
        @ColumnDefault("0")
        int likes;

        @Generated(writable = true)
        @ColumnDefault("0")
        int shares;

        @Lob
        String content;
    }

    @Entity(name = "rate")
    @Cacheable
    static class Rate {
        @Id
        int id;

        int amount;
    }
}
