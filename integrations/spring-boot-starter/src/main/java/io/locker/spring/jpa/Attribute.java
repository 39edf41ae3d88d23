package io.locker.spring.jpa;

import java.sql.Blob;
import java.sql.Clob;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.HibernateException;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.ModelPartContainer;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.metamodel.mapping.ValuedModelPart;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.hibernate.type.ComponentType;
import org.hibernate.type.EntityType;
import org.hibernate.type.Type;
import org.hibernate.type.descriptor.converter.spi.BasicValueConverter;
import org.jspecify.annotations.Nullable;

/**
 * A basic value, a reference or a collection within an entity or a collection element. Embeddables are split into their
 * attributes.
 *
 * @param path the attribute in a query, which calls the entity {@code e} and the element {@code c}
 * @param property the index of the entity's property that contains the attribute
 * @param getter extracts the attribute from the value of that property, or from the element
 */
record Attribute(
        String path, int property, Type type, @Nullable ModelPart mapping, UnaryOperator<@Nullable Object> getter) {

    /** Returns the attributes of an entity, without those that Hibernate adds for its own use. */
    static List<Attribute> of(EntityPersister persister, SessionImplementor session) {
        List<Attribute> all = new ArrayList<>();
        String[] names = persister.getPropertyNames();
        for (int at = 0; at < names.length; at++) {
            if (!names[at].matches("_(identifierMapper|.*Backref)")) {
                ModelPart mapping = persister.findSubPart(names[at], null);
                new Attribute("e." + names[at], at, persister.getPropertyTypes()[at], mapping, value -> value)
                        .addTo(all, session);
            }
        }
        return all;
    }

    private void addTo(List<Attribute> all, SessionImplementor session) {
        if (type instanceof ComponentType embedded) {
            IntStream.range(0, embedded.getSubtypes().length)
                    .forEach(at -> part(embedded, at, session).addTo(all, session));
        } else {
            all.add(this);
        }
    }

    /** Returns false for an {@code @Any} reference, and for a locator, whose content a read could use up. */
    boolean isCompared() {
        return !type.isAnyType() && !isLocator(type);
    }

    private static boolean isLocator(Type type) {
        return Blob.class.isAssignableFrom(type.getReturnedClass())
                || Clob.class.isAssignableFrom(type.getReturnedClass());
    }

    /** Returns whether a type is a basic value other than a locator, or an embeddable of such values. */
    static boolean isBasic(Type type) {
        return type instanceof ComponentType embedded
                ? Stream.of(embedded.getSubtypes()).allMatch(Attribute::isBasic)
                : !type.isAssociationType() && !isLocator(type);
    }

    private Attribute part(ComponentType embedded, int at, SessionImplementor session) {
        String name = embedded.getPropertyNames()[at];
        ModelPart part = mapping instanceof ModelPartContainer parts ? parts.findSubPart(name, null) : null;
        UnaryOperator<@Nullable Object> partGetter = root -> {
            Object whole = getter.apply(root);
            return whole == null || isUnfetched(whole) ? whole : embedded.getPropertyValue(whole, at, session);
        };
        return new Attribute(path + "." + name, property, embedded.getSubtypes()[at], part, partGetter);
    }

    /** Returns the first column. The inverse side of a one-to-one has none, and a formula is none. */
    private Optional<SelectableMapping> column() {
        return mapping instanceof ValuedModelPart part
                        && part.getJdbcTypeCount() > 0
                        && !(type instanceof EntityType reference && reference.isOneToOne())
                ? Optional.of(part.getSelectable(0)).filter(column -> !column.isFormula())
                : Optional.empty();
    }

    boolean isStored() {
        return column().isPresent();
    }

    boolean isInsertable() {
        return column().filter(SelectableMapping::isInsertable).isPresent();
    }

    boolean isUpdatable() {
        return column().filter(SelectableMapping::isUpdateable).isPresent();
    }

    /** Returns whether a function such as {@code upper(?)} alters what is written, and no read expression undoes it. */
    boolean isAlteredOnWrite() {
        return column().filter(column ->
                        !String.valueOf(column.getCustomReadExpression()).contains("(")
                                && column.getWriteExpression().matches("(?is)(?!cast)\\w+\\(.*"))
                .isPresent();
    }

    boolean isLob() {
        return type instanceof BasicType<?> basic && basic.getJdbcType().isLob();
    }

    String columnName() {
        return column().map(SelectableMapping::getSelectionExpression).orElse("");
    }

    String table() {
        return column().map(SelectableMapping::getContainingTableExpression).orElse("");
    }

    static boolean isUnfetched(@Nullable Object value) {
        return LazyPropertyInitializer.UNFETCHED_PROPERTY.equals(value);
    }

    /** Returns the attribute's value among the properties of an entity. */
    @Nullable
    Object in(Object[] properties) {
        return getter.apply(properties[property]);
    }

    /** Returns a value in the form in which a query selects it: a reference becomes an id, if its target has one. */
    @Nullable
    Object comparable(@Nullable Object value, SessionImplementor session) {
        if (value == null || isUnfetched(value) || !type.isEntityType()) {
            return value;
        }
        Object id = session.getContextEntityIdentifier(value);
        return id != null
                ? id
                : Objects.requireNonNullElse(
                        session.getFactory().getPersistenceUnitUtil().getIdentifier(value), value);
    }

    /** Returns a comparable value that later changes of the entity do not affect. */
    @Nullable
    Object copy(@Nullable Object value, SessionImplementor session) {
        return value == null || isUnfetched(value) || type.isEntityType()
                ? value
                : type.deepCopy(value, session.getFactory());
    }

    /** Returns whether two comparable values are stored alike. Their class need not have an equals method. */
    boolean isSame(@Nullable Object one, @Nullable Object other, SessionImplementor session) {
        if (Objects.deepEquals(one, other) || isUnfetched(one) || isUnfetched(other)) {
            return true;
        }
        if (type.isEntityType()) {
            return false;
        }
        if (one != null && other != null && (type.isEqual(one, other) || FieldEquality.test(one, other))) {
            return true;
        }
        if (isConverted()) {
            return Objects.deepEquals(toColumn(one), toColumn(other));
        }
        return one != null && other != null && type.isMutable() && isDisassembledAlike(one, other, session);
    }

    @SuppressWarnings("unchecked") // the converter gets only values of this attribute
    private @Nullable BasicValueConverter<Object, Object> converter() {
        return type instanceof BasicType<?> basic
                ? (BasicValueConverter<Object, Object>) basic.getValueConverter()
                : null;
    }

    boolean isConverted() {
        return converter() != null;
    }

    /** Applies the attribute's converter, if it has one. */
    @Nullable
    Object toColumn(@Nullable Object value) {
        var converter = converter();
        return converter == null ? value : converter.toRelationalValue(value);
    }

    /** Returns what the attribute's converter makes of a value that is written and read again. */
    @Nullable
    Object roundTrip(@Nullable Object value) {
        var converter = converter();
        return converter == null ? value : converter.toDomainValue(converter.toRelationalValue(value));
    }

    /** Returns whether two copies of a value are the same. If not, a difference from it means nothing. */
    boolean isReproducible(@Nullable Object value, SessionImplementor session) {
        return isSame(copy(roundTrip(value), session), copy(roundTrip(value), session), session);
    }

    private boolean isDisassembledAlike(Object one, Object other, SessionImplementor session) {
        try {
            Object stored = type.disassemble(one, session, null);
            return stored != null && Objects.deepEquals(stored, type.disassemble(other, session, null));
        } catch (ClassCastException | UnsupportedOperationException | HibernateException hasNoStoredForm) {
            return false;
        }
    }
}
