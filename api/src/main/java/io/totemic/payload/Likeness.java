/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.totemic.annotation.InternalApi;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Compares a value with what comes back from its bytes. {@code equals} alone would not do: arrays and many classes have
 * none, and an inherited one does not notice that a subclass was cut down to its base.
 */
@InternalApi
public final class Likeness {
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(final Class<?> type) {
            final List<Field> fields = new ArrayList<>();
            for (Class<?> each = type; !isOpaque(each); each = each.getSuperclass()) {
                Arrays.stream(each.getDeclaredFields())
                        .filter(Likeness::isState)
                        .forEach(fields::add);
            }
            return fields;
        }
    };

    /** The objects that are being compared, since they may refer to each other. */
    private final Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>(4));

    /** Within an object that says it is equal, caches may differ, but not the class of anything. */
    private boolean isWithinEqual;

    private Likeness() {}

    /** The first difference, for people; empty if there is none. Names classes and fields, but no content. */
    public static Optional<String> difference(final Object written, final Object read) {
        return Optional.ofNullable(new Likeness().compare(written, read));
    }

    /** Whether the class belongs to a platform, so that its fields say nothing. */
    static boolean isOpaque(final Class<?> type) {
        return type.getClassLoader() == null
                || type.getName().startsWith("java.")
                || type.getName().startsWith("scala.");
    }

    /** The fields that make up the state of an object of this class. */
    static List<Field> fieldsOf(final Class<?> type) {
        return FIELDS.get(type);
    }

    private static boolean isState(final Field field) {
        final Class<?> owner = field.getDeclaringClass();
        final JsonIgnoreProperties ignored = owner.getAnnotation(JsonIgnoreProperties.class);
        return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                && !field.isSynthetic()
                && !field.isAnnotationPresent(JsonIgnore.class)
                && (ignored == null || !List.of(ignored.value()).contains(field.getName()))
                && Arrays.stream(owner.getDeclaredMethods())
                        .noneMatch(method -> method.isAnnotationPresent(JsonIgnore.class)
                                && method.getName()
                                        .replaceFirst("^(get|set|is)", "")
                                        .equalsIgnoreCase(field.getName()))
                && field.trySetAccessible();
    }

    /** Null if the two are alike. */
    private String compare(final Object written, final Object read) {
        if (written == null || read == null) {
            return unless(written == read, written, read);
        }
        if (written instanceof Optional<?> one && read instanceof Optional<?> other) {
            return compare(one.orElse(null), other.orElse(null));
        }
        if ((written instanceof SortedSet<?> set
                        && read instanceof SortedSet<?> readSet
                        && isLost(set.comparator(), readSet.comparator()))
                || (written instanceof SortedMap<?, ?> map
                        && read instanceof SortedMap<?, ?> readMap
                        && isLost(map.comparator(), readMap.comparator()))) {
            return nameOf(written) + " comes back without its comparator";
        }
        if (written instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
            return compareMaps(one, other);
        }
        if (written instanceof Set<?> one) {
            return read instanceof Set<?> other ? compareSets(one, other) : unless(false, written, read);
        }
        if (written instanceof Collection<?> one && read instanceof Collection<?> other) {
            return compareInOrder(one, other);
        }
        if (written instanceof Object[] one && read instanceof Object[] other) {
            return compareInOrder(Arrays.asList(one), Arrays.asList(other));
        }
        final Class<?> type = written.getClass();
        if (Libraries.HAS_SCALA && type.getName().startsWith("scala.")) {
            final Object content = ScalaContainers.contentOf(written);
            final Object readContent = ScalaContainers.contentOf(read);
            if (content != null && readContent != null) {
                final String difference = compare(content, readContent);
                return difference == null || difference.endsWith(ScalaContainers.REMEDY)
                        ? difference
                        : difference + ScalaContainers.REMEDY;
            }
        }
        final boolean isSameClass = type.equals(read.getClass());
        if (isOpaque(type) || written instanceof Enum<?>) {
            // AtomicLong, StringBuilder and Pattern have no equals.
            return unless(
                    Objects.deepEquals(written, read)
                            || (isSameClass && written.toString().equals(read.toString())),
                    written,
                    read);
        }
        if (!isSameClass) {
            return unless(!read.getClass().isAssignableFrom(type) && written.equals(read), written, read);
        }
        if (Constants.contain(written)) {
            return written.equals(read) || isWithinEqual
                    ? null
                    : nameOf(written) + " comes back as another instance, which is not equal to it (make it an enum or"
                            + " a data object of Kotlin, or give it equals)";
        }
        final boolean wasWithinEqual = isWithinEqual;
        isWithinEqual |= !type.isRecord() && written.equals(read);
        final String difference = compareFields(written, read);
        isWithinEqual = wasWithinEqual;
        return difference;
    }

    private String compareFields(final Object written, final Object read) {
        if (!path.add(written)) {
            return null;
        }
        try {
            for (final Field field : FIELDS.get(written.getClass())) {
                final String difference = compare(field.get(written), field.get(read));
                if (difference != null) {
                    return "in " + field.getName() + ", " + difference;
                }
            }
            return Obstacles.lostDelegate(read).orElse(null);
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException("the fields were made accessible", e);
        } finally {
            path.remove(written);
        }
    }

    private String compareInOrder(final Collection<?> written, final Collection<?> read) {
        String difference = written.size() == read.size() ? null : "a collection comes back with another size";
        final Iterator<?> other = read.iterator();
        for (final Iterator<?> one = written.iterator(); difference == null && one.hasNext(); ) {
            difference = compare(one.next(), other.next());
        }
        return difference;
    }

    private String compareSets(final Set<?> written, final Set<?> read) {
        final Map<Object, Object> equal = new HashMap<>();
        read.forEach(element -> equal.put(element, element));
        String difference = written.size() == read.size() ? null : "a collection comes back with another size";
        for (final Iterator<?> each = written.iterator(); difference == null && each.hasNext(); ) {
            final Object element = each.next();
            difference = compare(element, equal.containsKey(element) ? equal.get(element) : nearest(element, read));
        }
        return difference;
    }

    private String compareMaps(final Map<?, ?> written, final Map<?, ?> read) {
        String difference = compareSets(written.keySet(), read.keySet());
        for (final Iterator<? extends Map.Entry<?, ?>> each = written.entrySet().iterator();
                difference == null && each.hasNext(); ) {
            final Map.Entry<?, ?> entry = each.next();
            final Object key = entry.getKey();
            difference = compare(entry.getValue(), read.get(read.containsKey(key) ? key : nearest(key, read.keySet())));
        }
        return difference;
    }

    /** One of the candidates that is like the element, or else the first. */
    private Object nearest(final Object element, final Set<?> candidates) {
        for (final Object candidate : candidates) {
            if (compare(element, candidate) == null) {
                return candidate;
            }
        }
        return candidates.iterator().next();
    }

    private String unless(final boolean isAlike, final Object written, final Object read) {
        final boolean isTolerated = isWithinEqual
                && (written == null || read == null || written.getClass().equals(read.getClass()));
        return isAlike || isTolerated
                ? null
                : nameOf(written) + " comes back "
                        + (nameOf(written).equals(nameOf(read)) ? "changed" : "as " + nameOf(read));
    }

    private static String nameOf(final Object value) {
        return value == null ? "null" : value.getClass().getTypeName();
    }

    private static boolean isLost(final Comparator<?> written, final Comparator<?> read) {
        return read == null && written != null && !written.equals(Comparator.naturalOrder());
    }
}
