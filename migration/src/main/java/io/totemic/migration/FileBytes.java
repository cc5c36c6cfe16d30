/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.migration;

import io.totemic.annotation.InternalApi;
import java.io.IOException;

/** The content of a file that may be too long for the memory. */
@InternalApi
public interface FileBytes {
    /** Its length. */
    long sizeBytes() throws IOException;

    /** Reads bytes that lie within the file. */
    byte[] read(long offset, int lengthBytes) throws IOException;
}
