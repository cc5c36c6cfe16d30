/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Bytes;
import io.totemic.map.data.RangeCondition;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The entries of a map, as an immutable B+ tree. Every replica searches and copies one path of it for each write, and
 * wide nodes keep that path short. A part such as {@link #tailMap} is a range of ranks in the same tree.
 */
@SuppressWarnings("JdkObsolete") // nobody needs the further methods of a NavigableMap
final class EntryTree extends AbstractMap<Bytes, Stored> implements SortedMap<Bytes, Stored> {

    static final EntryTree EMPTY = new EntryTree(TreeNode.EMPTY);

    private static final int INDEX_BITS = Integer.numberOfTrailingZeros(TreeNode.WIDTH_MAX);

    /**
     * Where a key is or would be, so that a write searches only once.
     *
     * @param path the index of the child at each level, that of the root in the lowest bits
     * @param found the result of the search in the leaf
     * @param value null if there is no entry
     */
    record Slot(Bytes key, long path, int found, Stored value) {}

    private final TreeNode root;
    private final int fromRank;
    private final int toRank;

    private EntryTree(final TreeNode root) {
        this(root, 0, root.size);
    }

    private EntryTree(final TreeNode root, final int fromRank, final int toRank) {
        this.root = root;
        this.fromRank = fromRank;
        this.toRank = toRank;
    }

    static EntryTree of(final SortedMap<Bytes, Stored> entries) {
        final byte[][] keys = entries.keySet().stream().map(Bytes::content).toArray(byte[][]::new);
        return new EntryTree(
                TreeNode.leaf(keys, entries.values().toArray(new Stored[0])).asRoot());
    }

    Slot slotOf(final Bytes key) {
        TreeNode node = root;
        long path = 0;
        for (int shift = 0; !node.isLeaf(); shift += INDEX_BITS) {
            final int index = node.childFor(key.content());
            path |= (long) index << shift;
            node = node.children[index];
        }
        final int found = node.search(key.content());
        return new Slot(key, path, found, found < 0 ? null : node.values[found]);
    }

    /** A copy with this value in a slot of this tree; null removes the entry. */
    EntryTree with(final Slot slot, final Stored value) {
        return slot.value == null && value == null
                ? this
                : new EntryTree(with(root, slot.path, slot, value).asRoot());
    }

    private static TreeNode with(final TreeNode node, final long path, final Slot slot, final Stored value) {
        if (node.isLeaf()) {
            return node.withEntry(slot.found, slot.key.content(), value);
        }
        final int index = (int) (path % TreeNode.WIDTH_MAX);
        return node.withChild(index, with(node.children[index], path >>> INDEX_BITS, slot, value));
    }

    /** The least key from {@code from} on that was written after this place. Skips the subtrees that were not. */
    Optional<Bytes> firstWrittenAfter(final Place place, final Bytes from) {
        return Optional.ofNullable(root.firstWrittenAfter(place, from.content()))
                .map(Bytes::of);
    }

    /** Visits no subtree that is older than the condition, so a large range costs about as much as a small one. */
    boolean meets(final RangeCondition range) {
        final Place newest = range.newest();
        return range.span().in(this).size() == range.count()
                && (newest == null
                        || (!isWrittenAfter(newest, range.span())
                                && isWrittenAfter(new Place(newest.life(), newest.index() - 1), range.span())));
    }

    private boolean isWrittenAfter(final Place place, final Span span) {
        return firstWrittenAfter(place, span.least()).filter(span::contains).isPresent();
    }

    /** How many keys of the whole tree are less than this one. */
    private int rankOf(final Bytes key) {
        TreeNode node = root;
        int rank = 0;
        while (!node.isLeaf()) {
            final int index = node.childFor(key.content());
            for (int i = 0; i < index; i++) {
                rank += node.children[i].size;
            }
            node = node.children[index];
        }
        final int found = node.search(key.content());
        return rank + (found < 0 ? -found - 1 : found);
    }

    private int boundOf(final Bytes key) {
        return Math.max(fromRank, Math.min(toRank, rankOf(key)));
    }

    @Override
    public Stored get(final Object key) {
        return key instanceof Bytes bytes && (size() == root.size || isInRange(rankOf(bytes)))
                ? slotOf(bytes).value
                : null;
    }

    private boolean isInRange(final int rank) {
        return rank >= fromRank && rank < toRank;
    }

    @Override
    public boolean containsKey(final Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return toRank - fromRank;
    }

    @Override
    public Comparator<Bytes> comparator() {
        return null;
    }

    @Override
    public SortedMap<Bytes, Stored> subMap(final Bytes fromKey, final Bytes toKey) {
        return tailMap(fromKey).headMap(toKey);
    }

    @Override
    public SortedMap<Bytes, Stored> headMap(final Bytes toKey) {
        return new EntryTree(root, fromRank, boundOf(toKey));
    }

    @Override
    public SortedMap<Bytes, Stored> tailMap(final Bytes fromKey) {
        return new EntryTree(root, boundOf(fromKey), toRank);
    }

    @Override
    public Bytes firstKey() {
        return keySet().iterator().next();
    }

    @Override
    public Bytes lastKey() {
        return new EntryTree(root, Math.max(fromRank, toRank - 1), toRank).firstKey();
    }

    @Override
    public Set<Bytes> keySet() {
        return new View<>((key, value) -> key, this::containsKey);
    }

    @Override
    public Set<Map.Entry<Bytes, Stored>> entrySet() {
        return new View<>(
                Map::entry,
                sought -> sought instanceof Map.Entry<?, ?> entry
                        && containsKey(entry.getKey())
                        && get(entry.getKey()).equals(entry.getValue()));
    }

    private final class View<T> extends AbstractSet<T> {
        private final BiFunction<Bytes, Stored, T> element;
        private final Predicate<Object> isElement;

        private View(final BiFunction<Bytes, Stored, T> element, final Predicate<Object> isElement) {
            this.element = element;
            this.isElement = isElement;
        }

        @Override
        public int size() {
            return toRank - fromRank;
        }

        @Override
        public boolean contains(final Object sought) {
            return isElement.test(sought);
        }

        @Override
        public Spliterator<T> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.DISTINCT);
        }

        @Override
        public Iterator<T> iterator() {
            return new Cursor<>(element);
        }
    }

    private final class Cursor<T> implements Iterator<T> {
        private final BiFunction<Bytes, Stored, T> element;
        private int rank = fromRank;
        private TreeNode leaf = TreeNode.EMPTY;
        private int index;

        private Cursor(final BiFunction<Bytes, Stored, T> element) {
            this.element = element;
        }

        @Override
        public boolean hasNext() {
            return rank < toRank;
        }

        @Override
        public T next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            if (index == leaf.size) {
                findLeaf();
            }
            rank++;
            return element.apply(Bytes.of(leaf.keys[index]), leaf.values[index++]);
        }

        private void findLeaf() {
            leaf = root;
            index = rank;
            while (!leaf.isLeaf()) {
                int child = 0;
                while (index >= leaf.children[child].size) {
                    index -= leaf.children[child++].size;
                }
                leaf = leaf.children[child];
            }
        }
    }
}
