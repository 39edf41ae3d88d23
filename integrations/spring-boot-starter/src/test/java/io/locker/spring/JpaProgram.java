package io.locker.spring;

import io.locker.spring.JpaModel.Address;
import io.locker.spring.JpaModel.Basket;
import io.locker.spring.JpaModel.Company;
import io.locker.spring.JpaModel.Customer;
import io.locker.spring.JpaModel.Item;
import io.locker.spring.JpaModel.Meter;
import jakarta.persistence.EntityManager;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;

/** A random program with one thread, and everything that it observes. The seed alone decides what it does. */
final class JpaProgram {
    private final JpaApplication application;
    private final EntityManager entities;
    private final Random random;
    private final List<String> trace = new ArrayList<>();
    private final List<Object> loaded = new ArrayList<>();
    private final IdentityHashMap<Object, Integer> identities = new IdentityHashMap<>();
    private int nextId = 10;

    JpaProgram(JpaApplication application, long seed) {
        this.application = application;
        entities = application.entities;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** Runs the program, and returns its observations, its writes in their places, and the final rows. */
    List<String> run(boolean locked) {
        application.resetRows();
        Runnable body = () -> {
            steps(10);
            for (int calls = 1 + random.nextInt(2); calls > 0; calls--) {
                call(locked);
                steps(3);
            }
        };
        try {
            switch (random.nextInt(4)) {
                case 0 -> application.inTransaction(body);
                case 1 -> application.inView(() -> application.inTransaction(body));
                case 2 -> application.inView(body);
                default ->
                    application.inView(() -> {
                        application.inTransaction(() -> steps(12));
                        body.run();
                        application.inTransaction(() -> {});
                    });
            }
        } catch (RuntimeException e) {
            trace.add("ends with " + e.getClass());
        }
        noteWrites();
        JpaModel.TABLES.forEach(table -> trace.add(table
                + application.sql.queryForList("select * from " + table).stream()
                        .map(Object::toString)
                        .sorted()
                        .toList()));
        return trace;
    }

    private void call(boolean locked) {
        Object argument = loaded.isEmpty() || random.nextBoolean() ? null : loaded.get(random.nextInt(loaded.size()));
        var service = application.service;
        Runnable work = () -> steps(4);
        trace.add("call");
        switch (random.nextInt(5) + (locked ? 5 : 0)) {
            case 0, 1 -> service.plain(argument, work);
            case 2, 3 -> service.plainTransaction(argument, work);
            case 4 -> service.plainNewTransaction(argument, this::query);
            case 5, 6 -> service.locked(argument, work);
            case 7, 8 -> service.lockedTransaction(argument, work);
            default -> service.lockedNewTransaction(argument, this::query);
        }
        trace.add("return");
    }

    private void steps(int most) {
        for (int left = random.nextInt(most + 1); left > 0; left--) {
            int kind = random.nextInt(10);
            if (kind < 3 || loaded.isEmpty()) {
                query();
            } else if (kind < 6) {
                with(Basket.class, this::changeCollection);
            } else if (kind < 9) {
                change();
            } else {
                useSession();
            }
            noteWrites();
            loaded.forEach(entity -> trace.add(describe(entity)));
        }
    }

    private void noteWrites() {
        application.statements.stream()
                .filter(text -> !text.startsWith("select"))
                .sorted()
                .forEach(trace::add);
        application.statements.clear();
    }

    @SuppressWarnings("ReferenceEquality") // identities are under test
    private void query() {
        int id = 1 + random.nextInt(3);
        List<?> found = switch (random.nextInt(11)) {
            case 0 -> Stream.ofNullable(entities.find(Basket.class, id)).toList();
            case 1 -> Stream.ofNullable(entities.find(Item.class, id)).toList();
            case 2 -> List.of(entities.getReference(Customer.class, id));
            case 3 -> entities.createQuery("from customer order by id").getResultList();
            case 4 ->
                entities.createQuery("from basket b left join fetch b.items order by b.id")
                        .getResultList();
            case 5 ->
                entities.createNativeQuery("select * from item order by id", Item.class)
                        .getResultList();
            case 6 ->
                entities.createQuery("from basket order by id")
                        .setHint("org.hibernate.readOnly", true)
                        .getResultList();
            case 7, 8 ->
                entities.createQuery("from basket b join fetch b.items i where i.id = " + id)
                        .getResultList();
            case 9 -> List.of(entities.find(Meter.class, 1));
            default -> entities.createQuery("from basket order by id").getResultList();
        };
        trace.add("found " + found.stream().map(this::identity).toList());
        found.stream()
                .filter(each -> loaded.stream().noneMatch(known -> known == each))
                .forEach(loaded::add);
    }

    private <T> void with(Class<T> type, Consumer<T> action) {
        List<T> candidates =
                loaded.stream().filter(type::isInstance).map(type::cast).toList();
        if (!candidates.isEmpty()) {
            action.accept(Hibernate.unproxy(candidates.get(random.nextInt(candidates.size())), type));
        }
    }

    private void change() {
        switch (random.nextInt(11)) {
            case 0 -> with(Customer.class, customer -> customer.balance++);
            case 1 -> with(Company.class, company -> company.staff++);
            case 2 -> with(Basket.class, basket -> basket.total++);
            case 3 -> with(Basket.class, basket -> basket.price = amount());
            case 4 ->
                with(
                        Basket.class,
                        basket -> basket.due = LocalDateTime.of(2030, 1, 1, 0, 0, 1, random.nextInt(999_999_999)));
            case 5 -> with(Basket.class, basket -> basket.address = random.nextBoolean() ? address() : null);
            case 6 -> with(Item.class, item -> item.amount = random.nextInt(5));
            case 7 -> with(Item.class, item -> item.hidden = true);
            case 8 -> with(Item.class, item -> with(Basket.class, basket -> item.basket = basket));
            case 9 -> with(Basket.class, basket -> with(Customer.class, customer -> basket.customer = customer));
            default ->
                with(
                        Customer.class,
                        customer -> with(Customer.class, friend -> {
                            trace.add("baskets " + customer.baskets.size());
                            if (!customer.friends.add(friend)) {
                                customer.friends.remove(friend);
                            }
                        }));
        }
    }

    private BigDecimal amount() {
        return BigDecimal.valueOf(random.nextInt(200_000), 4);
    }

    private Address address() {
        Address address = new Address();
        address.city = "city" + random.nextInt(3);
        address.fee = amount();
        return address;
    }

    private Item newItem(Basket basket) {
        Item item = new Item();
        item.id = nextId++;
        item.basket = basket;
        item.label = "new";
        loaded.add(item);
        return item;
    }

    @SuppressWarnings("NullAway") // the item is unfinished on purpose
    private void changeCollection(Basket basket) {
        switch (random.nextInt(10)) {
            case 0 -> basket.items.add(newItem(basket));
            case 1 -> {
                Item unfinished = newItem(basket);
                unfinished.label = null;
                trace.add("items " + basket.items.size() + basket.items.add(unfinished));
            }
            case 2 -> basket.items.removeIf(item -> random.nextBoolean());
            case 3 -> entities.persist(newItem(basket));
            case 4 -> basket.steps.add(random.nextInt(basket.steps.size() + 1), "step" + random.nextInt(9));
            case 5 -> basket.tags.add("tag" + random.nextInt(3));
            case 6 -> basket.counts.merge("k" + random.nextInt(2), 1, Integer::sum);
            case 7 -> trace.add("parcels " + basket.parcels.size() + basket.parcels.add(address()));
            case 8 -> basket.steps = new ArrayList<>(List.of("only"));
            default ->
                Stream.of(basket.items, basket.steps, basket.tags, basket.counts, basket.parcels)
                        .forEach(Hibernate::initialize);
        }
    }

    private void useSession() {
        loaded.stream().filter(Item.class::isInstance).map(Item.class::cast).forEach(item -> item.label = "done");
        switch (random.nextInt(6)) {
            case 0 -> with(Item.class, entities::remove);
            case 1 -> with(Basket.class, entities::detach);
            case 2 ->
                trace.add(
                        "connection " + identity(entities.unwrap(Session.class).doReturningWork(lent -> lent)));
            default -> {
                if (entities.isJoinedToTransaction()) {
                    entities.flush();
                }
            }
        }
    }

    private int identity(@Nullable Object object) {
        return object == null ? -1 : identities.computeIfAbsent(object, first -> identities.size());
    }

    private String describe(Object reference) {
        if (!Hibernate.isInitialized(reference)) {
            return "proxy " + identity(reference);
        }
        Object entity = Hibernate.unproxy(reference);
        return identity(entity) + " managed=" + entities.contains(entity) + " " + state(entity, this::identity);
    }

    /** Describes an entity without loading anything. */
    static String state(Object entity, Function<@Nullable Object, Object> name) {
        List<@Nullable Object> parts = new ArrayList<>();
        if (entity instanceof Basket it) {
            Stream.of(it.id, it.total, it.price, it.due, it.doubled, it.address).forEach(parts::add);
            parts.add(name.apply(it.customer));
            Stream.of(it.items, it.steps, it.tags, it.counts, it.parcels)
                    .forEach(each -> parts.add(content(each, name)));
        } else if (entity instanceof Item it) {
            Stream.of(it.id, it.amount, it.label, it.hidden, name.apply(it.basket))
                    .forEach(parts::add);
        } else if (entity instanceof Meter it) {
            Stream.of(it.reading, it.loads).forEach(parts::add);
        } else if (entity instanceof Customer it) {
            Stream.of(it.id, it.version, it.balance, it instanceof Company company ? company.staff : 0)
                    .forEach(parts::add);
            Stream.of(it.baskets, it.friends).forEach(each -> parts.add(content(each, name)));
        }
        return parts.toString();
    }

    private static String content(Object collection, Function<@Nullable Object, Object> name) {
        if (!Hibernate.isInitialized(collection)) {
            return name.apply(collection) + ":lazy";
        }
        if (collection instanceof Map<?, ?> map) {
            return name.apply(collection) + ":" + new TreeMap<>(map);
        }
        Stream<String> elements = ((Collection<?>) collection).stream().map(JpaProgram::element);
        return name.apply(collection) + ":" + (collection instanceof List ? elements : elements.sorted()).toList();
    }

    /** Returns a value, or the id of an entity. */
    static String element(@Nullable Object element) {
        Object target = element instanceof HibernateProxy proxy
                ? proxy.getHibernateLazyInitializer().getInternalIdentifier()
                : element;
        if (target instanceof Item item) {
            return String.valueOf(item.id);
        }
        if (target instanceof Basket basket) {
            return String.valueOf(basket.id);
        }
        return target instanceof Customer customer ? String.valueOf(customer.id) : Objects.toString(target);
    }
}
