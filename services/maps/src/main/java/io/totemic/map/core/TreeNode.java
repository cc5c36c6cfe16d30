/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.core;

import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.util.Arrays;

/**
 * An immutable node of an {@link EntryTree}. A leaf has an entry for each key. Any other node has a child for each key,
 * which is the least key in that child.
 */
final class TreeNode {

    static final TreeNode EMPTY = new TreeNode(new byte[0][], new Stored[0], null, 0, Place.NONE);

    /** A wider node makes a search shorter, and its copy longer. */
    static final int WIDTH_MAX = 32;

    private static final int WIDTH_MIN = WIDTH_MAX / 4;

    final byte[][] keys;

    // One of these is null.
    final Stored[] values;
    final TreeNode[] children;

    /** Number of entries below this node. */
    final int size;

    /** No entry below this node has a later version. The entry that had this one may be gone. */
    final Place latest;

    private TreeNode(
            final byte[][] keys, final Stored[] values, final TreeNode[] children, final int size, final Place latest) {
        this.latest = latest;
        this.keys = keys;
        this.values = values;
        this.children = children;
        this.size = size;
    }

    static TreeNode leaf(final byte[][] keys, final Stored[] values) {
        Place latest = Place.NONE;
        for (final Stored value : values) {
            latest = laterOf(latest, value.version());
        }
        return leaf(keys, values, latest);
    }

    private static TreeNode leaf(final byte[][] keys, final Stored[] values, final Place latest) {
        return new TreeNode(keys, values, null, keys.length, latest);
    }

    private static Place laterOf(final Place one, final Place other) {
        return other.compareTo(one) > 0 ? other : one;
    }

    static TreeNode above(final TreeNode[] children) {
        final byte[][] keys = new byte[children.length][];
        int size = 0;
        Place latest = Place.NONE;
        for (int i = 0; i < children.length; i++) {
            keys[i] = children[i].keys[0];
            size += children[i].size;
            latest = laterOf(latest, children[i].latest);
        }
        return new TreeNode(keys, null, children, size, latest);
    }

    boolean isLeaf() {
        return children == null;
    }

    /** As {@link Arrays#binarySearch}, without its call through a comparator. */
    int search(final byte[] key) {
        int low = 0;
        int high = keys.length - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            final int order = Arrays.compareUnsigned(keys[middle], key);
            if (order < 0) {
                low = middle + 1;
            } else if (order > 0) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -low - 1;
    }

    /** The index of the child in which this key belongs. */
    int childFor(final byte[] key) {
        final int found = search(key);
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    /** The least key from {@code from} on whose entry has a later version than {@code place}; null if there is none. */
    byte[] firstWrittenAfter(final Place place, final byte[] from) {
        if (latest.compareTo(place) <= 0) {
            return null;
        }
        if (isLeaf()) {
            final int found = search(from);
            for (int i = found < 0 ? -found - 1 : found; i < keys.length; i++) {
                if (values[i].version().compareTo(place) > 0) {
                    return keys[i];
                }
            }
            return null;
        }
        byte[] first = null;
        for (int i = childFor(from); first == null && i < children.length; i++) {
            first = children[i].firstWrittenAfter(place, from);
        }
        return first;
    }

    /** This leaf with another value, or without the entry if that is null. {@code found} is from {@link #search}. */
    TreeNode withEntry(final int found, final byte[] key, final Stored value) {
        if (found < 0) {
            return leaf(
                    splice(keys, -found - 1, 0, new byte[][] {key}),
                    splice(values, -found - 1, 0, new Stored[] {value}),
                    laterOf(latest, value.version()));
        }
        if (value == null) {
            return leaf(splice(keys, found, 1, EMPTY.keys), splice(values, found, 1, EMPTY.values), latest);
        }
        final Stored[] changed = values.clone();
        changed[found] = value;
        return leaf(keys, changed, laterOf(latest, value.version()));
    }

    /** This node with another child, which is split or joined with a neighbour if its width demands that. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    TreeNode withChild(final int index, final TreeNode child) {
        if (child.keys.length < WIDTH_MIN) {
            final TreeNode joined = index == 0 ? child.join(children[1]) : children[index - 1].join(child);
            return above(splice(children, Math.max(0, index - 1), 2, joined.split()));
        }
        if (child.keys.length > WIDTH_MAX || child.keys[0] != keys[index]) {
            return above(splice(children, index, 1, child.split()));
        }
        final TreeNode[] changed = children.clone();
        changed[index] = child;
        return new TreeNode(
                keys, null, changed, size - children[index].size + child.size, laterOf(latest, child.latest));
    }

    /** The root of a tree with the entries of this node, which may have any width. */
    TreeNode asRoot() {
        if (keys.length > WIDTH_MAX) {
            return above(split()).asRoot();
        }
        return !isLeaf() && children.length == 1 ? children[0] : this;
    }

    private TreeNode join(final TreeNode next) {
        final int end = keys.length;
        return isLeaf()
                ? leaf(splice(keys, end, 0, next.keys), splice(values, end, 0, next.values))
                : above(splice(children, end, 0, next.children));
    }

    /** As few nodes of about equal width as have room for the keys of this one. */
    private TreeNode[] split() {
        if (keys.length <= WIDTH_MAX) {
            return new TreeNode[] {this};
        }
        final TreeNode[] parts = new TreeNode[(keys.length - 1) / WIDTH_MAX + 1];
        for (int i = 0; i < parts.length; i++) {
            final int from = (int) ((long) keys.length * i / parts.length);
            final int to = (int) (keys.length * (i + 1L) / parts.length);
            parts[i] = isLeaf()
                    ? leaf(Arrays.copyOfRange(keys, from, to), Arrays.copyOfRange(values, from, to))
                    : above(Arrays.copyOfRange(children, from, to));
        }
        return parts;
    }

    private static <T> T[] splice(final T[] array, final int at, final int removed, final T[] added) {
        final T[] copy = Arrays.copyOf(array, array.length - removed + added.length);
        System.arraycopy(added, 0, copy, at, added.length);
        System.arraycopy(array, at + removed, copy, at + added.length, array.length - at - removed);
        return copy;
    }
}
