/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import io.totemic.annotation.InternalApi;
import io.totemic.budget.BudgetUse;
import io.totemic.budget.StateBudget;
import io.totemic.calls.NodeUsers;
import io.totemic.calls.Openers;
import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeConfig;
import io.totemic.cpg.core.CpgMessage;
import io.totemic.inspection.Content;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.RingId;
import io.totemic.protocol.SickNode;
import io.totemic.storage.FileInventory;
import io.totemic.storage.FrozenState;
import io.totemic.storage.Headroom;
import io.totemic.storage.LifeStore;
import io.totemic.storage.RecordFiles;
import io.totemic.storage.StateDirectory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The replicas on one node, of state machines, locks and singletons: whether they serve, and their hand-over before the
 * node leaves.
 *
 * <p>Safe from any thread.
 */
public final class Replicas {

    /**
     * The status of one replica.
     *
     * @param group the group of the replicas; for locks it begins with {@code totemic.lock/}
     * @param isServing whether this replica executes commands. Also true while a new state waits for running nodes
     *     to open it, as in a rolling deploy
     * @param reason why it executes no commands; empty if it does
     */
    public record Status(String group, boolean isServing, String reason) {}

    /** What a replica receives from its node. */
    @InternalApi
    public sealed interface Command {}

    /**
     * The node is about to leave: complete {@code gone} when other nodes have the state of this replica, or when it is
     * useless to wait for that.
     */
    @InternalApi
    public record Depart(CompletableFuture<Done> gone) implements Command {}

    /**
     * An operator tells the replicas to continue with the state that they have. Complete {@code isNeeded} with whether
     * they were waiting for that.
     */
    @InternalApi
    public record Begin(CompletableFuture<Boolean> isNeeded) implements Command {}

    /** Complete {@code records} with the state after all commands that were answered so far. */
    @InternalApi
    public record Export(CompletableFuture<Exported> records) implements Command {}

    /** An encoded label, and a state that its receiver must close. {@code estimatedBytes} may be far off. */
    @InternalApi
    public record Exported(byte[] label, FrozenState state, long estimatedBytes) {}

    /** A replica as operators see it. {@code isDurable} is empty for one that has failed, or has not started. */
    @InternalApi
    public record Inspection(Status status, Optional<Boolean> isDurable, Content content) {}

    /** What a replica has received because it lagged behind: a snapshot, or the entries that it had missed. */
    @InternalApi
    public record CaughtUp(boolean isSnapshot, long bytes) {}

    /** Keeps a group from counting as serving while its replica serves, but the service on top of it does not yet. */
    @InternalApi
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
        }

        private Status applyTo(final Status status) {
            final String now = reason;
            return status.isServing() && status.group().equals(group) && !now.isEmpty()
                    ? new Status(group, false, now)
                    : status;
        }

        @Override
        public void close() {
            delays.remove(this);
        }
    }

    /** The registration of one replica; closed when the replica ends. */
    @InternalApi
    public final class Registration implements AutoCloseable {
        private final long number;
        private final ActorRef<Command> replica;
        private volatile Status status;
        private volatile boolean needsFile;
        private volatile boolean mayBeSecond;
        private volatile boolean isClosing;
        private volatile CaughtUp caughtUp;
        private volatile List<SickNode> sick = List.of();
        private volatile List<SickNode> stalled = List.of();
        private volatile Consumer<Runnable> departureDeadline = giveUp -> {};
        private volatile Optional<Boolean> isDurable = Optional.empty();
        private volatile Supplier<Content> content = Content.Opaque::new;
        private final CompletableFuture<Done> closed = new CompletableFuture<>();

        private Registration(final long number, final String group, final ActorRef<Command> replica) {
            this.number = number;
            this.replica = replica;
            status = new Status(group, false, "it has just started");
        }

        /** Updates whether the replica serves, and the reason if it does not. */
        public void status(final boolean isServing, final String reason) {
            status = new Status(status.group(), isServing, reason);
        }

        /** Updates which nodes this replica knows to be sick. */
        public void sickNodes(final List<SickNode> now) {
            sick = List.copyOf(now);
        }

        /** Updates the finding that this replica itself does not respond; empty if it does. */
        public void stalled(final List<SickNode> now) {
            stalled = now;
        }

        /** Sets what runs its argument when a node that leaves has waited long enough for this replica. */
        public void onDeparture(final Consumer<Runnable> deadline) {
            departureDeadline = deadline;
        }

        private Status status() {
            return stalled.isEmpty() ? status : new Status(status.group(), false, "the replica does not respond");
        }

        /** The replica needs the file of its group, which has one user at a time. */
        public void onFileNeeded(final boolean wasUsedBefore) {
            needsFile = true;
            mayBeSecond = wasUsedBefore;
        }

        /** Whether an earlier replica on this node has that file, and is not about to give it up. */
        public boolean isSecond() {
            return mayBeSecond
                    && registrations.values().stream()
                            .anyMatch(other -> other.number < number
                                    && other.needsFile
                                    && !other.isClosing
                                    && other.status.group().equals(status.group()));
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

        /** The replica has failed. That is its status until another replica of its group starts. */
        public void fail(final String reason) {
            failures.put(status.group(), reason);
            status(false, reason);
        }

        private CompletableFuture<?> depart() {
            final CompletableFuture<Done> gone = new CompletableFuture<>();
            replica.tell(new Depart(gone));
            departureDeadline.accept(() -> gone.complete(Done.getInstance()));
            return CompletableFuture.anyOf(gone, closed);
        }

        @Override
        public void close() {
            registrations.remove(number);
            closed.complete(Done.getInstance());
        }
    }

    private final ConcurrentHashMap<Long, Registration> registrations = new ConcurrentHashMap<>();

    private final List<String> expected = new CopyOnWriteArrayList<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final NodeUsers users = new NodeUsers();
    private final Openers openers = new Openers();
    private final AtomicLong numbers = new AtomicLong();
    private final RecordFiles files = new RecordFiles();
    private volatile Headroom headroom = new Headroom(Runtime.getRuntime().maxMemory());
    private final StateBudget budget = new StateBudget();
    private volatile LifeStore lives = LifeStore.NONE;
    private volatile NodeSet configured = NodeSet.EMPTY;
    private final Set<Delay> delays = ConcurrentHashMap.newKeySet();
    private volatile Supplier<PrimaryRule> primaryRule = () -> PrimaryRule.QUORATE;
    private volatile Supplier<CompletableFuture<FileInventory>> inventory =
            () -> CompletableFuture.completedFuture(FileInventory.EMPTY);
    private volatile Executor snapshotThreads;
    private volatile Runnable onMissing = () -> {};
    private volatile Consumer<RingId> onRingWanted = ring -> {};
    private volatile Supplier<Duration> timeLimit = () -> Duration.ofSeconds(1);

    /** Sets what replicas need to know about this node. Called before the first of them joins its group. */
    @InternalApi
    public void open(final ClusterConfig config, final StateDirectory directory, final Executor blocking) {
        lives = directory.stored().lives();
        configured = NodeSet.copyOf(
                config.nodeList().nodes().stream().map(NodeConfig::nodeId).toList());
        directory.mount(files, blocking);
    }

    /** Sets what to run when replicas cannot decide without absent nodes. */
    @InternalApi
    public void onMissing(final Runnable newOnMissing) {
        onMissing = newOnMissing;
    }

    @InternalApi
    public void primaryRule(final Supplier<PrimaryRule> current) {
        primaryRule = current;
    }

    /** Sets what ends a ring, so that its members form the next one. */
    @InternalApi
    public void onRingWanted(final Consumer<RingId> renewal) {
        onRingWanted = renewal;
    }

    /** Called by a replica that cannot continue on this ring, but could on the next one. */
    @InternalApi
    public void renewRing(final RingId ring) {
        onRingWanted.accept(ring);
    }

    @InternalApi
    public void timeLimit(final Supplier<Duration> current) {
        timeLimit = current;
    }

    /** How long a replica may keep others waiting: {@code totemic.silence} if that is set, else {@code consensus}. */
    @InternalApi
    public Duration timeLimit() {
        return timeLimit.get();
    }

    /** Which rings are primary. Known when the node has started. */
    @InternalApi
    public PrimaryRule primaryRule() {
        return primaryRule.get();
    }

    /** Called by a replica that cannot decide without absent nodes. */
    @InternalApi
    public void missing() {
        onMissing.run();
    }

    /**
     * The replicas of a node that stores their lives in {@code lives}.
     *
     * @param configured the configured nodes of the cluster
     */
    @InternalApi
    public static Replicas of(final LifeStore lives, final NodeSet configured) {
        final Replicas replicas = new Replicas();
        replicas.lives = lives;
        replicas.configured = configured;
        return replicas;
    }

    /** The status of all replicas, sorted by group. */
    public List<Status> status() {
        final Set<String> absent = new TreeSet<>(expected);
        absent.addAll(failures.keySet());
        final List<Status> all = new ArrayList<>();
        registrations.values().stream()
                .filter(registration -> !registration.isSecond())
                .forEach(registration -> all.add(registration.status()));
        all.forEach(status -> absent.remove(status.group()));
        absent.forEach(group ->
                all.add(new Status(group, false, failures.getOrDefault(group, "it is not a member of its group"))));
        delays.forEach(delay -> all.replaceAll(delay::applyTo));
        return all.stream().sorted(Comparator.comparing(Status::group)).toList();
    }

    /** How much of the budget for all replicated state is in use. */
    public BudgetUse budget() {
        return budget.use();
    }

    /** The memory that the replicas on this node share. */
    @InternalApi
    public StateBudget stateBudget() {
        return budget;
    }

    /** One replica of each group, sorted by group. */
    @InternalApi
    public List<Inspection> inspect() {
        final Map<String, Inspection> all = new TreeMap<>();
        status().forEach(status ->
                all.put(status.group(), new Inspection(status, Optional.empty(), new Content.Opaque())));
        oldestByGroup()
                .forEach((group, each) ->
                        all.put(group, new Inspection(each.status(), each.isDurable, each.content.get())));
        return List.copyOf(all.values());
    }

    /** Sends {@link Export}. The caller needs a timeout, since a replica may end before it reads that. */
    @InternalApi
    public CompletableFuture<Exported> export(final String group) {
        final Registration registration = oldestByGroup().get(group);
        if (registration == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("it is closed"));
        }
        final Export export = new Export(new CompletableFuture<>());
        registration.replica.tell(export);
        return export.records();
    }

    private Map<String, Registration> oldestByGroup() {
        final Map<String, Registration> oldest = new TreeMap<>();
        new TreeMap<>(registrations).values().forEach(each -> oldest.putIfAbsent(each.status.group(), each));
        return oldest;
    }

    /** The nodes whose replicas hold up those on this node, or are left out by them; sorted, and each finding once. */
    @InternalApi
    public List<SickNode> sickNodes() {
        return registrations.values().stream()
                .flatMap(registration -> Stream.concat(registration.sick.stream(), registration.stalled.stream()))
                .distinct()
                .sorted(Comparator.comparing(SickNode::node).thenComparing(SickNode::symptom))
                .toList();
    }

    /** Whether the actor with this path is one of the replicas. */
    @InternalApi
    public boolean runsIn(final ActorPath actor) {
        // A replica registers a message adapter, which is its child.
        return registrations.values().stream()
                .anyMatch(registration -> registration.replica.path().parent().equals(actor));
    }

    /** Whether all replicas serve; true if there are none. */
    public boolean areServing() {
        return status().stream().allMatch(Status::isServing);
    }

    /**
     * Called on behalf of an operator: all replicas of {@code group} in the cluster continue with the most recent state
     * that any replica on a present node has, or with the initial state if none has any. <b>State that only absent
     * replicas know is lost.</b>
     *
     * @return whether the replicas were waiting for this call; also false if this node has no replica of the group
     */
    public CompletionStage<Boolean> forceRecovery(final String group) {
        return begin(group);
    }

    /** The former name of {@link #forceRecovery}. */
    public CompletionStage<Boolean> begin(final String group) {
        for (final Registration registration : registrations.values()) {
            if (registration.status.group().equals(group)) {
                final CompletableFuture<Boolean> isNeeded = new CompletableFuture<>();
                registration.replica.tell(new Begin(isNeeded));
                return isNeeded.applyToEither(registration.closed.thenApply(done -> false), Function.identity());
            }
        }
        return CompletableFuture.completedFuture(false);
    }

    /**
     * Completes when other nodes run the singletons of this node and have the state of its replicas, or when the time
     * limits for that have expired.
     */
    @InternalApi
    public CompletionStage<Done> handOver() {
        return users.leave()
                .thenCompose(done -> CompletableFuture.allOf(registrations.values().stream()
                        .map(Registration::depart)
                        .toArray(CompletableFuture<?>[]::new)))
                .thenApply(done -> Done.getInstance());
    }

    /**
     * From now on this group counts as not serving whenever no replica of it is registered.
     *
     * @return ends that, and forgets a failure of the replica
     * @throws IllegalArgumentException if no group can have this name
     */
    @InternalApi
    public Runnable expect(final String group) {
        if (!StandardCharsets.UTF_8.newEncoder().canEncode(group)) {
            throw new IllegalArgumentException("the name in " + group
                    + " has half of a surrogate pair, which cannot be sent: cut names between code points");
        }
        final int excessBytes = group.getBytes(StandardCharsets.UTF_8).length - CpgMessage.GROUP_NAME_MAX_BYTES;
        if (excessBytes > 0) {
            throw new IllegalArgumentException("the name in " + group + " is too long by " + excessBytes + " bytes");
        }
        budget.checkRoomToOpen(expected.size());
        expected.add(group);
        final AtomicBoolean isExpected = new AtomicBoolean(true);
        return () -> {
            if (isExpected.getAndSet(false)) {
                expected.remove(group);
                failures.remove(group);
            }
        };
    }

    /** Registers a service that needs more than its replica to serve, at first for this reason. */
    @InternalApi
    public Delay delay(final String group, final String reason) {
        final Delay delay = new Delay(group, reason);
        delays.add(delay);
        return delay;
    }

    /** Why the replica of this group does not serve; empty if it does, or if there is none. */
    @InternalApi
    public Optional<String> reasonOf(final String group) {
        return status().stream()
                .filter(status ->
                        status.group().equals(group) && !status.reason().isEmpty())
                .map(Status::reason)
                .findFirst();
    }

    /** How the replica of this group has last caught up; empty if it never had to. */
    @InternalApi
    public Optional<CaughtUp> lastCatchUp(final String group) {
        return Optional.ofNullable(oldestByGroup().get(group)).map(each -> each.caughtUp);
    }

    /** Sets what encodes and decodes snapshots, so that this takes time in a simulation. */
    @InternalApi
    public void snapshotThreads(final Executor threads) {
        snapshotThreads = threads;
    }

    /** Empty for {@code totemic.snapshot-dispatcher}. */
    @InternalApi
    public Optional<Executor> snapshotThreads() {
        return Optional.ofNullable(snapshotThreads);
    }

    /** Sets the headroom for replicas that start later, so that a simulation does not depend on its own heap. */
    @InternalApi
    public void headroom(final Headroom other) {
        headroom = other;
    }

    /** The memory in which replicas load, store and send their states. */
    @InternalApi
    public Headroom headroom() {
        return headroom;
    }

    /** What must hear that this node leaves or ends. */
    @InternalApi
    public NodeUsers users() {
        return users;
    }

    /** What opens each durable state only once. */
    @InternalApi
    public Openers openers() {
        return openers;
    }

    /** The replica that this actor has spawned will stop soon, so another one of its group may wait for its file. */
    @InternalApi
    public void onClosing(final ActorPath owner) {
        // A replica registers a message adapter, which is its child.
        registrations.values().stream()
                .filter(registration ->
                        registration.replica.path().parent().parent().equals(owner))
                .forEach(registration -> registration.isClosing = true);
    }

    /** Registers a replica that has started. */
    @InternalApi
    public Registration register(final String group, final ActorRef<Command> replica) {
        final Registration registration = new Registration(numbers.incrementAndGet(), group, replica);
        registrations.put(registration.number, registration);
        failures.remove(group);
        return registration;
    }

    /** Stores the lives of the replicas on this node. */
    @InternalApi
    public LifeStore lives() {
        return lives;
    }

    /** The files of the durable replicas on this node. */
    @InternalApi
    public RecordFiles files() {
        return files;
    }

    /** Sets what asks the members of the ring for their state files. */
    @InternalApi
    public void inventory(final Supplier<CompletableFuture<FileInventory>> question) {
        inventory = question;
    }

    /** Asks the members of the ring for their state files. The caller needs a timeout, since there may be no ring. */
    @InternalApi
    public CompletableFuture<FileInventory> inventory() {
        return inventory.get();
    }

    /** The configured nodes of the cluster. */
    @InternalApi
    public NodeSet configured() {
        return configured;
    }
}
