/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.config.TotemConfig;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * With sbd, Pacemaker assumes after a fixed time that a lost host has reset itself. That time must allow for
 * {@code totemic.silence}, under which a majority excludes a node long before the node finds that it has no quorum.
 */
final class SelfFencing {

    /** The service of sbd starts beside that of the node, so its process may not exist yet. */
    private static final String SBD_ENABLED = "etc/systemd/system/corosync.service.requires/sbd.service";

    private SelfFencing() {}

    /** What the operator must know, if the host with this root of its files uses sbd. */
    static Optional<String> warning(final Path root, final TotemConfig totem) {
        if (totem.silenceMs() == 0 || !Files.exists(root.resolve(SBD_ENABLED), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        return Optional.of("sbd is enabled, and totemic.silence is set: a node that is cut off loses quorum up to "
                + totem.consensusMs() + " ms after the others have excluded it. Add that time to Pacemaker's"
                + " stonith-watchdog-timeout, or remove totemic.silence. Otherwise a resource can run on two hosts");
    }
}
