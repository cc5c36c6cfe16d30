/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys;

import io.totemic.config.ConfigException;
import io.totemic.config.KeySource;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.RepeatedWrite;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.message.KeyState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * Stores the key state in the file {@code keys} of the state directory, a {@link CheckedFile}: activation u64, active
 * u16, retired u16. Also maintains the key file and the one next to it.
 */
public final class FileKeyStore implements KeyStore {

    private static final Logger TOTEM = NodeLoggers.get("totemic.TOTEM");
    private static final int STATE_BYTES = 12;

    private final CheckedFile file;
    private volatile KeySource source;
    private final Executor blocking;
    private final RepeatedWrite writes;

    /**
     * A store in {@code directory}, which must exist.
     *
     * @param source the key of the cluster
     */
    public FileKeyStore(final Path directory, final KeySource source, final WriteExecutors executors) {
        file = fileOf(StateFiles.in(directory));
        this.source = source;
        blocking = executors.now();
        writes = new RepeatedWrite(file.toString(), executors, TOTEM);
    }

    /** The file of the key state. */
    public static CheckedFile fileOf(final StateFiles files) {
        return new CheckedFile(files, "keys", STATE_BYTES);
    }

    /** The stored key state; {@link KeyState#NONE} if the file is absent or damaged. May block. */
    public KeyState load() {
        return file.read()
                .map(content -> new KeyState(
                        Math.max(0, content.getLong()), content.getShort() & 0xFFFF, content.getShort() & 0xFFFF))
                .orElse(KeyState.NONE);
    }

    /**
     * The key of the cluster, and the one that is to replace it if there is one. May block.
     *
     * @throws ConfigException if a key exists but cannot be used
     */
    public static List<ClusterKey> keys(final KeySource source) {
        final List<ClusterKey> keys = new ArrayList<>();
        keys.add(source.load());
        source.next().filter(FileKeyStore::isThere).map(KeySource::load).ifPresent(next -> {
            if (next.keyId() != keys.get(0).keyId()) {
                keys.add(next);
            }
        });
        return keys;
    }

    private static boolean isThere(final KeySource source) {
        return Files.exists(source.path().orElseThrow());
    }

    @Override
    public void store(final KeyState state) {
        writes.submit(() -> file.write(content -> content.putLong(state.activation())
                .putShort((short) state.active())
                .putShort((short) state.retired())));
    }

    @Override
    public void retired(final int keyId) {
        if (keyId != 0 && source.path().isPresent()) {
            blocking.execute(() -> removeFile(keyId));
        }
    }

    @Override
    public void use(final KeySource newSource) {
        source = newSource;
    }

    private synchronized void removeFile(final int keyId) {
        final Path main = source.path().orElseThrow();
        final KeySource next = source.next().orElseThrow();
        try {
            if (!isThere(next)) {
                return;
            }
            final Path nextPath = next.path().orElseThrow();
            if (next.load().keyId() == keyId) {
                Files.delete(nextPath);
                TOTEM.info("Keys: {} is removed", nextPath);
            } else if (source.load().keyId() == keyId) {
                Files.move(nextPath, main, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                TOTEM.info("Keys: {} has taken the place of {}", nextPath, main);
            }
        } catch (final IOException | ConfigException e) {
            TOTEM.error(
                    "Keys: key {} cannot be removed from {}: {}. The next start tries again",
                    ClusterKey.idText(keyId),
                    main,
                    e.getMessage());
        }
    }
}
