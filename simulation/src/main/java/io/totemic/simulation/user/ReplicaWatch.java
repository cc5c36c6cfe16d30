/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.annotation.InternalApi;
import io.totemic.lock.engine.LockQueues;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Watches the replicas of all nodes: compares those of the user's state machines, and logs who holds which lock. */
@InternalApi
public final class ReplicaWatch {

    /** Comparing takes as long as a state is large, so after this many times only some states are compared. */
    private static final int COMPARED_ALWAYS = 500;

    private static final int LOCKS_SHOWN = 50;
    private static final int HOLDERS_IN_MESSAGE = 5;
    private static final int TEXT_MAX = 300;

    private record Applied(Object version, Object state) {}

    private record Reached(String group, Object version) {}

    private record Grant(String lock, String token, String holder) {}

    private final UserCode code;
    private final Map<String, Map<Owner, Applied>> latest = new TreeMap<>();
    private final Map<String, ReplicaRegistry> changed = new LinkedHashMap<>();
    private final Set<Reached> reached = new HashSet<>();
    private final Map<String, List<Grant>> held = new TreeMap<>();
    private final Map<String, Boolean> hasLocks = new HashMap<>();
    private final Set<Grant> granted = new HashSet<>();
    private final Set<Grant> released = new HashSet<>();
    private long comparisons;

    /** For one run. */
    public ReplicaWatch(final UserCode code) {
        this.code = code;
    }

    /** Watches the replicas of a node that has started. */
    public void watch(final Owner owner, final ReplicaRegistry registry) {
        registry.watch((group, version, state) -> {
            if (version != null && hasLocks.getOrDefault(group, true) && reached.add(new Reached(group, version))) {
                changed.put(group, registry);
            }
            if (version != null && isOfUser(group)) {
                latest.computeIfAbsent(group, none -> new LinkedHashMap<>()).put(owner, new Applied(version, state));
                comparisons++;
                if (comparisons % (1 + comparisons / COMPARED_ALWAYS) == 0) {
                    compare(group, owner);
                }
            }
        });
    }

    private static boolean isOfUser(final String group) {
        return StateTypes.of(group)
                .filter(type -> Frames.isTotemic(type.getClass().getName()))
                .isEmpty();
    }

    /** Compares the last states of all replicas. */
    public void compareAll() {
        latest.forEach((group, states) -> states.keySet().forEach(owner -> compare(group, owner)));
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    private void compare(final String group, final Owner owner) {
        final Applied own = latest.get(group).get(owner);
        latest.get(group).forEach((other, applied) -> {
            if (other != owner && !code.findings().hasAny() && applied.version.equals(own.version)) {
                StateComparison.compare(applied.state, own.state)
                        .ifPresent(difference -> report(group, other, owner, difference));
            }
        });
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
        hasLocks.putIfAbsent(group, content instanceof LockQueues);
        if (!(content instanceof LockQueues locks)) {
            return;
        }
        final List<Grant> now = new ArrayList<>();
        locks.from().apply("").limit(LOCKS_SHOWN).forEach(lock -> {
            for (int i = 0; i < lock.holders().size(); i++) {
                final String holder = lock.clients()
                        .get(i)
                        .map(GuestView::name)
                        .orElse("node " + lock.holders().get(i));
                now.add(new Grant(nameOf(group, lock.key()), shown(lock.token()), holder));
            }
        });
        for (final Grant before : held.getOrDefault(group, List.of())) {
            if (!now.contains(before) && locks.size() < LOCKS_SHOWN && released.add(before)) {
                log(before, "no longer holds " + before.lock);
            }
        }
        held.put(group, now);
        now.stream()
                .filter(granted::add)
                .forEach(grant -> log(grant, "holds " + grant.lock + ", token " + grant.token));
    }

    /** Who holds what, for the message of a test that has waited in vain. */
    public String describeHolders() {
        return held.values().stream()
                .flatMap(List::stream)
                .limit(HOLDERS_IN_MESSAGE)
                .map(grant -> "\n  " + grant.holder + " holds " + grant.lock)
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

    private void log(final Grant grant, final String text) {
        final int node =
                grant.holder.matches("node \\d+") ? Integer.parseInt(grant.holder.substring("node ".length())) : 0;
        code.log().add(grant.holder, node, RunLog.Kind.HOLDER, text);
    }
}
