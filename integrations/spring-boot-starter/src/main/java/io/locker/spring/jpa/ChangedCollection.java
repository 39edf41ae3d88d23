package io.locker.spring.jpa;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.type.CollectionType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

/**
 * A fetched collection with unflushed changes. A filtered fetch omits elements, so a row that the collection lacks
 * proves no other writer. A different basic value under a known key or position does.
 */
record ChangedCollection(LoadedEntity owner, Attribute attribute, PersistentCollection<?> wrapper) {

    static List<ChangedCollection> of(LoadedEntity owner) {
        List<ChangedCollection> changed = new ArrayList<>();
        for (Attribute each : owner.attributes()) {
            Object value = each.type().isCollectionType() ? each.in(owner.loadedValues()) : null;
            boolean array = ObjectUtils.isArray(value);
            Object held = value != null && array
                    ? owner.session().getPersistenceContext().getCollectionHolder(value)
                    : value;
            if (held instanceof PersistentCollection<?> wrapper
                    && wrapper.wasInitialized()
                    && (array ? !Objects.deepEquals(value, wrapper.getStoredSnapshot()) : wrapper.isDirty())) {
                changed.add(new ChangedCollection(owner, each, wrapper));
            }
        }
        return changed;
    }

    /** Returns a copy of the elements, by key or position. */
    Map<?, ?> elements() {
        return byIndex(wrapper.getValue());
    }

    /** Compares entities by identity, because their equals method may load others. */
    @SuppressWarnings("ReferenceEquality")
    boolean hasElements(@Nullable Map<?, ?> earlier) {
        Map<?, ?> now = elements();
        return earlier != null
                && earlier.size() == now.size()
                && now.entrySet().stream()
                        .allMatch(each -> each.getValue() instanceof Number number
                                ? number.equals(earlier.get(each.getKey()))
                                : each.getValue() == earlier.get(each.getKey()));
    }

    private static Map<?, ?> byIndex(@Nullable Object content) {
        if (content instanceof Map<?, ?> map) {
            return new HashMap<>(map);
        }
        Map<Integer, @Nullable Object> indexed = new HashMap<>();
        for (Object each : content instanceof Collection<?> all ? all.toArray() : ObjectUtils.toObjectArray(content)) {
            indexed.put(indexed.size(), each);
        }
        return indexed;
    }

    boolean overwritesNewerElement(RowReader reader) {
        if (!(attribute.mapping() instanceof PluralAttributeMapping plural)
                || !(plural.getIndexDescriptor() instanceof SelectableMapping)
                || !(plural.getElementDescriptor() instanceof SelectableMapping)
                || plural.getIndexMetadata().getListIndexBase() > 0) {
            return false;
        }
        Type type = ((CollectionType) attribute.type())
                .getElementType(owner.session().getFactory());
        Attribute element = new Attribute("c", 0, type, plural.getElementDescriptor(), value -> value);
        Map<?, ?> known = byIndex(wrapper.getStoredSnapshot());
        Map<?, ?> now = elements();
        String columns = wrapper instanceof Map ? ", key(c), c" : ", index(c), c";
        return reader.select(List.of(owner), columns, " join " + attribute.path() + " c").orElse(List.of()).stream()
                .filter(row -> known.get(row[1]) != null)
                .filter(row -> !element.isSame(known.get(row[1]), now.get(row[1]), owner.session()))
                .filter(row -> element.isReproducible(known.get(row[1]), owner.session()))
                .filter(row -> !element.isAlteredOnWrite())
                .anyMatch(row -> !reader.rounding.isStoredAs(element, known.get(row[1]), row[2]));
    }
}
