/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper;

import io.totemic.log.NodeLoggers;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.spi.StateTypes;
import io.totemic.storage.RecordFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;

/** Finds the states that a keeper has on its disk. */
final class StoredStates {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private StoredStates() {}

    /** Their groups. Call it before any of them is opened. Fails if the files cannot be listed. */
    static CompletionStage<List<String>> in(final RecordFiles files) {
        return files.names().thenCompose(names -> {
            final List<String> groups = new ArrayList<>();
            CompletionStage<Void> read = CompletableFuture.completedFuture(null);
            for (final String name : names) {
                read = read.thenCompose(before -> groupOf(name, files)).thenAccept(found -> found.filter(
                                group -> StateTypes.ofKept(group).isPresent())
                        .ifPresentOrElse(
                                groups::add,
                                () -> REPLICA.warn(
                                        "The keeper does not open {}: it is damaged, or of a type that cannot be kept",
                                        name)));
            }
            return read.thenApply(all -> groups);
        });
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
