/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The network buffers of this node cannot be created. */
@InternalApi
public final class BufferSpaceException extends UncheckedIOException {

    private static final long serialVersionUID = 1L;

    /** The buffers need {@code mebibytes} in {@code parent}. */
    public BufferSpaceException(final Path parent, final long mebibytes, final IOException cause) {
        super(
                "the network buffers cannot be created in " + parent + " (" + cause.getMessage() + "). They need "
                        + mebibytes + " MiB there, or in the directory that aeron_dir in section totemic names",
                cause);
    }
}
