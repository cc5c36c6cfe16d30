/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.databind.JsonNode;
import io.totemic.Replicas;
import io.totemic.inspection.Content;
import io.totemic.management.Paging.PageView;
import io.totemic.management.status.StateCounts;
import io.totemic.management.status.StateKind;
import io.totemic.memory.StateUse;
import io.totemic.payload.PlainPayloads;
import io.totemic.protocol.NodeId;
import io.totemic.spi.NodeResources;
import io.totemic.spi.OpenStates;
import io.totemic.spi.ReplicaRegistry.Inspection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The replicas, locks, leaders, roles, entries, jobs and events that one node has at one moment. Needs no quorum. */
final class StateLists {

    private static final int TEXT_MAX_CHARACTERS = 4096;

    /** Sorts before all that can follow in the name of a group. */
    private static final String SEPARATOR = "\0";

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
            Map<String, Long> counts) {}

    record LockView(
            String table,
            String key,
            String mode,
            List<Long> holders,
            List<Long> waiters,
            String token,
            boolean isCurrent,
            Long sinceMs) {}

    record LeaderView(
            String name,
            String kind,
            Long leader,
            List<Long> candidates,
            String token,
            boolean isCurrent,
            Long sinceMs,
            String reason) {}

    record EntryView(
            String key,
            String value,
            int valueBytes,
            String revision,
            Long ttlSeconds,
            Long owner,
            boolean isCurrent) {}

    record RoleView(String name, String workload, List<Long> active, List<Long> standby, boolean isCurrent) {
        private String position() {
            return name + SEPARATOR + workload;
        }
    }

    record JobView(
            String id,
            String state,
            String value,
            int valueBytes,
            int attempts,
            long dueMs,
            String error,
            String schedule,
            Long holder,
            boolean isCurrent) {}

    record TopicEventView(String place, String key, String value, int valueBytes, boolean isCurrent) {}

    private record TableLock(Inspection table, Content.QueuedLock lock) {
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
                    lock.sinceMs().orElse(null));
        }
    }

    private final List<Inspection> all;
    private final boolean isKeeper;
    private final OpenStates open;
    private final Map<String, StateUse> uses;

    StateLists(final Replicas replicas) {
        all = NodeResources.of(replicas).registry().inspect();
        open = NodeResources.of(replicas).openStates();
        isKeeper = NodeResources.of(replicas).registry().keeping().isKeeper();
        uses = NodeResources.of(replicas).budget().states().stream()
                .collect(Collectors.toMap(StateUse::group, use -> use, (one, other) -> one));
    }

    PageView<ReplicaView> replicas(final Paging paging) {
        return paging.page(from -> from(from, StateKind.values()), StateLists::groupOf, this::replicaView);
    }

    /** The replicas that {@link #leaders} does not list. */
    PageView<ReplicaView> withoutLeaders(final Paging paging) {
        return paging.page(
                from -> from(
                        from,
                        StateKind.MAP,
                        StateKind.QUEUE,
                        StateKind.TOPIC,
                        StateKind.ROLES,
                        StateKind.LOCKS,
                        StateKind.LOCK,
                        StateKind.MACHINE),
                StateLists::groupOf,
                this::replicaView);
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
        return paging.page(
                from -> from(from, StateKind.ELECTION, StateKind.SINGLETON),
                StateLists::groupOf,
                StateLists::leaderView);
    }

    /** Empty if no such map is open. Calls the codecs of the application. */
    Optional<PageView<EntryView>> entries(final String name, final Paging paging) {
        return find(StateKind.MAP, name)
                .flatMap(map -> map.content() instanceof Content.Entries entries
                        ? Optional.of(
                                paging.page(entries.from(), Content.MapEntry::position, entry -> entryView(map, entry)))
                        : Optional.empty());
    }

    /** The same for the jobs of a queue. */
    Optional<PageView<JobView>> jobs(final String name, final boolean isOnlyDead, final Paging paging) {
        return find(StateKind.QUEUE, name)
                .flatMap(queue -> queue.content() instanceof Content.Jobs jobs
                        ? Optional.of(paging.page(
                                isOnlyDead ? jobs.deadFrom() : jobs.from(),
                                Content.QueuedJob::id,
                                job -> jobView(queue, job)))
                        : Optional.empty());
    }

    /** The same for the events of a topic, oldest first. */
    Optional<PageView<TopicEventView>> events(final String name, final Paging paging) {
        return find(StateKind.TOPIC, name)
                .flatMap(topic -> topic.content() instanceof Content.Events events
                        ? Optional.of(paging.page(
                                events.from(), Content.RetainedEvent::position, event -> eventView(topic, event)))
                        : Optional.empty());
    }

    PageView<RoleView> roles(final Paging paging) {
        return paging.page(this::rolesFrom, RoleView::position, role -> role);
    }

    private Stream<RoleView> rolesFrom(final String position) {
        final String[] start = position.split(SEPARATOR, 2);
        return from(StateKind.ROLES.groupOf(start[0]), StateKind.ROLES)
                .flatMap(table ->
                        rolesOf(table, start.length > 1 && nameOf(table).equals(start[0]) ? start[1] : ""));
    }

    private Stream<RoleView> rolesOf(final Inspection table, final String from) {
        return StateCounts.ownersOf(table, open).orElseGet(TreeMap::new).tailMap(from).entrySet().stream()
                .map(work -> new RoleView(
                        nameOf(table),
                        work.getKey(),
                        idsOf(work.getValue().active()),
                        idsOf(work.getValue().standby()),
                        isServing(table)));
    }

    private Optional<Inspection> find(final StateKind kind, final String nameOrGroup) {
        return find(kind.groupOf(nameOrGroup)).or(() -> find(nameOrGroup));
    }

    Optional<Inspection> find(final String group) {
        return all.stream().filter(replica -> groupOf(replica).equals(group)).findFirst();
    }

    private Stream<Inspection> from(final String group, final StateKind... kinds) {
        return all.stream()
                .filter(replica ->
                        groupOf(replica).compareTo(group) >= 0 && List.of(kinds).contains(kindOf(replica)));
    }

    private Stream<TableLock> locksFrom(final String position) {
        final String[] start = position.split(SEPARATOR, 2);
        return from(start[0], StateKind.LOCKS, StateKind.LOCK).flatMap(table -> locksOf(
                        table, start.length > 1 && groupOf(table).equals(start[0]) ? start[1] : "")
                .map(lock -> new TableLock(table, lock)));
    }

    private static Stream<Content.QueuedLock> locksOf(final Inspection table, final String from) {
        return table.content() instanceof Content.LockQueues queues
                ? queues.from().apply(from)
                : Stream.empty();
    }

    private ReplicaView replicaView(final Inspection replica) {
        final Optional<StateUse> use = Optional.ofNullable(uses.get(groupOf(replica)));
        Integer size = null;
        Long bytes = null;
        if (replica.content() instanceof Content.Entries entries) {
            size = entries.size();
            bytes = entries.bytes();
        } else if (replica.content() instanceof Content.LockQueues queues) {
            size = StateCounts.ownersOf(replica, open).map(Map::size).orElse(queues.size());
        } else if (replica.content() instanceof Content.Jobs jobs) {
            size = jobs.waiting() + jobs.ready() + jobs.claimed() + jobs.dead();
            bytes = jobs.bytes();
        } else if (replica.content() instanceof Content.Events events) {
            size = events.size();
            bytes = events.bytes();
        }
        return new ReplicaView(
                groupOf(replica),
                kindOf(replica).label(),
                nameOf(replica),
                replica.isDurable().orElse(null),
                size,
                bytes,
                isServing(replica),
                replica.status().reason(),
                use.map(known -> known.footprint().bytes()).orElse(null),
                use.map(known -> known.footprint().limitBytes())
                        .filter(limit -> limit > 0)
                        .orElse(null),
                use.map(StateUse::refusals).orElse(0L),
                replica.hasOnlyKeepers(),
                StateCounts.of(replica, open));
    }

    private static LeaderView leaderView(final Inspection election) {
        final Optional<Content.QueuedLock> held =
                locksOf(election, "").filter(lock -> !lock.holders().isEmpty()).findFirst();
        return new LeaderView(
                nameOf(election),
                kindOf(election).label(),
                held.map(lock -> lock.holders().get(0).unsigned()).orElse(null),
                held.map(lock -> idsOf(lock.waiters())).orElse(List.of()),
                held.map(Content.QueuedLock::token).orElse(null),
                isServing(election),
                held.flatMap(Content.QueuedLock::sinceMs).orElse(null),
                election.status().reason());
    }

    private EntryView entryView(final Inspection map, final Content.MapEntry entry) {
        return new EntryView(
                textOf(entry.key()),
                textOf(entry.value()),
                entry.valueBytes(),
                entry.revision(),
                entry.ttlSeconds().orElse(null),
                entry.owner().map(NodeId::unsigned).orElse(null),
                isServing(map));
    }

    private JobView jobView(final Inspection queue, final Content.QueuedJob job) {
        return new JobView(
                job.id(),
                job.state(),
                textOf(job.value()),
                job.valueBytes(),
                job.attempts(),
                job.dueMs(),
                job.error(),
                job.schedule().orElse(null),
                job.holder().map(NodeId::unsigned).orElse(null),
                isServing(queue));
    }

    private TopicEventView eventView(final Inspection topic, final Content.RetainedEvent event) {
        return new TopicEventView(
                event.position(), event.key(), textOf(event.value()), event.valueBytes(), isServing(topic));
    }

    private String textOf(final Supplier<?> decoder) {
        try {
            final String text = render(decoder.get());
            return text.length() > TEXT_MAX_CHARACTERS ? text.substring(0, TEXT_MAX_CHARACTERS) + "..." : text;
        } catch (final RuntimeException e) {
            return "(unreadable: " + e + ")";
        }
    }

    private String render(final Object value) {
        // A keeper knows no classes, and has the bytes that the nodes and clients have written.
        final Optional<JsonNode> plain =
                value instanceof byte[] bytes && isKeeper ? PlainPayloads.toJson(bytes) : Optional.empty();
        if (plain.isPresent()) {
            return plain.get().isTextual() ? plain.get().asText() : plain.get().toString();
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
        return StateKind.of(groupOf(replica));
    }

    private static String nameOf(final Inspection replica) {
        return kindOf(replica).nameOf(groupOf(replica));
    }

    private static List<Long> idsOf(final List<NodeId> nodes) {
        return nodes.stream().map(NodeId::unsigned).toList();
    }
}
