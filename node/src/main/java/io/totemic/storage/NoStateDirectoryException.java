/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;

/** No default is safe: one below the working directory or the home directory is empty after the next deploy. */
@InternalApi
public final class NoStateDirectoryException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    NoStateDirectoryException() {
        super("no state directory is set. Name a folder that outlives restarts and deploys: with stateDirectory(...)"
                + " of the builder, totemic.state-directory in Spring, totemic.cluster.system.state_dir in"
                + " application.conf, system.state_dir in corosync.conf, or the environment variable STATE_DIRECTORY");
    }
}
