/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.log.NodeLoggers;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.spi.Keeping;
import io.totemic.spi.StateTypes;
import io.totemic.storage.RecordFiles;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;

/** Finds the states that a keeper has on its disk. */
final class StoredStates {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private StoredStates() {}

    /** The lengths of their files, by their groups. Fails if the files cannot be listed. */
    static CompletionStage<Map<String, Long>> in(final RecordFiles files, final Keeping.Host host) {
        return files.names().thenCompose(names -> {
            final Map<String, Long> lengths = new TreeMap<>();
            CompletionStage<Void> read = CompletableFuture.completedFuture(null);
            for (final String name : names) {
                // The other files of an application are those of its own state machines.
                if (host == Keeping.Host.DAEMON || StateTypes.mayBeKept(name)) {
                    read = read.thenCompose(before -> groupOf(name, files))
                            .thenCompose(group -> add(name, group, files, lengths));
                }
            }
            return read.thenApply(all -> lengths);
        });
    }

    private static CompletionStage<Void> add(
            final String name, final Optional<String> group, final RecordFiles files, final Map<String, Long> lengths) {
        if (group.flatMap(StateTypes::ofKept).isEmpty()) {
            REPLICA.warn("The keeper does not open {}: it is damaged, or of a type that cannot be kept", name);
            return CompletableFuture.completedFuture(null);
        }
        return files.lengthOf(name).thenAccept(length -> lengths.put(group.get(), length));
    }

    private static CompletionStage<Optional<String>> groupOf(final String name, final RecordFiles files) {
        final Optional<String> title = RecordFiles.titleOf(name);
        return title.isPresent()
                ? CompletableFuture.completedFuture(title)
                : files.readFirst(name, StateLabel::decode)
                        .thenApply(label -> label.map(StateLabel::group)
                                .filter(group -> RecordFiles.nameOf(group).equals(name)))
                        .exceptionally(unreadable -> Optional.empty());
    }
}
