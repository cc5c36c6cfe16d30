/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileCondition;
import io.totemic.membership.RepeatedWrite;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import java.nio.ByteBuffer;
import org.slf4j.Logger;

/**
 * The file {@code ev_tracking} in the state directory: a {@link CheckedFile} that begins with Corosync's 4 bytes.
 *
 * <p>Differs from Corosync, which closes the file before it writes, so that nothing is stored.
 */
public final class FileExpectedVotesStore implements ExpectedVotesStore {
    private static final Logger VOTEQ = NodeLoggers.get("totemic.VOTEQ");

    private final CheckedFile file;
    private final RepeatedWrite writes;

    /** Creates a store among these files. */
    public FileExpectedVotesStore(final StateFiles files, final WriteExecutors executors) {
        file = fileOf(files);
        writes = new RepeatedWrite(file.toString(), executors, VOTEQ);
    }

    /** The file of the expected votes. */
    public static CheckedFile fileOf(final StateFiles files) {
        return new CheckedFile(files, "ev_tracking", Integer.BYTES);
    }

    @Override
    public int load() {
        return Math.max(0, file.read().map(ByteBuffer::getInt).orElse(0));
    }

    @Override
    public boolean isDamaged() {
        return file.condition() == FileCondition.DAMAGED;
    }

    @Override
    public void store(final int votes) {
        writes.submit(() -> file.write(content -> content.putInt(votes)));
    }
}
