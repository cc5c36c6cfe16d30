/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import java.io.IOException;

/** Ends the system at once, without stopping services or writing back files. Source: reboot(2). */
public enum HostPower {
    RESTART,
    OFF;

    private static final int RESTART_COMMAND = 0x01234567;
    private static final int OFF_COMMAND = 0x4321FEDC;

    /**
     * Does not return if it works.
     *
     * @throws IOException if this process may not do it
     */
    public void apply() throws IOException {
        if (LibC.reboot(this == RESTART ? RESTART_COMMAND : OFF_COMMAND) != 0) {
            throw new IOException(LibC.strerror(LibC.errno()));
        }
    }
}
