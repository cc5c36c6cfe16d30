/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cmap;

/** The memory for the keys that users write. */
public interface KeyRoom {

    /** Takes {@code bytes} if there is room. Some is kept for settings, which Pacemaker writes when it starts. */
    boolean tryTake(long bytes, boolean isSetting);

    /** Returns bytes that were taken. */
    void release(long bytes);
}
