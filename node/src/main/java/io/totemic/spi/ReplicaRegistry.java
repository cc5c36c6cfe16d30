/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.Replicas.Status;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.SickNode;
import io.totemic.spi.ReplicaCommand.Depart;
import io.totemic.spi.ReplicaCommand.Export;
import io.totemic.spi.ReplicaCommand.Exported;
import io.totemic.spi.ReplicaCommand.ForceRecovery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;

/** The replicas that run on one node: their status, and the way to send them commands. Safe from any thread. */
public final class ReplicaRegistry {

    /** A replica as operators see it. {@code isDurable} is empty for one that has failed, or has not started. */
    public record Inspection(Status status, Optional<Boolean> isDurable, Content content, boolean hasOnlyKeepers) {}

    /** What a replica has received because it lagged behind: a snapshot, or the entries that it had missed. */
    public record CaughtUp(boolean isSnapshot, long bytes) {}

    /** Sees the states of the replicas of a simulated node. */
    @InternalApi
    public interface Watch {
        void onApplied(String group, AppliedEntry entry);
    }

    /** Keeps a group from counting as serving while its replica serves, but the service on top of it does not yet. */
    public final class Delay implements AutoCloseable {
        private final String group;
        private volatile String reason;

        private Delay(final String group, final String reason) {
            this.group = group;
            this.reason = reason;
        }

        /** Updates why the service does not serve; empty if it does. */
        public void because(final String now) {
            reason = now;
            doubtful.add(group);
        }

        private Status applyTo(final Status status) {
            final String now = reason;
            return status.isServing() && !now.isEmpty() ? new Status(group, false, now) : status;
        }

        @Override
        public void close() {
            removeFrom(delays, group, this);
        }
    }

    /** The registration of one replica; closed when the replica ends. */
    public final class Registration implements AutoCloseable {
        private final long number;
        private final ActorRef<ReplicaCommand> replica;
        private volatile Status status;
        private volatile boolean isStuck;
        private volatile boolean needsFile;
        private volatile boolean mayBeSecond;
        private volatile boolean isClosing;
        private volatile boolean hasOnlyKeepers;
        private volatile CaughtUp caughtUp;
        private volatile List<SickNode> sick = List.of();
        private volatile List<SickNode> stalled = List.of();
        private volatile Consumer<Runnable> departureDeadline = giveUp -> {};
        private volatile Runnable check = () -> {};
        private volatile Optional<Boolean> isDurable = Optional.empty();
        private volatile Supplier<Content> content = () -> Content.Lists.NONE;
        private volatile Supplier<List<GuestView>> guests = List::of;
        private final CompletableFuture<Done> closed = new CompletableFuture<>();
        private final List<Export> exports = new CopyOnWriteArrayList<>();

        private Registration(final long number, final String group, final ActorRef<ReplicaCommand> replica) {
            this.number = number;
            this.replica = replica;
            status = new Status(group, false, "it has just started");
        }

        /** Updates whether the replica serves, and the reason if it does not. */
        public void status(final boolean isServing, final String reason) {
            status = new Status(status.group(), isServing, reason);
            isStuck = false;
            if (isServing) {
                busy.remove(this);
            } else if (!closed.isDone()) {
                busy.add(this);
            }
            if (!isServing || !reason.isEmpty()) {
                doubtful.add(status.group());
            }
        }

        /** The replica does not serve, and waiting will not change that. */
        public void stuck(final String reason) {
            isStuck = true;
            busy.remove(this);
            status = new Status(status.group(), false, reason);
            doubtful.add(status.group());
        }

        /** Updates which nodes this replica knows to be sick. */
        public void sickNodes(final List<SickNode> now) {
            sick = List.copyOf(now);
        }

        /** Updates the finding that this replica itself does not respond; empty if it does. */
        public void stalled(final List<SickNode> now) {
            stalled = now;
            if (!now.isEmpty()) {
                doubtful.add(status.group());
            }
        }

        /** Sets what runs its argument when a node that leaves has waited long enough for this replica. */
        public void onDeparture(final Consumer<Runnable> deadline) {
            departureDeadline = deadline;
        }

        /** Sets what finds out whether this replica responds, and leads to {@link #stalled} if it does not. */
        public void whenChecked(final Runnable action) {
            check = action;
        }

        private Status status() {
            if (!stalled.isEmpty()) {
                return new Status(status.group(), false, "the replica does not respond");
            }
            return isStuck ? ofStuck(status.group(), status.reason()) : status;
        }

        /** The replica needs the file of its group, which has one user at a time. */
        public void onFileNeeded(final boolean wasUsedBefore) {
            needsFile = true;
            mayBeSecond = wasUsedBefore;
        }

        /** Whether an earlier replica on this node has that file, and is not about to give it up. */
        public boolean isSecond() {
            return mayBeSecond
                    && registrationsOf(status.group()).stream()
                            .anyMatch(other -> other.number < number && other.needsFile && !other.isClosing);
        }

        /** Updates whether no application has the state open. */
        public void onlyKeepers(final boolean now) {
            hasOnlyKeepers = now;
        }

        /** Null outside of the test kit. */
        @InternalApi
        public Watch watch() {
            return watch;
        }

        /** Notes how the replica has caught up. */
        public void onCaughtUp(final CaughtUp how) {
            caughtUp = how;
        }

        /** Updates what operators see. */
        public void show(final boolean isNowDurable, final Supplier<Content> now) {
            isDurable = Optional.of(isNowDurable);
            content = now;
        }

        /** Updates the sessions that operators see. */
        public void showGuests(final Supplier<List<GuestView>> now) {
            guests = now;
        }

        /** The replica has failed. That is its status until another replica of its group starts. */
        public void fail(final String reason) {
            failures.put(status.group(), ofStuck(status.group(), reason));
            stuck(reason);
        }

        private CompletableFuture<?> depart() {
            final CompletableFuture<Done> gone = new CompletableFuture<>();
            replica.tell(new Depart(gone));
            departureDeadline.accept(() -> gone.complete(Done.getInstance()));
            return CompletableFuture.anyOf(gone, closed);
        }

        private void export(final Export export) {
            exports.add(export);
            final var _ = export.records().whenComplete((records, failure) -> exports.remove(export));
            if (closed.isDone()) {
                failAsClosed(export);
            } else {
                replica.tell(export);
            }
        }

        @Override
        public void close() {
            removeFrom(registrations, status.group(), this);
            forgetIfGone(status.group());
            closed.complete(Done.getInstance());
            busy.remove(this);
            exports.forEach(ReplicaRegistry::failAsClosed);
        }
    }

    /** So many replicas get through a round together within one time limit, with time to spare. */
    private static final int REPLICAS_PER_LIMIT = 200;

    /** By group, the oldest first. The lists do not change. */
    private final Map<String, List<Registration>> registrations = new ConcurrentSkipListMap<>();

    /** How often each group is expected. */
    private final Map<String, Integer> expected = new ConcurrentHashMap<>();

    /** Has all groups that do not serve, so that nobody must look at the others. A group is added after its change. */
    private final Set<String> doubtful = new ConcurrentSkipListSet<>();

    /** The replicas that are starting, or are in a round. */
    private final Set<Registration> busy = ConcurrentHashMap.newKeySet();

    private final Map<String, Status> failures = new ConcurrentHashMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, List<Delay>> delays = new ConcurrentHashMap<>();
    private final HostedSessions sessions = new HostedSessions();
    private final NewStates newStates;
    private final Keeping keeping;
    private final OpenStates open;
    private Watch watch;

    ReplicaRegistry(final NewStates newStates, final Keeping keeping, final OpenStates open) {
        this.newStates = newStates;
        this.keeping = keeping;
        this.open = open;
    }

    public Keeping keeping() {
        return keeping;
    }

    /** The status of all replicas, sorted by group. */
    public List<Status> status() {
        final Set<String> groups = new TreeSet<>(registrations.keySet());
        groups.addAll(expected.keySet());
        groups.addAll(failures.keySet());
        groups.addAll(keeping.missing().keySet());
        return groups.stream().flatMap(group -> statusOf(group).stream()).toList();
    }

    private List<Status> statusOf(final String group) {
        final List<Status> all = new ArrayList<>(1);
        for (final Registration registration : registrationsOf(group)) {
            if (!registration.isSecond()) {
                all.add(registration.status());
            }
        }
        if (all.isEmpty()) {
            Optional.ofNullable(failures.get(group))
                    .or(() -> Optional.ofNullable(keeping.missing().get(group)))
                    .or(() -> Optional.ofNullable(expected.get(group))
                            .map(_ -> new Status(group, false, "it is not a member of its group")))
                    .ifPresent(all::add);
        }
        delays.getOrDefault(group, List.of()).forEach(delay -> all.replaceAll(delay::applyTo));
        return all;
    }

    /**
     * The time limit for one replica, given that of the node. Replicas share threads and a disk, so each is late when
     * thousands start or have a round at once, although none is sick.
     */
    public Duration stretched(final Duration limit) {
        return limit.multipliedBy(1 + busy.size() / REPLICAS_PER_LIMIT);
    }

    /** The groups that do not serve, or only count as serving. */
    public Set<String> unservedGroups() {
        final Set<String> unserved = new HashSet<>(doubtfulGroups());
        keeping.missing().keySet().stream().filter(this::isUnserved).forEach(unserved::add);
        return unserved;
    }

    private synchronized List<String> doubtfulGroups() {
        final List<String> groups = List.copyOf(doubtful);
        // In this order, so that a change in between is not lost.
        groups.forEach(doubtful::remove);
        final List<String> unserved = groups.stream()
                .filter(group -> isUnserved(group) || isStalled(group))
                .toList();
        doubtful.addAll(unserved);
        return unserved;
    }

    /** A node without clients never asks for the doubtful groups, and must not collect the names of closed states. */
    private void forgetIfGone(final String group) {
        if (!isKnown(group)) {
            doubtful.remove(group);
        }
        // Asked again, because the state may have been opened anew meanwhile.
        if (isKnown(group)) {
            doubtful.add(group);
        }
    }

    private boolean isKnown(final String group) {
        return registrations.containsKey(group) || expected.containsKey(group) || failures.containsKey(group);
    }

    private boolean isUnserved(final String group) {
        return statusOf(group).stream()
                .anyMatch(status -> !status.isServing() || !status.reason().isEmpty());
    }

    private boolean isStalled(final String group) {
        return registrationsOf(group).stream().anyMatch(registration -> !registration.stalled.isEmpty());
    }

    private List<Registration> registrationsOf(final String group) {
        return registrations.getOrDefault(group, List.of());
    }

    private Stream<Registration> all() {
        return registrations.values().stream().flatMap(List::stream);
    }

    private Optional<Registration> oldestOf(final String group) {
        return registrationsOf(group).stream().findFirst();
    }

    private static <T> void addTo(final Map<String, List<T>> byGroup, final String group, final T added) {
        byGroup.merge(
                group,
                List.of(added),
                (had, more) -> Stream.concat(had.stream(), more.stream()).toList());
    }

    private static <T> void removeFrom(final Map<String, List<T>> byGroup, final String group, final T removed) {
        byGroup.computeIfPresent(group, (_, had) -> {
            final List<T> rest =
                    had.stream().filter(each -> !each.equals(removed)).toList();
            return rest.isEmpty() ? null : rest;
        });
    }

    /** A state that the application does not use must not take the application out of service. */
    private Status ofStuck(final String group, final String reason) {
        return new Status(group, open.isSpare(group), reason);
    }

    /** One replica of each group, sorted by group. */
    public List<Inspection> inspect() {
        final Map<String, Inspection> all = new TreeMap<>();
        status().forEach(status ->
                all.put(status.group(), new Inspection(status, Optional.empty(), Content.Lists.NONE, false)));
        oldestByGroup()
                .forEach((group, each) -> all.put(
                        group, new Inspection(each.status(), each.isDurable, each.content.get(), each.hasOnlyKeepers)));
        return List.copyOf(all.values());
    }

    /** Called by a simulation, before any replica starts. */
    @InternalApi
    public void watch(final Watch newWatch) {
        watch = newWatch;
    }

    /** What operators see of the replica of this group; null if there is none. */
    @InternalApi
    public Content contentOf(final String group) {
        return oldestOf(group).map(registration -> registration.content.get()).orElse(null);
    }

    /** The sessions of the clients that this node acts for. */
    public HostedSessions sessions() {
        return sessions;
    }

    /** The guests of each state that has any, by its group. */
    public SortedMap<String, List<GuestView>> guests() {
        final SortedMap<String, List<GuestView>> all = new TreeMap<>();
        oldestByGroup().forEach((group, each) -> all.put(group, each.guests.get()));
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Exports one state. The caller needs a timeout. */
    public CompletableFuture<Exported> export(final String group) {
        return export(List.of(group), new Cut()).get(group);
    }

    /**
     * Sends {@link Export} to these replicas, and fixes the cut when all are ready or have failed. The caller needs a
     * timeout, since a replica may hang.
     */
    public Map<String, CompletableFuture<Exported>> export(final List<String> groups, final Cut cut) {
        final Map<String, CompletableFuture<Exported>> records = new TreeMap<>();
        final List<CompletableFuture<?>> ready = new ArrayList<>();
        for (final String group : groups) {
            final Export export = new Export(cut, new CompletableFuture<>(), new CompletableFuture<>());
            records.put(group, export.records());
            ready.add(CompletableFuture.anyOf(export.isReady(), export.records()));
            oldestOf(group).ifPresentOrElse(oldest -> oldest.export(export), () -> failAsClosed(export));
        }
        final var _ = CompletableFuture.allOf(ready.toArray(CompletableFuture<?>[]::new))
                .whenComplete((all, someFailure) -> cut.fix());
        return records;
    }

    private static void failAsClosed(final Export export) {
        export.records().completeExceptionally(new IllegalStateException("it is closed"));
    }

    private Map<String, Registration> oldestByGroup() {
        final Map<String, Registration> oldest = new TreeMap<>();
        registrations.forEach((group, ofGroup) -> oldest.put(group, ofGroup.getFirst()));
        return oldest;
    }

    /** The nodes whose replicas hold up those on this node, or are left out by them; sorted, and each finding once. */
    public List<SickNode> sickNodes() {
        return all().flatMap(registration -> Stream.concat(registration.sick.stream(), registration.stalled.stream()))
                .distinct()
                .sorted(Comparator.comparing(SickNode::node).thenComparing(SickNode::symptom))
                .toList();
    }

    /** Has the replicas of these groups show that they respond. One that does not stops counting as serving. */
    public void check(final Set<String> groups) {
        new TreeSet<>(groups).forEach(group -> registrationsOf(group).forEach(each -> each.check.run()));
    }

    /** The groups whose replicas on this node do not respond. */
    public Set<String> stalledGroups() {
        return doubtfulGroups().stream().filter(this::isStalled).collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the actor with this path is one of the replicas. */
    public boolean runsIn(final ActorPath actor) {
        // A replica registers a message adapter, which is its child.
        return all().anyMatch(
                        registration -> registration.replica.path().parent().equals(actor));
    }

    /** Sends {@link ForceRecovery}. Answers false if this node has no replica of the group. */
    public CompletionStage<Boolean> forceRecovery(final String group) {
        final Registration registration = oldestOf(group).orElse(null);
        if (registration == null) {
            return CompletableFuture.completedFuture(false);
        }
        final CompletableFuture<Boolean> isNeeded = new CompletableFuture<>();
        registration.replica.tell(new ForceRecovery(isNeeded));
        return isNeeded.applyToEither(registration.closed.thenApply(done -> false), Function.identity());
    }

    /** Completes when other nodes have the state of all replicas, or when the time limit for that has expired. */
    public CompletionStage<Void> handOver() {
        return CompletableFuture.allOf(all().map(Registration::depart).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * From now on this group counts as not serving whenever no replica of it is registered.
     *
     * @return ends that, and forgets a failure of the replica
     * @throws IllegalStateException if the state is new, and the budget has no room for it
     */
    public Runnable expect(final String group) {
        newStates.admit(group).ifPresent(refusal -> {
            throw new IllegalStateException(refusal);
        });
        expected.merge(group, 1, Integer::sum);
        doubtful.add(group);
        final AtomicBoolean isExpected = new AtomicBoolean(true);
        return () -> {
            if (isExpected.getAndSet(false)) {
                newStates.release(group);
                expected.compute(group, (_, times) -> times == 1 ? null : times - 1);
                failures.remove(group);
                forgetIfGone(group);
            }
        };
    }

    /** Registers a service that needs more than its replica to serve, at first for this reason. */
    public Delay delay(final String group, final String reason) {
        final Delay delay = new Delay(group, reason);
        addTo(delays, group, delay);
        doubtful.add(group);
        return delay;
    }

    /** Why the replica of this group does not serve; empty if it does, or if there is none. */
    public Optional<String> reasonOf(final String group) {
        return statusOf(group).stream()
                .filter(status -> !status.reason().isEmpty())
                .map(Status::reason)
                .findFirst();
    }

    /** How the replica of this group has last caught up; empty if it never had to. */
    public Optional<CaughtUp> lastCatchUp(final String group) {
        return oldestOf(group).map(each -> each.caughtUp);
    }

    /** The replica that this actor has spawned will stop soon, so another one of its group may wait for its file. */
    public void onClosing(final String group, final ActorPath owner) {
        // A replica registers a message adapter, which is its child.
        registrationsOf(group).stream()
                .filter(registration ->
                        registration.replica.path().parent().parent().equals(owner))
                .forEach(registration -> registration.isClosing = true);
    }

    /** Registers a replica that has started. */
    public Registration register(final String group, final ActorRef<ReplicaCommand> replica) {
        final Registration registration = new Registration(numbers.incrementAndGet(), group, replica);
        addTo(registrations, group, registration);
        busy.add(registration);
        doubtful.add(group);
        failures.remove(group);
        return registration;
    }
}
