/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tells which object of a new value stands for which object of the stored one. A field that is given to the wrong
 * object is worse than a refusal, so an object has no successor where that is in doubt. Source:
 * {@code docs/decisions/0165-unknown-fields.md}.
 */
final class Successors {
    private static final Pattern ID = Pattern.compile("id|.*Id|.*_id");

    /** A scalar within an element of a list. */
    private record Trait(String path, Object content) {}

    private final Map<Part, Part> successors = new HashMap<>();

    /** Parts have the same number if the class reads the same from them. */
    private final Map<Part, Integer> looks = new HashMap<>();

    private final Map<Object, Integer> numbers = new HashMap<>();

    /** The looks of the parts with unknown fields of which the new value still has as many, wherever that is. */
    private final Set<Integer> surviving = new HashSet<>();

    /** The stored parts that have neither a successor, nor were simply removed. */
    private final Set<Part> doubtful = new HashSet<>();

    /** The names in the objects of the new value that succeed none; the empty name for one without fields. */
    private final Set<String> newNames = new HashSet<>();

    Successors(final Part stored, final Part written) {
        final Map<Integer, Integer> gained = new HashMap<>();
        number(stored, gained, -1);
        number(written, gained, 1);
        for (final Part field : stored.unknownFields()) {
            for (Part above = field.parent; above != null; above = above.parent) {
                if (gained.get(looks.get(above)) >= 0) {
                    surviving.add(looks.get(above));
                }
            }
        }
        pair(stored, written);
        final Set<Part> taken = new HashSet<>(successors.values());
        written.visit(part -> {
            if (part.isObject() && !taken.contains(part)) {
                newNames.addAll(namesOf(part));
            }
        });
    }

    Optional<Part> of(final Part object) {
        return Optional.ofNullable(successors.get(object));
    }

    /** Whether an object without a successor is certainly gone, and has not just moved or changed. */
    boolean isRemoved(final Part object) {
        for (Part above = object; above != null; above = above.parent) {
            if (doubtful.contains(above)) {
                return false;
            }
        }
        return Collections.disjoint(newNames, namesOf(object));
    }

    private static List<String> namesOf(final Part object) {
        final List<Part> fields = object.knownChildren();
        return fields.isEmpty()
                ? List.of("")
                : fields.stream().map(field -> field.name).toList();
    }

    private int number(final Part part, final Map<Integer, Integer> counts, final int step) {
        final Object key;
        if (part.isObject()) {
            final Map<String, Integer> fields = new HashMap<>();
            part.knownChildren().forEach(field -> fields.put(field.name, number(field, counts, step)));
            key = fields;
        } else if (part.isArray()) {
            key = part.children.stream().map(each -> number(each, counts, step)).toList();
        } else {
            key = part.content();
        }
        final int look = numbers.computeIfAbsent(key, absent -> numbers.size());
        looks.put(part, look);
        counts.merge(look, step, Integer::sum);
        return look;
    }

    private boolean areAlike(final Part one, final Part other) {
        return looks.get(one).equals(looks.get(other));
    }

    private void pair(final Part old, final Part next) {
        final boolean mayHaveMoved = surviving.contains(looks.get(old)) || surviving.contains(looks.get(next));
        if (mayHaveMoved && !areAlike(old, next)) {
            return;
        }
        if (old.isObject() && next.isObject()) {
            successors.put(old, next);
            final Map<String, Part> fields = new HashMap<>();
            next.children.forEach(field -> fields.put(field.name, field));
            old.knownChildren().stream()
                    .filter(field -> fields.containsKey(field.name))
                    .forEach(field -> pair(field, fields.get(field.name)));
        } else if (isCase(old) && isCase(next)) {
            if (areAlike(old.children.get(0), next.children.get(0))) {
                pair(old.children.get(1), next.children.get(1));
            } else {
                doubtful.add(old);
            }
        } else if (old.isArray() && next.isArray()) {
            pairElements(old.children, next.children);
        }
    }

    /** A case of a sealed type is written as its name and its content. */
    private static boolean isCase(final Part part) {
        return part.isArray()
                && part.children.size() == 2
                && part.children.get(0).isText()
                && part.children.get(1).isObject();
    }

    /** An element that is as it was may be anywhere. One that has changed must be where it was. */
    private void pairElements(final List<Part> olds, final List<Part> nexts) {
        final boolean hasSameLength = olds.size() == nexts.size();
        final Map<Integer, List<Part>> nextsByLook = nexts.stream().collect(Collectors.groupingBy(looks::get));
        final Map<Part, Part> pairs = new HashMap<>();
        olds.stream().collect(Collectors.groupingBy(looks::get)).forEach((look, equal) -> {
            final List<Part> left = nextsByLook.getOrDefault(look, List.of());
            for (int i = 0; i < equal.size() && !left.isEmpty(); i++) {
                final Part old = equal.get(i);
                if (left.size() == equal.size()) {
                    pairs.put(old, left.get(i));
                } else if (!hasSameLength && left.size() < equal.size()) {
                    // Nothing tells which of them remain. A set may even have read them as one.
                    doubtful.add(old);
                } else if (old.index() < nexts.size() && areAlike(old, nexts.get(old.index()))) {
                    pairs.put(old, nexts.get(old.index()));
                }
            }
        });
        if (hasSameLength) {
            final Set<Part> taken = new HashSet<>(pairs.values());
            pairChanged(
                    olds.stream().filter(old -> !pairs.containsKey(old)).toList(),
                    nexts.stream().filter(next -> !taken.contains(next)).toList());
        }
        pairs.forEach(this::pair);
    }

    /** The traits that only one element has on each side, such as an id, must speak for the same position. */
    private void pairChanged(final List<Part> olds, final List<Part> nexts) {
        final Map<Trait, List<Part>> before = byTrait(olds);
        final Map<Integer, Integer> votes = new HashMap<>();
        byTrait(nexts).forEach((trait, after) -> {
            final List<Part> having = before.getOrDefault(trait, List.of());
            if (having.size() == 1 && after.size() == 1) {
                final int from = having.get(0).index();
                final int to = after.get(0).index();
                IntStream.of(from, to).distinct().forEach(at -> votes.merge(at, from == to ? 1 : -1, Integer::sum));
            }
        });
        final Map<Integer, Part> nextsByIndex = nexts.stream().collect(Collectors.toMap(Part::index, next -> next));
        olds.stream()
                .filter(old -> votes.getOrDefault(old.index(), 0) > 0)
                .filter(old -> idsOf(old).equals(idsOf(nextsByIndex.get(old.index()))))
                .forEach(old -> pair(old, nextsByIndex.get(old.index())));
    }

    /** What usually tells an element from the one that replaces it: its first field, and those named as ids are. */
    private static List<Object> idsOf(final Part element) {
        final List<Part> fields = (isCase(element) ? element.children.get(1) : element).knownChildren();
        return IntStream.range(0, fields.size())
                .filter(i -> i == 0
                        || (fields.get(i).name != null
                                && ID.matcher(fields.get(i).name).matches()))
                .mapToObj(i -> fields.get(i).content())
                .toList();
    }

    private static Map<Trait, List<Part>> byTrait(final List<Part> elements) {
        final Map<Trait, List<Part>> having = new HashMap<>();
        for (final Part element : elements) {
            final int above = element.path().length();
            element.visit(part -> {
                if (part.unknownTo == null && !part.isObject() && !part.isArray()) {
                    having.computeIfAbsent(
                                    new Trait(part.path().substring(above), part.content()), same -> new ArrayList<>(1))
                            .add(element);
                }
            });
        }
        return having;
    }
}
