/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import io.totemic.Replicas;
import io.totemic.budget.Fill;
import io.totemic.lock.Candidate;
import io.totemic.lock.LockEngine;
import io.totemic.lock.engine.LockQueues;
import io.totemic.lock.engine.LockType;
import io.totemic.management.Paging.PageView;
import io.totemic.memory.StateUse;
import io.totemic.payload.PayloadJson;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.queue.QueueStore;
import io.totemic.replicated.StateKind;
import io.totemic.roles.RolesType;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeResources;
import io.totemic.spi.ReplicaRegistry.Inspection;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The replicas, locks, leaders, roles, entries, jobs and events that one node has at one moment. Needs no quorum. */
final class StateLists {

    private static final int TEXT_MAX_CHARACTERS = 4096;

    /** Sorts before all that can follow in the name of a group. */
    private static final String SEPARATOR = "\0";

    private static final Predicate<StateKind> LEADERS = Set.of(Candidate.ELECTIONS, LockType.SINGLETONS)::contains;
    private static final Predicate<StateKind> LOCKS = Set.of(LockEngine.TABLES, LockType.SINGLES)::contains;

    record ReplicaView(
            String group,
            String kind,
            String name,
            Boolean isDurable,
            Integer size,
            Long bytes,
            boolean isServing,
            String reason,
            Long usedBytes,
            Long limitBytes,
            long refusals,
            boolean hasOnlyKeepers,
            boolean isLeftToKeepers,
            Map<String, Long> counts,
            String noun,
            boolean holdsData,
            boolean dropsOldest,
            List<String> troubles,
            List<String> warnings) {

        private static final Selection.Traits<ReplicaView> TRAITS = new Selection.Traits<>(
                ReplicaView::group,
                ReplicaView::name,
                replica -> Objects.requireNonNullElse(replica.usedBytes, 0L),
                ReplicaView::needsAttention);

        private boolean needsAttention() {
            return !isServing
                    || !warnings.isEmpty()
                    || troubles.stream().anyMatch(name -> counts.getOrDefault(name, 0L) > 0)
                    || (limitBytes != null && !dropsOldest && Fill.isNearlyFull(usedBytes, limitBytes));
        }
    }

    record LockView(
            String table,
            String key,
            String mode,
            List<Long> holders,
            List<Long> waiters,
            String token,
            boolean isCurrent,
            Long sinceMs,
            List<String> holderClients,
            List<String> waiterClients) {}

    record LeaderView(
            String name,
            String kind,
            Long leader,
            List<Long> candidates,
            String token,
            boolean isCurrent,
            Long sinceMs,
            String reason,
            String leaderClient,
            List<String> candidateClients) {}

    record RoleView(String name, String workload, List<Long> active, List<Long> standby, boolean isCurrent) {
        private static final Selection.Traits<RoleView> TRAITS = new Selection.Traits<>(
                RoleView::position, RoleView::workload, role -> role.active.size(), role -> role.active.isEmpty());

        private String position() {
            return name + SEPARATOR + workload;
        }
    }

    private record TableLock(Inspection table, LockQueues.QueuedLock lock) {
        String position() {
            return groupOf(table) + SEPARATOR + lock.key();
        }

        LockView view() {
            return new LockView(
                    nameOf(table),
                    lock.key(),
                    lock.isShared() ? "shared" : "exclusive",
                    idsOf(lock.holders()),
                    idsOf(lock.waiters()),
                    lock.token(),
                    isServing(table),
                    lock.sinceMs().orElse(null),
                    holderClientsOf(lock),
                    waiterClientsOf(lock));
        }
    }

    private final List<Inspection> all;
    private final Viewer viewer;
    private final boolean isKeeper;
    private final boolean hasApplications;
    private final NodeResources resources;
    private final Map<String, StateUse> uses;

    /** The lists leave out what the viewer may not see, before they are cut into pages: a cursor has a name too. */
    StateLists(final Replicas replicas, final Viewer viewer) {
        this.viewer = viewer;
        resources = NodeResources.of(replicas);
        all = resources.registry().inspect();
        // Each embedded node has at least the default lock table open.
        hasApplications = all.stream().anyMatch(replica -> isServing(replica) && !replica.hasOnlyKeepers());
        isKeeper = resources.registry().keeping().host() != Keeping.Host.NONE;
        uses = resources.budget().states().stream()
                .collect(Collectors.toMap(StateUse::group, use -> use, (one, other) -> one));
    }

    /** With a label, only the replicas of that kind are listed. */
    Selection.CountedPage<ReplicaView> replicas(
            final Paging paging,
            final Selection selection,
            final boolean withLeaders,
            final boolean withQueues,
            final Optional<String> label) {
        final Predicate<StateKind> kinds = kind -> (withLeaders || !LEADERS.test(kind))
                && (withQueues || !kind.equals(QueueStore.KIND))
                && label.map(kind.label()::equals).orElse(true);
        return selection.page(paging, from("", kinds).map(this::replicaView), ReplicaView.TRAITS);
    }

    /** The group of this name; else those of the states that their users call so. */
    List<String> groupsCalled(final String name) {
        return find(name).isPresent()
                ? List.of(name)
                : all.stream()
                        .filter(replica -> nameOf(replica).equals(name))
                        .map(StateLists::groupOf)
                        .distinct()
                        .toList();
    }

    PageView<LockView> locks(final Paging paging) {
        return paging.page(this::locksFrom, TableLock::position, TableLock::view);
    }

    PageView<LeaderView> leaders(final Paging paging) {
        return paging.page(from -> from(from, LEADERS), StateLists::groupOf, StateLists::leaderView);
    }

    /** A page of a list of the state with this name or group; empty if none is open. Calls the application's codecs. */
    Optional<PageView<?>> rows(final StateKind kind, final String list, final String name, final Paging paging) {
        final Inspection replica = find(kind.groupOf(name)).or(() -> find(name)).orElse(null);
        if (replica == null
                || !(replica.content() instanceof Content.Lists content)
                || !content.lists().containsKey(list)) {
            return Optional.empty();
        }
        final var display = new Content.Display(this::textOf, isServing(replica));
        return Optional.of(paging.page(
                content.lists().get(list),
                Content.Row::position,
                row -> row.view().apply(display)));
    }

    Selection.CountedPage<RoleView> roles(final Paging paging, final Selection selection) {
        return selection.page(paging, from("", RolesType.KIND::equals).flatMap(this::rolesOf), RoleView.TRAITS);
    }

    private Stream<RoleView> rolesOf(final Inspection table) {
        if (!(resources.contentOf(table) instanceof RolesType.Workloads workloads)) {
            return Stream.empty();
        }
        return workloads.owners().entrySet().stream()
                .map(work -> new RoleView(
                        nameOf(table),
                        work.getKey(),
                        idsOf(work.getValue().active()),
                        idsOf(work.getValue().standby()),
                        isServing(table)));
    }

    Optional<Inspection> find(final String group) {
        return all.stream().filter(replica -> groupOf(replica).equals(group)).findFirst();
    }

    private Stream<Inspection> from(final String group, final Predicate<StateKind> kinds) {
        return allFrom(group, kinds).filter(replica -> viewer.sees(groupOf(replica)));
    }

    private Stream<Inspection> allFrom(final String group, final Predicate<StateKind> kinds) {
        return all.stream().filter(replica -> groupOf(replica).compareTo(group) >= 0 && kinds.test(kindOf(replica)));
    }

    private Stream<TableLock> locksFrom(final String position) {
        final String[] start = position.split(SEPARATOR, 2);
        return allFrom(start[0], LOCKS)
                .flatMap(table -> locksOf(
                                table, start.length > 1 && groupOf(table).equals(start[0]) ? start[1] : "")
                        .filter(lock -> viewer.seesLock(groupOf(table), lock.key()))
                        .map(lock -> new TableLock(table, lock)));
    }

    private static Stream<LockQueues.QueuedLock> locksOf(final Inspection table, final String from) {
        return table.content() instanceof LockQueues queues ? queues.from().apply(from) : Stream.empty();
    }

    private ReplicaView replicaView(final Inspection replica) {
        final Optional<StateUse> use = Optional.ofNullable(uses.get(groupOf(replica)));
        final Optional<StateType> type = StateTypes.of(groupOf(replica));
        final Content content = resources.contentOf(replica);
        final Map<String, Long> counts = content.counts();
        return new ReplicaView(
                groupOf(replica),
                kindOf(replica).label(),
                nameOf(replica),
                replica.isDurable().orElse(null),
                content.size(),
                content.bytes(),
                isServing(replica),
                replica.status().reason(),
                use.map(known -> known.footprint().bytes()).orElse(null),
                use.map(known -> known.footprint().limitBytes())
                        .filter(limit -> limit > 0)
                        .orElse(null),
                use.map(StateUse::refusals).orElse(0L),
                replica.hasOnlyKeepers(),
                replica.hasOnlyKeepers() && hasApplications,
                counts,
                kindOf(replica).noun(),
                type.map(StateType::holdsData).orElse(true),
                use.isPresent() && use.get().footprint().whenFull().dropsOldest(),
                type.map(StateType::troubles).orElse(List.of()),
                type.filter(known -> isServing(replica)).stream()
                        .flatMap(known -> known.warnings(nameOf(replica), counts).stream())
                        .map(StateType.Warning::sentence)
                        .toList());
    }

    private static LeaderView leaderView(final Inspection election) {
        final Optional<LockQueues.QueuedLock> held =
                locksOf(election, "").filter(lock -> !lock.holders().isEmpty()).findFirst();
        return new LeaderView(
                nameOf(election),
                kindOf(election).label(),
                held.map(lock -> lock.holders().get(0).unsigned()).orElse(null),
                held.map(lock -> idsOf(lock.waiters())).orElse(List.of()),
                held.map(LockQueues.QueuedLock::token).orElse(null),
                isServing(election),
                held.flatMap(LockQueues.QueuedLock::sinceMs).orElse(null),
                election.status().reason(),
                held.map(lock -> holderClientsOf(lock).get(0)).orElse(null),
                held.map(StateLists::waiterClientsOf).orElse(List.of()));
    }

    private static List<String> holderClientsOf(final LockQueues.QueuedLock lock) {
        return namesOf(lock.clients().stream().limit(lock.holders().size()));
    }

    private static List<String> waiterClientsOf(final LockQueues.QueuedLock lock) {
        return namesOf(lock.clients().stream().skip(lock.holders().size()));
    }

    /** Null stands for a request that the node has made itself. */
    private static List<String> namesOf(final Stream<Optional<GuestView>> clients) {
        return clients.map(client -> client.map(GuestView::name).orElse(null)).toList();
    }

    private String textOf(final Supplier<?> decoder) {
        try {
            final String text = render(decoder.get());
            return text.length() > TEXT_MAX_CHARACTERS ? Shown.beginning(text, TEXT_MAX_CHARACTERS) + "..." : text;
        } catch (final RuntimeException e) {
            return "(unreadable: " + e + ")";
        }
    }

    private String render(final Object value) {
        // A keeper knows no classes, and has the bytes that the nodes and clients have written.
        final Optional<String> plain =
                value instanceof byte[] bytes && isKeeper ? PayloadJson.toBareText(bytes, false) : Optional.empty();
        if (plain.isPresent()) {
            return plain.get();
        }
        try {
            return value instanceof String text ? text : JsonAnswers.text(value);
        } catch (final IllegalStateException notJson) {
            return String.valueOf(value);
        }
    }

    /** A new state that waits for other nodes counts as serving for readiness, but has a reason. */
    private static boolean isServing(final Inspection replica) {
        return replica.status().isServing() && replica.status().reason().isEmpty();
    }

    private static String groupOf(final Inspection replica) {
        return replica.status().group();
    }

    private static StateKind kindOf(final Inspection replica) {
        return StateTypes.kindOf(groupOf(replica));
    }

    private static String nameOf(final Inspection replica) {
        return kindOf(replica).nameOf(groupOf(replica));
    }

    private static List<Long> idsOf(final List<NodeId> nodes) {
        return nodes.stream().map(NodeId::unsigned).toList();
    }
}
