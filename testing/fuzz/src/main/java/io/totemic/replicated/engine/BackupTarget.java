/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.fuzz.AllocationBound;
import io.totemic.fuzz.Expect;
import io.totemic.fuzz.FuzzTarget;
import io.totemic.memory.FrozenState;
import io.totemic.memory.Headroom;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.engine.core.Version;
import io.totemic.spi.ReplicaCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** A backup file, which may have been damaged on its way. */
public final class BackupTarget implements FuzzTarget {

    @Override
    public boolean decode(final byte[] input) {
        try {
            final Backup backup = Backup.read(
                    new ByteArrayInputStream(input),
                    (takenAtMs, label, snapshot) -> snapshot.takeUpTo(input.length / 2));
            Expect.that(
                    backup.states().stream()
                                    .mapToLong(Backup.State::snapshotBytes)
                                    .sum()
                            < input.length,
                    "the states are part of their file");
            return true;
        } catch (final IOException refused) {
            Expect.that(refused.getMessage().contains("backup"), "an error says what is wrong");
            return false;
        }
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(bytesOf(List.of()), bytesOf(List.of(exported(), exported())));
    }

    private static ReplicaCommand.Exported exported() {
        final Headroom headroom = new Headroom(1 << 30);
        return new ReplicaCommand.Exported(
                Backup.labelOf("totemic.map/a", new Version(4, 8, 3, 7)).encode(),
                new FrozenState(
                        () -> ByteSource.of(new byte[] {1, 2}),
                        headroom.work.permit(timer -> {}),
                        headroom.copies,
                        true,
                        0,
                        0,
                        0),
                2);
    }

    private static byte[] bytesOf(final List<ReplicaCommand.Exported> states) {
        final ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (BackupWriter writer = new BackupWriter(1, states, List.of())) {
            for (Optional<byte[]> piece = writer.next(); piece.isPresent(); piece = writer.next()) {
                file.writeBytes(piece.get());
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("no state is given up here", e);
        }
        return file.toByteArray();
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(128 * 1024, 64);
    }
}
