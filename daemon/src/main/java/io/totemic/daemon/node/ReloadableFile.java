/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.TotemicNode;
import io.totemic.async.DaemonThreads;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigChange;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.KeySource;
import io.totemic.config.LoggingConfig;
import io.totemic.config.NextStart;
import io.totemic.config.ProtectionConfig;
import io.totemic.config.WrittenKeys;
import io.totemic.daemon.keys.EncryptionReload;
import io.totemic.daemon.keys.KeyReload;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.node.core.StartOutlook;
import io.totemic.daemon.process.StartFailure;
import io.totemic.files.FileFailures;
import io.totemic.ipc.ServedConfiguration;
import io.totemic.journal.HostConditions;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.KeyState;
import io.totemic.spi.NodeServices;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.Reading;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * The configuration file of the node in this process, with the files that belong to it: the cluster key, and the users
 * whose programs may connect. {@link ConfigEdition#changesTo} says what can change while the node runs.
 */
final class ReloadableFile implements ConfigurationFile {

    private static final Logger CFG = NodeLoggers.get("totemic.CFG");

    private static final long ANSWER_WITHIN_S = 5;
    private static final long LOOK_EVERY_MS = 2_000;

    /** A file that is fine here, and still not applied after this time, was refused because of another node. */
    private static final long APPLIED_WITHIN_MS = 1_000;

    /** What was read, and is to be applied. */
    private record Next(
            ConfigEdition edition,
            SortedMap<String, WrittenKeys.Value> written,
            boolean isClusterChanged,
            boolean turnsEncryptionOn,
            LoggingConfig logging) {}

    private final Path file;

    /** One thread, so that a file is compared with the configuration that the reload before it has left. */
    private final ScheduledExecutorService blocking;

    private final StartFiles startFiles;
    private Optional<NextStart> logged = Optional.empty();

    /** What the last reload has read, until it is applied. */
    private ConfigEdition unapplied;

    private ConfigEdition running;
    private final CompletableFuture<String> outdated = new CompletableFuture<>();
    private volatile long version;
    private volatile SortedMap<NodeId, Long> versions = new TreeMap<>();
    private volatile TotemicNode node;
    private volatile KeyReload keys;
    private volatile EncryptionReload encryption;
    private volatile ServedConfiguration clients;
    private volatile Consumer<ConfigEdition> afterReload = edition -> {};

    /** For a node that runs with {@code running}, which was read from {@code file}. */
    ReloadableFile(final Path file, final ConfigEdition running) {
        this.file = file;
        this.running = running;
        version = running.config().totem().configVersion();
        startFiles = new StartFiles(file, running);
        blocking = Executors.newSingleThreadScheduledExecutor(new DaemonThreads("totemic-reload"));
    }

    Path path() {
        return file;
    }

    /** Reloads change this node, from now on. */
    void change(final TotemicNode changed) {
        keys = new KeyReload(changed.keys());
        encryption =
                new EncryptionReload(changed.keys(), NodeServices.of(changed).encryption());
        node = changed;
        final Future<?> looks =
                blocking.scheduleWithFixedDelay(this::look, LOOK_EVERY_MS, LOOK_EVERY_MS, TimeUnit.MILLISECONDS);
        changed.whenTerminated().whenComplete((done, failure) -> looks.cancel(false));
    }

    /** Finds out what the next start would do, for status and metrics. */
    private void look() {
        try {
            final KeyState state = keys.state();
            final boolean isEncrypted = state.active() != 0;
            publish(startFiles.look(
                    new StartOutlook(node.self(), isEncrypted ? encryption.whileEncrypting(running) : running, state)));
            if (!isEncrypted) {
                encryption.follow(
                        startFiles.protection(), running.config().protection().isOn());
            }
        } catch (final StartFailure | RuntimeException failure) {
            // An exception would end the looks for good.
            CFG.debug("The files for the next start were not checked: {}", failure.toString());
        }
    }

    private void publish(final Optional<NextStart> found) {
        final HostConditions host = NodeServices.of(node).journal().host();
        // Logged at the second look: a file may be half written, or a reload may be about to apply it.
        if (found.equals(host.nextStart()) && !found.equals(logged)) {
            logged = found;
            found.ifPresentOrElse(
                    start -> CFG.warn("Next start: {}", start.sentence()),
                    () -> CFG.info("Next start: the files are in order again"));
        }
        host.onNextStart(found);
    }

    /** Reloads change what these clients see, from now on. */
    void tellClients(final ServedConfiguration configuration) {
        clients = configuration;
        blocking.execute(this::publishVersions);
    }

    /** Passes each edition that a reload has applied to {@code follower}, from now on. */
    void afterReload(final Consumer<ConfigEdition> follower) {
        afterReload = follower;
    }

    /** Completes with the reason if the node must end, because the others have a later file. */
    CompletionStage<String> whenOutdated() {
        return outdated;
    }

    /** Where the key is, if a reload has named it; otherwise it is where it was at the start. */
    Optional<KeySource> laterKeySource() {
        return Optional.ofNullable(encryption)
                .flatMap(EncryptionReload::offered)
                .map(ProtectionConfig::key);
    }

    @Override
    public boolean mayTurnEncryptionOn() {
        return true;
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public void onVersions(final SortedMap<NodeId, Long> told) {
        versions = told;
        blocking.execute(this::publishVersions);
    }

    private void publishVersions() {
        if (clients != null) {
            clients.changeVersions(versions);
        }
    }

    @Override
    public void onOutdated(final long higherVersion) {
        blocking.execute(() -> outdated.complete("Received config version (" + Long.toUnsignedString(higherVersion)
                + ") is different than my config version (" + Long.toUnsignedString(version) + ")! Exiting. Copy "
                + file + " from another node"));
    }

    @Override
    public CompletionStage<Reading> read() {
        return CompletableFuture.supplyAsync(this::readingForReload, blocking);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // look() handles its failures
    private Reading readingForReload() {
        if (node == null) {
            return new Reading.Refused("the node is still being started");
        }
        unapplied = null;
        final Reading reading = reading();
        final ConfigEdition read = unapplied;
        if (reading instanceof Reading.Refused refused) {
            if (read != null) {
                startFiles.onRefused(read, refused.reason().replace("\n", "; "));
            }
            blocking.execute(this::look);
        } else {
            blocking.schedule(() -> noteIfUnapplied(read), APPLIED_WITHIN_MS, TimeUnit.MILLISECONDS);
        }
        return reading;
    }

    private void noteIfUnapplied(final ConfigEdition read) {
        if (read.equals(unapplied)) {
            startFiles.onRefused(read, "the members have not agreed on it, and the log says why");
            look();
        }
    }

    private Reading reading() {
        try {
            final ConfigEdition next = ConfigEdition.read(file);
            unapplied = next;
            final List<String> refusals = new ArrayList<>();
            boolean isClusterChanged = false;
            LoggingConfig logging = null;
            final ProtectionConfig protection = next.config().protection();
            final boolean isEncrypted = keys.state().active() != 0;
            // A node that does not encrypt can take on any settings for encryption.
            final ConfigEdition before = isEncrypted ? encryption.whileEncrypting(running) : running.with(protection);
            for (final ConfigChange change : before.changesTo(next)) {
                if (change instanceof ConfigChange.Logging changed) {
                    logging = changed.logging();
                    NodeLogging.checkFiles(logging);
                } else if (change instanceof ConfigChange.NeedsRestart refused) {
                    refusals.add(refused.setting().toString());
                } else {
                    isClusterChanged = true;
                }
            }
            if (next.config().nodeList().find(node.self()).isEmpty()) {
                refusals.add(file + ": nodelist does not have node " + node.self() + ", which is this node: stop it");
            }
            if (refusals.isEmpty() && isClusterChanged) {
                refusalOf(next.config()).stream()
                        .flatMap(String::lines)
                        .map(rule -> file + ": " + rule)
                        .forEach(refusals::add);
            }
            if (!refusals.isEmpty()) {
                return new Reading.Refused(String.join("\n", refusals));
            }
            final Optional<String> firstKey =
                    protection.isOn() && !isEncrypted ? encryption.offer(protection, false) : Optional.empty();
            final Next read = new Next(next, WrittenKeys.read(file), isClusterChanged, firstKey.isPresent(), logging);
            final String keyName = firstKey.isPresent() ? firstKey.get() : keys.load(protection);
            return new Reading.Ready(
                    () -> apply(read), next.sharedText(keyName), !next.text().equals(running.text()));
        } catch (final ConfigException refused) {
            return new Reading.Refused(refused.getMessage());
        } catch (final StartFailure notPossible) {
            return new Reading.Refused(file + ": " + notPossible.getMessage());
        } catch (final NoSuchFileException absent) {
            return new Reading.Refused(absent.getFile() + ": there is no such file");
        } catch (final IOException unreadable) {
            return new Reading.Refused(file + ": cannot be read: " + FileFailures.reasonOf(unreadable));
        }
    }

    /** Why the ring could not change to this configuration; empty if it could. */
    private Optional<String> refusalOf(final ClusterConfig next) {
        try {
            return NodeServices.of(node).refusalOf(next).toCompletableFuture().get(ANSWER_WITHIN_S, TimeUnit.SECONDS);
        } catch (final ExecutionException | TimeoutException failure) {
            return Optional.of("the node does not answer: " + failure);
        } catch (final InterruptedException ending) {
            Thread.currentThread().interrupt();
            return Optional.of("the node is ending");
        }
    }

    /** Called on the ring loop, at the same place in the order on all members. */
    private void apply(final Next next) {
        version = next.edition().config().totem().configVersion();
        if (next.isClusterChanged()) {
            NodeServices.of(node).reconfigure(next.edition().config()).whenComplete((done, failure) -> {
                if (failure != null) {
                    CFG.error("{} was not applied: {}", file, failure.getMessage());
                }
            });
        }
        blocking.execute(() -> applyRest(next));
    }

    private void turnEncryptionOn() {
        try {
            encryption.turnOn();
        } catch (final StartFailure silent) {
            CFG.warn("Encryption is not on yet, and the node tries again: {}", silent.getMessage());
        }
    }

    private void applyRest(final Next next) {
        next.edition().config().notices().stream()
                .filter(notice -> running.config().notices().stream()
                        .noneMatch(known -> known.key().equals(notice.key())))
                .forEach(notice -> CFG.warn("{}", notice));
        running = next.edition();
        unapplied = null;
        startFiles.onApplied();
        if (next.logging() != null) {
            try {
                NodeLogging.change(next.logging());
            } catch (final StartFailure refused) {
                // It could be written a moment ago.
                CFG.error(refused.getMessage());
            }
        }
        if (clients != null) {
            clients.change(running.config(), next.written());
        }
        if (next.turnsEncryptionOn()) {
            turnEncryptionOn();
        } else {
            keys.activate();
        }
        afterReload.accept(running);
        look();
    }
}
