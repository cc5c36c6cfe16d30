/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PingProofTest {
    private static final long CLUSTER = 7;
    private static final long NONCE = 5405;
    private static final NodeId TWO = NodeId.of(2);

    /** Each digit stands for a key, and the first one is active. */
    private static PingProof node(final int id, final String keys) {
        final List<ClusterKey> loaded = keys.chars()
                .mapToObj(digit ->
                        new ClusterKey(Character.toString(digit).repeat(128).getBytes(StandardCharsets.US_ASCII)))
                .toList();
        return new PingProof(
                NodeId.of(id),
                CLUSTER,
                loaded.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new KeyRing(id, loaded, CipherSuite.AES_256_GCM, CryptoModel.JDK, 100)));
    }

    private static UnsafeBuffer answer(final PingProof asking, final PingProof answering) {
        final UnsafeBuffer ping = new UnsafeBuffer(new byte[PingProof.BYTES]);
        final UnsafeBuffer answer = new UnsafeBuffer(new byte[PingProof.BYTES]);
        asking.writePing(ping, 0, NONCE);
        answering.writeAnswer(ping, answer, 0);
        return answer;
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, PROVEN",
        "12, 1, PROVEN",
        "12, 2, PROVEN",
        "2, 12, PROVEN",
        "21, 12, PROVEN",
        "'', '', PROVEN",
        "1, 2, OTHER_KEY",
        "1, '', OTHER_KEY",
        "'', 1, OTHER_KEY"
    })
    void shouldNeedOneSharedKey(final String own, final String others, final PingProof.Verdict verdict) {
        final PingProof asking = node(1, own);

        assertThat(asking.judge(answer(asking, node(2, others)), 0, TWO, NONCE)).isEqualTo(verdict);
    }

    @Test
    void shouldNeedNoKeyUntilUnencryptedFramesAreRefused() {
        final ClusterKey key = new ClusterKey("1".repeat(128).getBytes(StandardCharsets.US_ASCII));
        final KeyRing ring = KeyRing.unencrypted(1, 100);
        final PingProof asking = new PingProof(NodeId.of(1), CLUSTER, Optional.of(ring));
        ring.offer(key, CipherSuite.AES_256_GCM, CryptoModel.JDK);
        for (final String keys : List.of("", "1")) {
            final PingProof other = node(2, keys);
            assertThat(asking.judge(answer(asking, other), 0, TWO, NONCE)).isEqualTo(PingProof.Verdict.PROVEN);
            assertThat(other.judge(answer(other, asking), 0, NodeId.of(1), NONCE))
                    .isEqualTo(PingProof.Verdict.PROVEN);
        }

        ring.activate(key.keyId());
        ring.refuseUnencrypted();

        assertThat(asking.judge(answer(asking, node(2, "")), 0, TWO, NONCE)).isEqualTo(PingProof.Verdict.OTHER_KEY);
    }

    @Test
    void shouldRefuseAnAnswerToAnotherPingOrToAnotherNode() {
        final PingProof asking = node(1, "1");
        final UnsafeBuffer recorded = answer(asking, node(2, "1"));
        assertThat(node(3, "1").judge(recorded, 0, TWO, NONCE)).isEqualTo(PingProof.Verdict.OTHER_KEY);

        recorded.putLong(16, NONCE + 1, ByteOrder.LITTLE_ENDIAN);
        assertThat(asking.judge(recorded, 0, TWO, NONCE + 1)).isEqualTo(PingProof.Verdict.OTHER_KEY);
    }

    @Test
    void shouldRefuseTheAnswerOfAnotherNodeUnderTheExpectedId() {
        final PingProof asking = node(1, "1");
        final UnsafeBuffer answer = answer(asking, node(3, "1"));
        answer.putInt(0, 2, ByteOrder.LITTLE_ENDIAN);

        assertThat(asking.judge(answer, 0, TWO, NONCE)).isEqualTo(PingProof.Verdict.OTHER_KEY);
    }

    @Property(tries = 2000, seed = "5405")
    void shouldAnswerAnyBytesAndBelieveNone(@ForAll final long seed, @ForAll final boolean keepsHeader) {
        final PingProof asking = node(1, "1");
        final UnsafeBuffer forged = answer(asking, node(2, "1"));
        final byte[] noise = new byte[keepsHeader ? 16 : PingProof.BYTES];
        new Random(seed).nextBytes(noise);
        forged.putBytes(PingProof.BYTES - noise.length, noise);

        asking.writeAnswer(forged, new UnsafeBuffer(new byte[PingProof.BYTES]), 0);
        assertThat(asking.judge(forged, 0, TWO, NONCE)).isNotEqualTo(PingProof.Verdict.PROVEN);
    }
}
