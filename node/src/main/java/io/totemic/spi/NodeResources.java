/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.NamePrefix;
import io.totemic.Replicas;
import io.totemic.async.Activities;
import io.totemic.async.OpenTerms;
import io.totemic.budget.BudgetUse;
import io.totemic.calls.NodeUsers;
import io.totemic.config.ClusterConfig;
import io.totemic.config.NodeConfig;
import io.totemic.memory.Headroom;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.NodeSet;
import io.totemic.storage.FileInventory;
import io.totemic.storage.LifeStore;
import io.totemic.storage.RecordFiles;
import io.totemic.storage.SizesFile;
import io.totemic.storage.StateDirectory;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The files, memory and threads that all services on one node share. Safe from any thread. */
public final class NodeResources implements Replicas.Source {
    private final NodeUsers users = new NodeUsers();
    private final Activities activities = new Activities();
    private final Map<Class<?>, Object> only = new HashMap<>();
    private final FencingTokens fencingTokens = new FencingTokens();
    private final HiddenStates hiddenStates = new HiddenStates();
    private final RecordFiles files = new RecordFiles();
    private final StateBudget budget = new StateBudget(StateTypes::titleOf, new SizesFile(files));
    private final Keeping keeping = new Keeping();
    private final OpenStates openStates = new OpenStates(keeping);
    private final NewStates newStates = new NewStates(budget, keeping, files);
    private final ReplicaRegistry registry = new ReplicaRegistry(newStates, keeping, openStates);
    private volatile Headroom headroom = new Headroom(Runtime.getRuntime().maxMemory());
    private volatile NamePrefix prefix = NamePrefix.NONE;
    private volatile LifeStore lives = LifeStore.NONE;
    private volatile NodeSet configured = NodeSet.EMPTY;
    private volatile Supplier<CompletableFuture<FileInventory>> inventory =
            () -> CompletableFuture.completedFuture(FileInventory.EMPTY);
    private volatile Executor snapshotThreads;
    private volatile InstantSource wallClock = InstantSource.system();

    /**
     * For a node that stores the lives of its replicas in {@code lives}.
     *
     * @param configured the configured nodes of the cluster
     */
    public static NodeResources of(final LifeStore lives, final NodeSet configured) {
        final NodeResources resources = new NodeResources();
        resources.lives = lives;
        resources.configured = configured;
        return resources;
    }

    public static NodeResources of(final Replicas replicas) {
        return (NodeResources) replicas.source();
    }

    /** Sets what replicas need to know about this node. Called before the first of them joins its group. */
    public void open(
            final ClusterConfig config,
            final StateDirectory directory,
            final Executor blocking,
            final LongConsumer onSync) {
        lives = directory.stored().lives();
        configured = NodeSet.copyOf(
                config.nodeList().nodes().stream().map(NodeConfig::nodeId).toList());
        directory.mount(files, blocking, onSync);
    }

    /** The memory that the replicas on this node share. */
    public StateBudget budget() {
        return budget;
    }

    /** Sets what encodes and decodes snapshots, so that this takes time in a simulation. */
    public void snapshotThreads(final Executor threads) {
        snapshotThreads = threads;
    }

    /** Empty for {@code totemic.snapshot-dispatcher}. */
    public Optional<Executor> snapshotThreads() {
        return Optional.ofNullable(snapshotThreads);
    }

    /** Sets the headroom for replicas that start later, so that a simulation does not depend on its own heap. */
    public void headroom(final Headroom other) {
        headroom = other;
    }

    /** The memory in which replicas load, store and send their states. */
    public Headroom headroom() {
        return headroom;
    }

    /** Sets the wall clock for services that start later, so that a simulation has a virtual one. */
    public void wallClock(final InstantSource other) {
        wallClock = other;
    }

    /** The clock that says when timers are due. */
    public InstantSource wallClock() {
        return wallClock;
    }

    /** What must hear that this node leaves or ends. */
    public NodeUsers users() {
        return users;
    }

    /** What calls code of the application on this node. */
    public Activities activities() {
        return activities;
    }

    /** The locks under which the writes of this node are made. */
    public OpenTerms terms() {
        return activities.terms();
    }

    public FencingTokens fencingTokens() {
        return fencingTokens;
    }

    /** Sets the prefix of all names that the application uses later. */
    public void prefix(final NamePrefix other) {
        prefix = other;
    }

    /** The prefix of the application on this node. */
    public NamePrefix prefix() {
        return prefix;
    }

    /** The states that the prefix of this node may hide. */
    public HiddenStates hiddenStates() {
        return hiddenStates;
    }

    /** Decides whether a new state may be opened. */
    public NewStates newStates() {
        return newStates;
    }

    /** The states that are open on this node. */
    public OpenStates openStates() {
        return openStates;
    }

    /** What operators see of this replica. */
    public Content contentOf(final ReplicaRegistry.Inspection replica) {
        final String group = replica.status().group();
        return StateTypes.of(group)
                .map(type -> type.inspect(group, replica.content(), openStates))
                .orElse(replica.content());
    }

    /** What operators must know about the disks, and about the states that serve on this node. */
    public List<StateType.Warning> warnings() {
        return warnings(group -> true);
    }

    /** The same about some groups only. */
    public List<StateType.Warning> warnings(final Predicate<String> groups) {
        final List<StateType.Warning> all = new ArrayList<>();
        budget.diskWarnings().forEach(sentence -> all.add(new StateType.Warning(sentence, true)));
        for (final ReplicaRegistry.Inspection replica : registry.inspect()) {
            final String group = replica.status().group();
            if (groups.test(group)
                    && replica.status().isServing()
                    && replica.status().reason().isEmpty()) {
                StateTypes.of(group)
                        .ifPresent(type -> all.addAll(type.warnings(
                                StateTypes.kindOf(group).nameOf(group),
                                contentOf(replica).counts())));
            }
        }
        return all;
    }

    /** Stores the lives of the replicas on this node. */
    public LifeStore lives() {
        return lives;
    }

    /** The files of the durable replicas on this node. */
    public RecordFiles files() {
        return files;
    }

    /** Sets what asks the members of the ring for their state files. */
    public void inventory(final Supplier<CompletableFuture<FileInventory>> question) {
        inventory = question;
    }

    /** Asks the members of the ring for their state files. The caller needs a timeout, since there may be no ring. */
    public CompletableFuture<FileInventory> inventory() {
        return inventory.get();
    }

    /** The configured nodes of the cluster. */
    public NodeSet configured() {
        return configured;
    }

    /** The replicas that run on this node. */
    public ReplicaRegistry registry() {
        return registry;
    }

    @Override
    public List<Replicas.Status> status() {
        return registry.status();
    }

    @Override
    public BudgetUse budgetUse() {
        return budget.use();
    }

    @Override
    public CompletionStage<Boolean> forceRecovery(final String group) {
        return registry.forceRecovery(group);
    }

    /** The one object of this class that the node has. The first call creates it. */
    public <T> T only(final Class<T> type, final Supplier<T> create) {
        synchronized (only) {
            // Not computeIfAbsent, because one such object may ask for another while it is created.
            if (!only.containsKey(type)) {
                only.put(type, create.get());
            }
            return type.cast(only.get(type));
        }
    }
}
