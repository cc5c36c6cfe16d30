/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigChange;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.ConfigProblem;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.ReloadResult;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * The cluster's settings on a node that an application has started, which has no configuration file. They change when a
 * member proposes others to all; each member takes the shared part and keeps its own.
 *
 * <p>Safe from any thread.
 */
final class RunningSettings implements ConfigurationFile {

    private static final Logger CFG = NodeLoggers.get("totemic.CFG");

    private static final String PROPOSAL = "proposed configuration";
    private static final String CLUSTER = "totemic.cluster";

    /** Settings that were read, and are to be applied. */
    private record Next(Config shared, ConfigEdition edition, boolean isChanged) {}

    private final NodeFacade node;
    private final Executor blocking;
    private final Config own;
    private ClusterConfig running;
    private Config shared;
    private boolean isAgreed;

    /**
     * For a node that starts.
     *
     * @param running its settings
     * @param sections the sections that they come from; empty if they are not known
     * @param blocking parses what was proposed
     */
    RunningSettings(
            final NodeFacade node, final ClusterConfig running, final Config sections, final Executor blocking) {
        this.node = node;
        this.running = running;
        this.shared = SharedSections.of(sections);
        own = SharedSections.ownOf(sections);
        this.blocking = blocking;
    }

    /** The settings that are in force. */
    synchronized ClusterConfig running() {
        return running;
    }

    /** The sections that all nodes share, as they were last proposed or configured. */
    synchronized Config shared() {
        return shared;
    }

    /** Whether all members have changed to these settings together, since this node has changed alone or started. */
    synchronized boolean isAgreed() {
        return isAgreed;
    }

    /** Proposes what is under {@code totemic.cluster} to all members; see {@link Totemic#reload(Config)}. */
    CompletionStage<ReloadResult> reload(final Config system) {
        final Config sections;
        final NodeSet nodes;
        try {
            sections = sectionsOf(system);
            final ConfigEdition wanted = SharedSections.parse(CLUSTER, sections);
            nodes = nodesOf(wanted.config());
            final List<String> refusals = needingRestart(wanted);
            if (!refusals.isEmpty()) {
                return refused(refusals);
            }
        } catch (final ConfigException | com.typesafe.config.ConfigException wrong) {
            return refused(wrong.getMessage().lines().toList());
        }
        final NodeSet before = nodesOf(running());
        // Those that were absent are counted by the nodelist before the change.
        return propose(SharedSections.of(sections))
                .thenApply(result -> result instanceof ReloadResult.Made made
                        ? new ReloadResult.Made(nodes.minus(before.minus(made.absent())))
                        : result);
    }

    private static NodeSet nodesOf(final ClusterConfig config) {
        return NodeSet.copyOf(config.nodeList().nodeIds());
    }

    /** Proposes these sections to all members. */
    CompletionStage<ReloadResult> propose(final Config sections) {
        return node.ownServices().reload(SharedSections.encode(sections));
    }

    private CompletionStage<ReloadResult> refused(final List<String> reasons) {
        return CompletableFuture.completedFuture(new ReloadResult.Refused(reasons.stream()
                .map(each -> "node " + node.self() + ": " + each)
                .toList()));
    }

    private Config sectionsOf(final Config system) {
        final Config reference = ConfigFactory.defaultReference(Totemic.class.getClassLoader());
        // Resolved first, or a list that is written with += would be appended to the one in force.
        final Config totemic = system.withFallback(reference.withoutPath(CLUSTER))
                .resolve()
                .withFallback(shared().withFallback(own).atPath(CLUSTER))
                .withFallback(reference)
                .getConfig("totemic");
        if (!totemic.getString("corosync-conf").isEmpty()) {
            throw new com.typesafe.config.ConfigException.BadValue(
                    totemic.getValue("corosync-conf").origin(),
                    "totemic.corosync-conf",
                    "is set, but only settings under " + CLUSTER + " can be reloaded");
        }
        return SharedSections.withoutNulls(totemic.getConfig("cluster"));
    }

    /** What differs from the settings in force, and cannot change while the node runs. */
    private List<String> needingRestart(final ConfigEdition later) {
        return changesTo(later).stream()
                .filter(ConfigChange.NeedsRestart.class::isInstance)
                .map(change -> ((ConfigChange.NeedsRestart) change).setting())
                // Sections have no lines that an operator could look up.
                .map(setting -> new ConfigProblem(later.file(), 0, setting.key(), setting.rule()).toString())
                .toList();
    }

    private List<ConfigChange> changesTo(final ConfigEdition later) {
        return new ConfigEdition(CLUSTER, "", running()).changesTo(later);
    }

    @Override
    public long version() {
        return running().totem().configVersion();
    }

    @Override
    public void onOutdated(final long higherVersion) {
        CFG.warn(
                "This node was started with config_version {}, but other nodes have {}: update its configuration",
                Long.toUnsignedString(version()),
                Long.toUnsignedString(higherVersion));
    }

    @Override
    public CompletionStage<Reading> read() {
        return CompletableFuture.completedFuture(new Reading.NoFile());
    }

    @Override
    public CompletionStage<Reading> read(final String proposal) {
        return CompletableFuture.supplyAsync(() -> nextOf(proposal), blocking)
                .thenCompose(this::readingOf)
                .exceptionally(failure -> new Reading.Refused(reasonOf(failure)));
    }

    private static String reasonOf(final Throwable failure) {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ConfigException || cause instanceof com.typesafe.config.ConfigException
                ? cause.getMessage()
                : "the " + PROPOSAL + " cannot be read: " + cause;
    }

    private Next nextOf(final String proposal) {
        final Config proposed = SharedSections.of(SharedSections.decode(proposal));
        final ConfigEdition read = SharedSections.parse(PROPOSAL, proposed);
        final ConfigEdition next =
                new ConfigEdition(read.file(), read.text(), running().changedTo(read.config()));
        return new Next(proposed, next, !changesTo(next).isEmpty());
    }

    private CompletionStage<Reading> readingOf(final Next next) {
        final ConfigEdition edition = next.edition();
        final List<String> refusals = new ArrayList<>(needingRestart(edition));
        if (edition.config().nodeList().find(node.self()).isEmpty()) {
            refusals.add("nodelist does not have node " + node.self() + ", which is this node: stop it");
        }
        if (!refusals.isEmpty()) {
            return CompletableFuture.completedFuture(new Reading.Refused(String.join("\n", refusals)));
        }
        final Reading ready = new Reading.Ready(() -> apply(next), edition.sharedText(), next.isChanged());
        return next.isChanged()
                ? node.ownServices()
                        .refusalByRing(edition.config())
                        .thenApply(refusal -> refusal.isEmpty() ? ready : new Reading.Refused(refusal.get()))
                : CompletableFuture.completedFuture(ready);
    }

    /** Called on the ring loop, at the same place in the order on all members. */
    private synchronized void apply(final Next next) {
        final boolean isOwn = !isAgreed;
        shared = next.shared();
        isAgreed = true;
        // While the settings were this node's own, it may have taken over the nodelist of others.
        if (next.isChanged() || isOwn) {
            change(next.edition().config());
        }
    }

    /**
     * Changes this node alone, unless its settings have changed since {@code expected} was in force. When it meets
     * nodes that have agreed on others, it takes over theirs.
     *
     * @throws ConfigException with all problems of {@code sections}
     */
    void changeAlone(final ClusterConfig expected, final Config sections) {
        final ClusterConfig next =
                expected.changedTo(SharedSections.parse(CLUSTER, sections).config());
        synchronized (this) {
            if (running.equals(expected)) {
                isAgreed = false;
                change(next);
                node.ownServices().forgetReloads();
            }
        }
    }

    private void change(final ClusterConfig next) {
        running = next;
        node.ownServices().reconfigure(next).whenComplete((done, failure) -> {
            if (failure != null) {
                CFG.error("The configuration was not applied: {}", failure.getMessage());
            }
        });
    }
}
