/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The states that are open on a node, and who has them open. A durable state has one file on a node, and so one
 * replica, which the handles of the application, the keeper and the clients share. A state of which the application has
 * no handle is a <i>spare</i>. Safe from any thread.
 *
 * <p>Source: {@code docs/decisions/0156-a-state-belongs-to-the-cluster.md}.
 */
public final class OpenStates {

    /**
     * What the application wants to open.
     *
     * @param isShared whether the handle goes beside any others, whatever their settings
     * @param fits whether an open state has the settings that the handle needs
     */
    public record Wish<T extends OpenState>(
            String group, boolean isDurable, boolean isShared, Class<T> type, Predicate<T> fits, Supplier<T> opener) {}

    /** The hold of one handle on its state. */
    public final class Use<T extends OpenState> {
        private final Wish<T> wish;
        private final Entry entry;
        private final AtomicBoolean isReleased = new AtomicBoolean();

        private Use(final Wish<T> wish, final Entry entry) {
            this.wish = wish;
            this.entry = entry;
        }

        public T state() {
            return wish.type.cast(entry.state);
        }

        /**
         * The handle is closed. After the last one the state closes too, unless it may stay and the node keeps it.
         *
         * @return whether the state is still open
         */
        public boolean release(final boolean mayStay) {
            if (!isReleased.getAndSet(true)) {
                onReleased(wish, entry, mayStay);
            }
            return !entry.state.isClosed();
        }
    }

    private static final class Entry {
        private final OpenState state;
        private final boolean isDurable;
        private int handles;
        private boolean hasUnsharedHandle;

        private Entry(final OpenState state, final boolean isDurable) {
            this.state = state;
            this.isDurable = isDurable;
        }
    }

    private final Keeping keeping;
    private final Map<String, List<Entry>> byGroup = new HashMap<>();

    /** The groups of which actors of the application run replicas by themselves, with the number of those actors. */
    private final Map<String, Integer> reserved = new HashMap<>();

    private long openings;
    private boolean isKeeperOpening;

    OpenStates(final Keeping keeping) {
        this.keeping = keeping;
    }

    /** What a second user of this group is told. */
    public static String openTwice(final String group) {
        return group + " is durable, and is open on this node already. Share the object that was opened first, or"
                + " close that one before you open another";
    }

    /**
     * Runs {@code opener}, and lists the state until it has stopped. For the keeper, and for a state that is its own
     * handle.
     *
     * @throws IllegalStateException if the state is durable, and the application has it open already
     */
    public synchronized <T extends OpenState> T open(
            final String group, final boolean isDurable, final Supplier<T> opener) {
        if (!isKeeperOpening) {
            makeWay(group, isDurable);
        }
        final T state = opener.get();
        final Entry entry = add(group, state, isDurable);
        entry.handles = isKeeperOpening ? 0 : 1;
        entry.hasUnsharedHandle = !isKeeperOpening;
        return state;
    }

    /**
     * Gives a handle the durable state that is open already, or else a new one.
     *
     * @throws IllegalStateException if the state is durable, and the application has it open already
     */
    public synchronized <T extends OpenState> Use<T> use(final Wish<T> wish) {
        final Optional<Entry> fitting = durableOf(wish.group).filter(entry -> suits(entry, wish));
        if (fitting.isPresent()) {
            keeping.onTakenOver(wish.group, true);
        } else {
            makeWay(wish.group, wish.isDurable);
        }
        final Entry entry = fitting.orElseGet(() -> add(wish.group, wish.opener.get(), wish.isDurable));
        entry.handles++;
        entry.hasUnsharedHandle |= !wish.isShared;
        keeping.setDeclined(wish.group, false);
        return new Use<>(wish, entry);
    }

    private static <T extends OpenState> boolean suits(final Entry entry, final Wish<T> wish) {
        if (!wish.isDurable || !wish.type.isInstance(entry.state) || (entry.handles == 0 && entry.state.hasEnded())) {
            return false;
        }
        return (wish.isShared && entry.handles > 0)
                || (!entry.hasUnsharedHandle && wish.fits.test(wish.type.cast(entry.state)));
    }

    /** Closes the spare of this group, whose place a replica with the settings of the application will take. */
    private void makeWay(final String group, final boolean needsFile) {
        final Entry present = durableOf(group).orElse(null);
        if (present != null && present.handles == 0) {
            keeping.onTakenOver(group, false);
            present.state.close();
        } else if (present != null && needsFile) {
            throw new IllegalStateException(openTwice(group));
        }
    }

    private Entry add(final String group, final OpenState state, final boolean isDurable) {
        final Entry entry = new Entry(state, isDurable);
        byGroup.computeIfAbsent(group, absent -> new ArrayList<>(1)).add(entry);
        openings++;
        state.whenStopped().thenRun(() -> remove(group, entry));
        return entry;
    }

    private synchronized void onReleased(final Wish<?> wish, final Entry entry, final boolean mayStay) {
        entry.handles--;
        entry.hasUnsharedHandle &= wish.isShared;
        if (entry.handles > 0) {
            return;
        }
        // An application frees the memory of a state that is not durable by closing it on all nodes.
        keeping.setDeclined(wish.group, !entry.isDurable && !entry.state.isClosed());
        final boolean stays =
                mayStay && entry.isDurable && keeping.host() == Keeping.Host.APPLICATION && !entry.state.hasEnded();
        if (!stays) {
            entry.state.close();
            keeping.onChanged(wish.group);
        }
    }

    /**
     * An actor of the application is about to run a replica of this group by itself. The keeper makes way for it.
     *
     * @return to be run once, when the actor ends
     */
    public synchronized Runnable reserve(final String group, final boolean isDurable) {
        makeWay(group, false);
        reserved.merge(group, 1, Integer::sum);
        keeping.setDeclined(group, false);
        return () -> unreserve(group, isDurable);
    }

    private synchronized void unreserve(final String group, final boolean isDurable) {
        reserved.computeIfPresent(group, (same, actors) -> actors == 1 ? null : actors - 1);
        keeping.setDeclined(group, !isDurable);
        keeping.onChanged(group);
    }

    /** Runs {@code opener} for the keeper, unless the state has been opened on this node meanwhile. */
    public synchronized <T> Optional<T> keep(final String group, final Supplier<T> opener) {
        if (isHeld(group)) {
            return Optional.empty();
        }
        isKeeperOpening = true;
        try {
            return Optional.of(opener.get());
        } finally {
            isKeeperOpening = false;
        }
    }

    /** Closes a state of the keeper, unless the application has taken it over meanwhile. */
    public synchronized void letGo(final String group, final OpenState state, final Keeping.Note note) {
        if (!note.isTakenOver()) {
            state.close();
            keeping.remove(group);
        }
    }

    private synchronized void remove(final String group, final Entry entry) {
        byGroup.computeIfPresent(group, (same, all) -> all.remove(entry) && all.isEmpty() ? null : all);
        keeping.onChanged(group);
    }

    private Stream<Entry> entriesOf(final String group) {
        return byGroup.getOrDefault(group, List.of()).stream().filter(entry -> !entry.state.isClosed());
    }

    private Optional<Entry> durableOf(final String group) {
        return entriesOf(group).filter(entry -> entry.isDurable).findFirst();
    }

    /** Whether this node runs an application, and holds this state although the application has no handle of it. */
    public synchronized boolean isSpare(final String group) {
        final List<Entry> entries = byGroup.get(group);
        return keeping.host() == Keeping.Host.APPLICATION
                && !reserved.containsKey(group)
                && entries != null
                && entries.stream().allMatch(entry -> entry.handles == 0);
    }

    /** The oldest state of this group that is not closed, if it is of this type. */
    public synchronized <T> Optional<T> find(final String group, final Class<T> type) {
        return entriesOf(group)
                .findFirst()
                .map(entry -> entry.state)
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** Grows whenever a state is opened, so nobody needs to look for an absent one before that. */
    public synchronized long openings() {
        return openings;
    }

    public synchronized int size() {
        return byGroup.size();
    }

    /** The groups that have a state which is not closed. */
    public synchronized List<String> groups() {
        return byGroup.keySet().stream()
                .filter(group -> entriesOf(group).findAny().isPresent())
                .toList();
    }

    /** Whether this group is among the {@link #heldGroups}. */
    public synchronized boolean isHeld(final String group) {
        return reserved.containsKey(group) || entriesOf(group).findAny().isPresent();
    }

    /** The {@link #groups}, with those that actors have reserved. */
    public synchronized Set<String> heldGroups() {
        final Set<String> held = new HashSet<>(groups());
        held.addAll(reserved.keySet());
        return held;
    }
}
