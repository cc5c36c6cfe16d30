/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import io.totemic.lock.engine.LockQueues;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.spi.GuestView;
import io.totemic.spi.ReplicaRegistry;
import io.totemic.spi.StateTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Watches the replicas of all nodes: compares those of the user's state machines, and logs each entry once. */
@InternalApi
public final class ReplicaWatch {

    /** Comparing takes as long as a state is large, so after this many times only some states are compared. */
    private static final int COMPARED_ALWAYS = 500;

    /** The entries of a replica that lags further behind are logged again. */
    private static final int VERSIONS_KEPT = 100_000;

    private static final int LOCKS_SHOWN = 50;
    private static final int HOLDERS_IN_MESSAGE = 5;
    private static final int TEXT_MAX = 300;

    private record Applied(Object version, Object state) {}

    /** What is known of one replicated state. */
    private final class Watched {
        final boolean isOfUser;
        final StateLines lines;

        /** The latest versions that a replica has reached, and whether one was certain of that. */
        final SequencedMap<Object, Boolean> reached = new LinkedHashMap<>();

        boolean mayHaveLocks = true;

        Watched(final String group) {
            isOfUser = StateTypes.of(group)
                    .filter(type -> Frames.isTotemic(type.getClass().getName()))
                    .isEmpty();
            lines = new StateLines(code.log(), jobs, group, isOfUser);
        }
    }

    private record Grant(String group, String key, String token, String holder, int node) {
        String lock() {
            return nameOf(group, key);
        }
    }

    private final UserCode code;
    private final DeadJobs jobs;
    private final Map<String, Map<Owner, Applied>> latest = new TreeMap<>();
    private final Map<String, ReplicaRegistry> changed = new LinkedHashMap<>();
    private final Map<String, Watched> watched = new HashMap<>();
    private final Map<String, List<Grant>> held = new TreeMap<>();
    private final Set<Grant> granted = new HashSet<>();
    private final Set<Grant> released = new HashSet<>();
    private long comparisons;

    /** For one run. */
    public ReplicaWatch(final UserCode code, final RunOnlooker onlooker) {
        this.code = code;
        jobs = onlooker.jobs;
    }

    /** Watches the replicas of a node that has started. */
    public void watch(final Owner owner, final ReplicaRegistry registry) {
        registry.watch((group, entry) -> {
            final Watched state = watched.computeIfAbsent(group, Watched::new);
            final Boolean wasCertain = state.reached.putIfAbsent(entry.version(), entry.isCertain());
            if (wasCertain == null) {
                state.lines.add(entry);
                if (state.reached.size() > VERSIONS_KEPT) {
                    state.reached.pollFirstEntry();
                }
            }
            if (entry.isCertain() && state.mayHaveLocks && !Boolean.TRUE.equals(wasCertain)) {
                state.reached.put(entry.version(), true);
                changed.put(group, registry);
            }
            if (entry.isCertain() && state.isOfUser) {
                latest.computeIfAbsent(group, none -> new LinkedHashMap<>())
                        .put(owner, new Applied(entry.version(), entry.whole()));
                comparisons++;
                if (comparisons % (1 + comparisons / COMPARED_ALWAYS) == 0) {
                    compare(group, owner, false);
                }
            }
        });
    }

    /** Compares the last states of all replicas. */
    public void compareAll() {
        latest.forEach((group, states) -> states.keySet().forEach(owner -> compare(group, owner, true)));
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void compare(final String group, final Owner owner, final boolean isFinal) {
        final Applied own = latest.get(group).get(owner);
        for (final Map.Entry<Owner, Applied> other : latest.get(group).entrySet()) {
            if (other.getKey() != owner
                    && other.getValue().version.equals(own.version)
                    && !code.findings().hasAny()) {
                StateComparison.compare(other.getValue().state, own.state)
                        .ifPresent(difference -> report(group, other.getKey(), owner, difference));
                // The others of this version have been compared with that one.
                if (!isFinal) {
                    return;
                }
            }
        }
    }

    private void report(
            final String group, final Owner first, final Owner second, final StateComparison.Difference difference) {
        final String what = difference.path().isEmpty() ? "" : difference.path() + " = ";
        final String text = "the state machine of " + group + " is not deterministic: after the same commands\n  "
                + first.name() + " has " + what + show(difference.first()) + "\n  "
                + second.name() + " has " + what + show(difference.second())
                + "\nIts apply must use no clock, no random numbers and nothing of its node, and change no state";
        code.findings().add(text, null);
    }

    private static String show(final Object state) {
        final String text = String.valueOf(state);
        return text.length() <= TEXT_MAX ? text : "..." + text.substring(text.length() - TEXT_MAX);
    }

    /** Logs each grant and release when the first replica shows it. */
    public void afterStep() {
        if (!changed.isEmpty()) {
            changed.forEach(this::logHolders);
            changed.clear();
        }
    }

    private void logHolders(final String group, final ReplicaRegistry registry) {
        final Object content = registry.contentOf(group);
        if (!(content instanceof LockQueues locks)) {
            watched.get(group).mayHaveLocks = held.containsKey(group);
            return;
        }
        final List<Grant> now = new ArrayList<>();
        locks.from().apply("").limit(LOCKS_SHOWN).forEach(lock -> {
            for (int i = 0; i < lock.holders().size(); i++) {
                final Optional<GuestView> client = lock.clients().get(i);
                final NodeId node = lock.holders().get(i);
                now.add(new Grant(
                        group,
                        lock.key(),
                        lock.token(),
                        client.map(GuestView::name).orElseGet(() -> "node " + node),
                        client.isPresent() ? 0 : node.value()));
            }
        });
        for (final Grant before : held.getOrDefault(group, List.of())) {
            if (!now.contains(before) && locks.size() < LOCKS_SHOWN && released.add(before)) {
                log(before, () -> "no longer holds " + before.lock());
            }
        }
        held.put(group, now);
        now.stream()
                .filter(granted::add)
                .forEach(grant -> log(grant, () -> "holds " + grant.lock() + ", token " + shown(grant.token)));
    }

    /** Whether this process holds a lock or an office. */
    public boolean isHolder(final Owner process) {
        return held.values().stream().flatMap(List::stream).anyMatch(grant -> grant.holder.equals(process.name()));
    }

    /** Who holds what, for the message of a test that has waited in vain. */
    public String describeHolders() {
        return held.values().stream()
                .flatMap(List::stream)
                .limit(HOLDERS_IN_MESSAGE)
                .map(grant -> "\n  " + grant.holder + " holds " + grant.lock())
                .collect(Collectors.joining());
    }

    /** As the user's code prints a token. */
    private static String shown(final String sortable) {
        final int half = sortable.length() / 2;
        return new Place(
                        Long.parseUnsignedLong(sortable.substring(0, half), 16),
                        Long.parseUnsignedLong(sortable.substring(half), 16))
                .toString();
    }

    private static String nameOf(final String group, final String key) {
        if (StateTypes.isDefault(group)) {
            return "lock " + key;
        }
        final boolean isOnlyKey = key.isEmpty()
                || (key.equals("leader") && StateTypes.kindOf(group).noun().equals("election"));
        return isOnlyKey ? StateTypes.titleOf(group) : key + " of " + StateTypes.titleOf(group);
    }

    private void log(final Grant grant, final Supplier<String> text) {
        code.log().add(grant.holder, grant.node, RunLog.Kind.HOLDER, text);
    }
}
