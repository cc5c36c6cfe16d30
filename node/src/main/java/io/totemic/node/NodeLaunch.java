/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.TotemicSettings;
import io.totemic.aeron.AeronLinkSettings;
import io.totemic.aeron.AeronTransport;
import io.totemic.calls.OwnProps;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ProtectionConfig;
import io.totemic.journal.JournalProbe;
import io.totemic.journal.NodeJournal;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.WriteExecutors;
import io.totemic.memory.HeapShares;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.settings.ClaimedLevel;
import io.totemic.settings.LinkSettings;
import io.totemic.settings.NodeSettings;
import io.totemic.spi.NodeResources;
import io.totemic.storage.DiskWatch;
import io.totemic.storage.StateDirectory;
import io.totemic.storage.StoredState;
import io.totemic.threads.ThreadShortage;
import io.totemic.totem.keys.FileKeyStore;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.Transport;
import io.totemic.totem.loop.RingLoop;
import io.totemic.totem.loop.RingLoopDispatcher;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;
import scala.concurrent.ExecutionContext;
import scala.util.control.NonFatal;

/** Opens what a real node needs of its host, and spawns its guardian on the ring loop. */
record NodeLaunch(
        ActorSystem<?> system,
        CompletableFuture<NodeGuardian.ProtocolActors> protocolActors,
        CompletableFuture<Done> terminated,
        NodeResources resources,
        NodeJournal journal,
        Executor callbacks) {
    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");
    private static final Duration DISK_LOOKS_APART = Duration.ofSeconds(1);

    /** Blocks. */
    void open(final TotemicSettings totemic, final Instrumentation instrumentation, final Executor blocking) {
        final ClusterConfig config = totemic.cluster();
        final NodeId self = totemic.self();
        final Path stateDirectory = StateDirectory.of(config, self);
        TotemSettingsLog.log(config.totem());
        JvmFlags.adviseOnCounters();
        ThreadShortage.startTimer();
        OwnProps.keepThreads(system, "totemic.blocking-dispatcher");
        final long heapBytes = Runtime.getRuntime().maxMemory();
        resources.budget().configure(system.settings().config(), heapBytes);
        final long clientBytes = journal.host().clients().usage().limitBytes();
        final var shares = new HeapShares(heapBytes, resources.budget().use().limitBytes(), clientBytes);
        NodeLoggers.get("totemic.MAIN").info("This is Totemic {}. {}", ThisBuild.text(), shares.sentence());
        // Pacemaker's test lab waits for the first two words.
        TOTEM.atLevel(NodeLoggers.routine()).log("Initializing transport (Aeron UDP).");
        final AeronLinkSettings linkSettings = LinkSettings.of(config, self);

        final NodeSettings unprotected = NodeSettings.of(
                        config, self, linkSettings.maxFrameBytes(), linkSettings.windowBytes())
                .with(totemic.groups())
                .with(ThisBuild.release());
        final List<ClusterKey> keys = keysOf(config.protection());
        // Reads from the kernel's generator, which does not block.
        final SecureRandom secure = new SecureRandom();
        final Transport transport = new AeronTransport(linkSettings, instrumentation.around(), secure::nextLong);
        final StoredState stored = openState(config, self, transport.links(), blocking);
        // Only now is the directory locked and migrated.
        final FileKeyStore keyStore = new FileKeyStore(
                stateDirectory, config.protection().key(), WriteExecutors.of(blocking, terminated::isDone));
        ClaimedLevel.noticeOf(unprotected.membership().level()).ifPresent(TOTEM::info);
        final NodeSettings settings = keys.isEmpty()
                ? unprotected
                : unprotected.with(new NodeSettings.Protection(
                        keys,
                        keyStore.load(),
                        config.protection().suite(),
                        config.protection().model()));
        final RingLoop loop = RingLoop.of(system);
        final Props onLoop = OwnProps.on(RingLoopDispatcher.PATH);
        loop.execute(() -> loop.idle(config.transport().idleStrategy()));
        watchHost(transport);
        final NodeRuntime runtime = new NodeRuntime(
                loop,
                transport,
                stored.ringIds(),
                stored.expectedVotes(),
                stored.rosters(),
                stored.promises(),
                keyStore,
                instrumentation.file(),
                new SplittableRandom()::nextLong,
                secure::nextLong,
                duty -> loop.attach(duty, duty::onFailure),
                loop::lateTurnThresholdNs,
                loop::detach,
                onLoop,
                loop.atEndOfTurn(callbacks),
                new ProbePair(
                        instrumentation.probe(),
                        new JournalProbe(journal, settings.self().nodeId())),
                LeaseTerm.Observer.NONE);
        final CompletionStage<Done> ended = terminated;
        ended.whenComplete((done, failure) -> {
            if (failure != null && !NonFatal.apply(failure)) {
                loop.leaveToPekko(failure);
            }
        });
        system.systemActorOf(
                NodeGuardian.create(settings, runtime, protocolActors, terminated), "totemic-node", onLoop);
    }

    private void watchDisk(final DiskWatch watch, final Executor blocking) {
        final Cancellable looks = system.scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO, DISK_LOOKS_APART, watch::look, ExecutionContext.fromExecutor(blocking));
        final CompletionStage<Done> ended = terminated;
        ended.whenComplete((done, failure) -> looks.cancel());
    }

    /** After the port is open, so that a node that is started twice is told about that first. */
    private StoredState openState(
            final ClusterConfig config, final NodeId self, final Links links, final Executor blocking) {
        try {
            final StateDirectory directory = StateDirectory.open(config, self, blocking);
            final CompletionStage<Done> ended = terminated;
            ended.whenComplete((done, failure) -> directory.close());
            system.classicSystem().registerOnTermination(directory::close);
            resources.open(config, directory, blocking, journal.host().service()::onSync);
            watchDisk(directory.watch(resources.budget(), journal.host()::onDisk), blocking);
            return directory.stored();
        } catch (final RuntimeException unusable) {
            links.close();
            throw unusable;
        }
    }

    private void watchHost(final Transport transport) {
        journal.meter().readFramesFrom(transport.links().frameCounts());
        transport.onState(journal::onLinks);
        if (system.settings().config().getBoolean("totemic.last-will")) {
            final Runnable dismiss = transport.depositWill(journal.host()::onWill);
            // Dismissed only after an orderly leave. A process whose node has failed may continue without it, and so
            // may whatever the node's users were doing: only the end of the process ends that.
            final CompletionStage<Done> left = terminated;
            left.thenRun(() -> {
                if (!resources.users().isLeftInUse()) {
                    dismiss.run();
                }
            });
        }
    }

    /** None if frames are not encrypted. */
    private static List<ClusterKey> keysOf(final ProtectionConfig protection) {
        if (!protection.isOn()) {
            TOTEM.warn("Frames are not encrypted (totem.secauth: off): anyone who can send to this node can control"
                    + " the cluster");
            return List.of();
        }
        final List<ClusterKey> keys = FileKeyStore.keys(protection.key());
        TOTEM.atLevel(NodeLoggers.routine())
                .log(
                        "Frames are encrypted with {} ({}), {} from {}",
                        protection.suite().title(),
                        protection.model().name().toLowerCase(Locale.ROOT),
                        keys,
                        protection.key());
        return keys;
    }
}
