/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.replicated.core.Version;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/** A backup file, which may have been damaged on its way. */
public final class BackupTarget implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        try {
            Expect.that(
                    bytesOf(Backup.decode(new ByteArrayInputStream(input))).length > 0,
                    "a backup can be written again");
            return true;
        } catch (final IOException refused) {
            Expect.that(refused.getMessage().contains("backup"), "an error says what is wrong");
            return false;
        }
    }

    @Override
    public List<byte[]> seeds() {
        final Backup.State state =
                new Backup.State(Backup.labelOf("totemic.map/a", new Version(4, 8, 3, 7)), new byte[] {1, 2});
        return List.of(bytesOf(new Backup(1, List.of())), bytesOf(new Backup(1, List.of(state, state))));
    }

    private static byte[] bytesOf(final Backup backup) {
        final ByteArrayOutputStream file = new ByteArrayOutputStream();
        backup.encode().forEach(file::writeBytes);
        return file.toByteArray();
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(128 * 1024, 64);
    }
}
