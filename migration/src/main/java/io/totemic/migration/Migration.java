/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Says what a file of an earlier format is in the present one. It writes nothing, so a command that only reads sees
 * what a node would. A file is recognised by its own bytes, because a node that goes back may write old formats again.
 *
 * <p>A step never changes: it leads to a fixed format, and the next format gets a further step.
 *
 * <p>Source: {@code docs/decisions/0177-migration.md}.
 */
@InternalApi
public final class Migration {
    /** The oldest first. */
    private static final List<Step> STEPS =
            List.of(new ChecksumForNumbers(), new ChecksumForRoster(), new ChecksumForLives());

    private Migration() {}

    /** The small file with this name in the present format; empty unless it has an earlier one. */
    public static Optional<byte[]> ofSmallFile(final String name, final byte[] content) {
        Optional<byte[]> migrated = Optional.empty();
        for (final Step step : STEPS) {
            final Optional<byte[]> next = step.apply(name, migrated.orElse(content));
            migrated = next.isPresent() ? next : migrated;
        }
        return migrated;
    }

    /**
     * The same for the file of a durable state in the folder of this node. Reads only the header unless the format is
     * old. The result reads from {@code file}, which must stay open.
     */
    public static Optional<FileBytes> ofStateFile(final NodeId node, final FileBytes file) throws IOException {
        return OwnerForState.apply(node, file);
    }
}
