/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plain file stands in for the device, and the test for its driver. */
final class WatchdogDeviceTest {
    @TempDir
    private Path folder;

    private boolean staysArmedWith(final int options) throws IOException {
        final Path file = Files.writeString(folder.resolve("watchdog"), "");
        final WatchdogDevice device = WatchdogDevice.arm(file.toString(), (descriptor, request, argument) -> {
            if (request == 0x80285700L) {
                argument.buffer().putInt(0, options, ByteOrder.nativeOrder());
            }
            return true;
        });
        assertThat(device.setTimeoutSeconds(6)).isEqualTo(6);
        device.disarm();
        assertThat(file).hasContent("V");
        return device.staysArmedAfterCrash();
    }

    @Test
    void shouldKnowWhetherTheDriverHasMagicClose() throws IOException {
        assertThat(staysArmedWith(0x8180)).isTrue();
        assertThat(staysArmedWith(0x8080)).isFalse();
    }
}
