/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.lock.Candidate;
import io.totemic.lock.engine.LockQueues;
import io.totemic.management.metrics.ClientUse;
import io.totemic.spi.GuestRequest;
import io.totemic.spi.GuestView;
import io.totemic.spi.HostedSessions;
import io.totemic.spi.NodeResources;
import io.totemic.spi.OpenState;
import io.totemic.spi.ReplicaRegistry.Inspection;
import io.totemic.spi.StateTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The sessions of clients that one node knows at one moment: its own, and the guests of its states. */
final class ClientLists {

    /** Below the 20 s after which Pekko gives up a request. */
    private static final Duration REVOKED_WITHIN = Duration.ofSeconds(15);

    static final Selection.Traits<ClientUse> TRAITS = new Selection.Traits<>(
            ClientUse::id,
            client -> Objects.toString(client.name(), ""),
            ClientUse::holds,
            client -> !client.standing().equals(ClientUse.ATTACHED));

    /** What is found of one session. */
    private static final class Found {
        private final Map<String, GuestView> guests = new TreeMap<>();
        private final List<String> leads = new ArrayList<>();
        private Optional<HostedSessions.Session> here = Optional.empty();
        private int holds;
        private int waits;
    }

    private final NodeResources resources;
    private final NavigableMap<String, Found> byId = new TreeMap<>();

    ClientLists(final NodeResources resources) {
        this.resources = resources;
        resources.registry().sessions().all().forEach(session -> found(session.key()).here = Optional.of(session));
        final Map<String, List<GuestView>> guests = resources.registry().guests();
        guests.forEach(
                (group, all) -> all.forEach(guest -> found(guest.key()).guests.put(group, guest)));
        for (final Inspection replica : resources.registry().inspect()) {
            if (guests.containsKey(replica.status().group()) && replica.content() instanceof LockQueues queues) {
                queues.from().apply("").forEach(lock -> count(replica.status().group(), lock));
            }
        }
    }

    private static String idOf(final long key) {
        return HexFormat.of().toHexDigits(key);
    }

    private Found found(final long key) {
        return byId.computeIfAbsent(idOf(key), absent -> new Found());
    }

    private void count(final String group, final LockQueues.QueuedLock lock) {
        for (int i = 0; i < lock.clients().size(); i++) {
            // A guest may have come since the guests were listed.
            final Found client = lock.clients()
                    .get(i)
                    .map(guest -> byId.get(idOf(guest.key())))
                    .orElse(null);
            if (client == null) {
                continue;
            }
            if (i >= lock.holders().size()) {
                client.waits++;
            } else if (StateTypes.kindOf(group).equals(Candidate.ELECTIONS)) {
                client.leads.add(Candidate.ELECTIONS.nameOf(group));
            } else {
                client.holds++;
            }
        }
    }

    List<ClientUse> all() {
        return byId.entrySet().stream()
                .map(each -> describe(each.getKey(), each.getValue()))
                .toList();
    }

    private ClientUse describe(final String id, final Found client) {
        final Collection<GuestView> guests = client.guests.values();
        final Optional<GuestView> latest = guests.stream().min(Comparator.comparing(GuestView::isOrphan));
        // A node keeps the session of a client that has moved away until it notices that.
        final Optional<HostedSessions.Session> here = client.here.filter(own -> latest.filter(
                        guest -> !guest.isOrphan() && !guest.host().equals(own.node()))
                .isEmpty());
        final String standing;
        if (guests.stream().anyMatch(GuestView::isRevoked)
                || here.filter(HostedSessions.Session::isRevoked).isPresent()) {
            standing = ClientUse.ENDING;
        } else {
            standing = here.isEmpty() && latest.orElseThrow().isOrphan() ? ClientUse.ORPHAN : ClientUse.ATTACHED;
        }
        return new ClientUse(
                id,
                latest.map(GuestView::name)
                        .or(() -> here.flatMap(HostedSessions.Session::name))
                        .orElse(null),
                here.map(HostedSessions.Session::node)
                        .orElseGet(() -> latest.orElseThrow().host())
                        .unsigned(),
                standing,
                latest.map(GuestView::timeout)
                        .orElseGet(() -> here.orElseThrow().timeout())
                        .toMillis(),
                List.copyOf(client.guests.keySet()),
                here.filter(own -> own.name().isEmpty())
                        .map(HostedSessions.Session::locks)
                        .orElse(client.holds),
                client.waits,
                client.leads,
                guests.stream().mapToInt(GuestView::consumers).sum(),
                here.map(HostedSessions.Session::address).orElse(null),
                here.map(own -> own.age().toMillis()).orElse(null),
                here.map(own -> own.silence().toMillis()).orElse(null));
    }

    /** Ends a session in all states of this node. Empty if there is none; otherwise whether all have confirmed that. */
    Optional<CompletableFuture<Boolean>> revoke(final String id) {
        return Optional.ofNullable(byId.get(id)).map(client -> {
            final long key = HexFormat.fromHexDigitsToLong(id);
            resources.registry().sessions().revoke(key);
            CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
            for (final String group : client.guests.keySet()) {
                final CompletableFuture<Boolean> isConfirmed = new CompletableFuture<>();
                resources
                        .openStates()
                        .find(group, OpenState.class)
                        .ifPresentOrElse(
                                state -> state.host(new GuestRequest.Revoke(key, isConfirmed)),
                                () -> isConfirmed.complete(false));
                all = all.thenCombine(isConfirmed, Boolean::logicalAnd);
            }
            return all.completeOnTimeout(false, REVOKED_WITHIN.toMillis(), TimeUnit.MILLISECONDS);
        });
    }
}
