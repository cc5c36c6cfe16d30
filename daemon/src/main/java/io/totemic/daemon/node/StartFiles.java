/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.NextStart;
import io.totemic.config.ProtectionConfig;
import io.totemic.daemon.examination.PathExamination;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.daemon.node.core.StartOutlook;
import io.totemic.daemon.process.StartFailure;
import io.totemic.files.FileFailures;
import io.totemic.membership.StateFileException;
import io.totemic.node.HostName;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.totem.keys.FileKeyStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the files of a running node as its next start would. Blocks. Not thread-safe. */
final class StartFiles {

    /** A file that a reload has read and not applied. */
    private record Refusal(String text, String reason) {}

    private static final int LOOKS_PER_LOOKUP = 15;

    private final Path file;

    /** Kept, so that an idle node parses nothing. */
    private ConfigEdition parsed;

    /** Whether this host has each new address of this node. Kept, because a name server can take long to answer. */
    private final Map<String, Boolean> localAddresses = new TreeMap<>();

    private long looks;
    private Optional<Refusal> refusal = Optional.empty();

    StartFiles(final Path file, final ConfigEdition running) {
        this.file = file;
        parsed = running;
    }

    /** A reload has not applied this edition. */
    void onRefused(final ConfigEdition edition, final String reason) {
        refusal = Optional.of(new Refusal(edition.text(), reason));
    }

    /** A reload has applied the file. */
    void onApplied() {
        refusal = Optional.empty();
    }

    /** The settings for encryption in the last valid file that {@link #look} has found. */
    ProtectionConfig protection() {
        return parsed.config().protection();
    }

    /** What is wrong with the files now; empty if nothing is. */
    Optional<NextStart> look(final StartOutlook outlook) {
        if (++looks % LOOKS_PER_LOOKUP == 0) {
            localAddresses.clear();
        }
        try {
            final String text = ConfigEdition.textOf(file);
            if (!text.equals(parsed.text())) {
                parsed = ConfigEdition.of(file.toString(), text);
                localAddresses.clear();
            }
        } catch (final ConfigException refused) {
            return Optional.of(StartOutlook.mistake(refused.problems().get(0)));
        } catch (final NoSuchFileException absent) {
            return Optional.of(StartOutlook.failure(file + " does not exist; copy it from another node"));
        } catch (final IOException unreadable) {
            if (StateFileException.lacksDescriptor(unreadable)) {
                // The next process has descriptors of its own.
                return Optional.empty();
            }
            return Optional.of(StartOutlook.failure(file + " cannot be read (" + FileFailures.reasonOf(unreadable)
                    + "); make it a file that this node can read"));
        }
        try {
            final Optional<String> reason =
                    refusal.filter(known -> known.text().equals(parsed.text())).map(Refusal::reason);
            // This creates the log files, so it waits until a reload has tried the same.
            if (reason.isPresent()
                    && !parsed.config()
                            .logging()
                            .equals(outlook.running().config().logging())) {
                NodeLogging.checkFiles(parsed.config().logging());
            }
            // The disk of a path that is in use may hang, which must not hold up a reload.
            if (!parsed.config().logging().equals(outlook.running().config().logging())
                    || !parsed.config()
                            .system()
                            .equals(outlook.running().config().system())) {
                PathExamination.require(parsed.config());
            }
            final List<Integer> keyIds = keyIdsOf(parsed.config().protection());
            return outlook.withAddressesOf(parsed, this::isHere).or(() -> outlook.with(parsed, keyIds, reason));
        } catch (final ConfigException | StartFailure refused) {
            return Optional.of(StartOutlook.failure(refused.getMessage()));
        }
    }

    private boolean isHere(final String address) {
        return localAddresses.computeIfAbsent(address, HostName::isLocal);
    }

    private static List<Integer> keyIdsOf(final ProtectionConfig protection) {
        return protection.isOn()
                ? FileKeyStore.keys(protection.key()).stream()
                        .map(ClusterKey::keyId)
                        .toList()
                : List.of();
    }
}
