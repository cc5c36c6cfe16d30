/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.micro;

import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.FrameFault;
import io.totemic.protocol.codec.FrameStreams;
import io.totemic.protocol.crypto.CipherSuite;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.CryptoModel;
import io.totemic.protocol.crypto.EncryptedFrames;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Envelopes around frames. Only what was sealed opens, so opening is measured together with sealing. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class EnvelopeBenchmark {

    /** A cipher, and whose. */
    public enum Protection {
        CLEAR(null, null),
        AES256(CipherSuite.AES_256_GCM, CryptoModel.JDK),
        AES256_BOUNCYCASTLE(CipherSuite.AES_256_GCM, CryptoModel.BOUNCYCASTLE),
        CHACHA20(CipherSuite.CHACHA20_POLY1305, CryptoModel.JDK),
        CHACHA20_BOUNCYCASTLE(CipherSuite.CHACHA20_POLY1305, CryptoModel.BOUNCYCASTLE);

        private final CipherSuite suite;
        private final CryptoModel model;

        Protection(final CipherSuite suite, final CryptoModel model) {
            this.suite = suite;
            this.model = model;
        }

        /** All of them, as parameters. */
        static String[] names() {
            return Arrays.stream(values()).map(Protection::name).toArray(String[]::new);
        }
    }

    private static final int SENDER = 1;
    private static final int RECEIVER = 2;
    private static final long EPOCH = 77;

    @Param({"CLEAR", "AES256"})
    public Protection protection;

    @Param("1392")
    public int bytes;

    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private UnsafeBuffer buffer;
    private EnvelopeCodec sender;
    private EnvelopeCodec receiver;
    private long number;

    /** Makes both sides, and checks that they understand each other. */
    @Setup
    public void makeCodecs() {
        buffer = new UnsafeBuffer(new byte[bytes + EnvelopeCodec.OVERHEAD]);
        sender = codec(SENDER);
        receiver = codec(RECEIVER);
        if (sealAndOpen() != null) {
            throw new IllegalStateException("an envelope does not open");
        }
    }

    private EnvelopeCodec codec(final int self) {
        final long cluster = EnvelopeCodec.clusterId("micro");
        final int longest = bytes + EnvelopeCodec.OVERHEAD;
        return protection == Protection.CLEAR
                ? new EnvelopeCodec(cluster, longest)
                : new EnvelopeCodec(
                        cluster,
                        longest,
                        new EncryptedFrames(
                                self,
                                new ClusterKey(new byte[ClusterKey.SECRET_MIN_BYTES]),
                                protection.suite,
                                protection.model,
                                longest));
    }

    @Benchmark
    public int seal() {
        return sender.seal(
                buffer,
                0,
                bytes,
                SENDER,
                EPOCH,
                FrameStreams.counter(FrameStreams.DATA, number++),
                EnvelopeCodec.EVERYBODY);
    }

    /** The fault, which is null. */
    @Benchmark
    public FrameFault sealAndOpen() {
        return receiver.open(buffer, 0, seal(), frame);
    }
}
