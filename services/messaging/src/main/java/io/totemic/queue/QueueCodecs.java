/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.core.Bytes;
import io.totemic.queue.core.Ending;
import io.totemic.queue.core.JobClaim;
import io.totemic.queue.core.NewJob;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.RetryPolicy;
import io.totemic.replicated.Place;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * The commands and results of a queue, as they are sent and stored. Big-endian. Each begins with its format, u8 = 1,
 * and its type, u8. Further bytes are ignored.
 *
 * <pre>
 * text      as DataOutput.writeUTF; a text? is empty if it is absent
 * bytes     length i32, content
 * place     life i64, index i64
 * policy    ack wait i32, attempts i32, first back-off i32, longest back-off i32
 * list      number i32, items
 *
 * 1 put       id text?, bytes, delay i32, has instant u8, then that i64, schedule text?, limit i64, spare ticks u8,
 *             sent at i64
 * 2 cancel    id text
 * 3 retry     id text
 * 4 offer     consumer i64, slots i32, seen slots i32, is leaving u8, policy
 * 5 withdraw  consumer i64
 * 6 settle    list of: id text, place, ending u8, error text
 * 7 extend    id text, place, ticks i32
 * 8 clock     instant i64, majority i32
 * 9 plan      list of: id text, rank i64, instant i64
 * 10 tick     number i64
 *
 * 1 added     place
 * 2 full      bytes i64
 * 3 accepted  list of u8
 * </pre>
 */
final class QueueCodecs {

    private static final byte FORMAT = 1;

    static final PayloadCodec<QueueCommand> COMMANDS = codec(QueueCodecs::writeCommand, QueueCodecs::readCommand);
    static final PayloadCodec<QueueResult> RESULTS = codec(QueueCodecs::writeResult, QueueCodecs::readResult);

    private static final int PUT = 1;
    private static final int CANCEL = 2;
    private static final int RETRY = 3;
    private static final int OFFER = 4;
    private static final int WITHDRAW = 5;
    private static final int SETTLE = 6;
    private static final int EXTEND = 7;
    private static final int CLOCK = 8;
    private static final int PLAN = 9;
    private static final int TICK = 10;
    private static final int ADDED = 1;
    private static final int FULL = 2;
    private static final int ACCEPTED = 3;

    /** Endings are sent as their positions in this list. */
    private static final List<Ending> ENDINGS = List.of(Ending.DONE, Ending.FAILED, Ending.REJECTED, Ending.RETURNED);

    interface Writing<T> {
        void write(T value, DataOutputStream out) throws IOException;
    }

    interface Reading<T> {
        T read(DataInputStream in) throws IOException;
    }

    private QueueCodecs() {}

    static <T> PayloadCodec<T> codec(final Writing<T> writing, final Reading<T> reading) {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final T message) {
                final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                try {
                    bytes.write(FORMAT);
                    writing.write(message, new DataOutputStream(bytes));
                } catch (final IOException tooLong) {
                    throw new IllegalArgumentException("an id is too long", tooLong);
                }
                return bytes.toByteArray();
            }

            @Override
            public T decode(final byte[] payload) {
                final DataInputStream in = new DataInputStream(new ByteArrayInputStream(payload));
                try {
                    if (in.readByte() != FORMAT) {
                        throw new IOException("their format is " + payload[0] + ", must be " + FORMAT);
                    }
                    return reading.read(in);
                } catch (final IOException | IndexOutOfBoundsException | IllegalArgumentException e) {
                    throw new UnreadableMessageException(
                            "these " + payload.length + " bytes are not of a queue: " + e, e);
                }
            }
        };
    }

    private static void writeCommand(final QueueCommand command, final DataOutputStream out) throws IOException {
        if (command instanceof QueueCommand.Put put) {
            out.write(PUT);
            writePut(put, out);
        } else if (command instanceof QueueCommand.Cancel cancel) {
            out.write(CANCEL);
            out.writeUTF(cancel.id());
        } else if (command instanceof QueueCommand.Retry retry) {
            out.write(RETRY);
            out.writeUTF(retry.id());
        } else if (command instanceof QueueCommand.Offer offer) {
            out.write(OFFER);
            out.writeLong(offer.consumer());
            out.writeInt(offer.slots());
            out.writeInt(offer.seenSlots());
            out.writeBoolean(offer.isLeaving());
            writePolicy(offer.policy(), out);
        } else if (command instanceof QueueCommand.Withdraw withdraw) {
            out.write(WITHDRAW);
            out.writeLong(withdraw.consumer());
        } else if (command instanceof QueueCommand.Settle settle) {
            out.write(SETTLE);
            writeList(settle.settlements(), QueueCodecs::writeSettlement, out);
        } else if (command instanceof QueueCommand.Extend extend) {
            out.write(EXTEND);
            writeClaim(extend.claim(), out);
            out.writeInt(extend.ticks());
        } else if (command instanceof QueueCommand.ReportClock report) {
            out.write(CLOCK);
            out.writeLong(report.nowMs());
            out.writeInt(report.majority());
        } else if (command instanceof QueueCommand.Plan plan) {
            out.write(PLAN);
            writeList(plan.occurrences(), QueueCodecs::writeOccurrence, out);
        } else {
            out.write(TICK);
            out.writeLong(((QueueCommand.Tick) command).number());
        }
    }

    private static QueueCommand readCommand(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case PUT ->
                new QueueCommand.Put(
                        new NewJob(
                                readOptional(in),
                                readBytes(in),
                                in.readInt(),
                                in.readBoolean() ? in.readLong() : null,
                                readOptional(in)),
                        in.readLong(),
                        in.readUnsignedByte(),
                        in.readLong());
            case CANCEL -> new QueueCommand.Cancel(in.readUTF());
            case RETRY -> new QueueCommand.Retry(in.readUTF());
            case OFFER ->
                new QueueCommand.Offer(in.readLong(), in.readInt(), in.readInt(), in.readBoolean(), readPolicy(in));
            case WITHDRAW -> new QueueCommand.Withdraw(in.readLong());
            case SETTLE ->
                new QueueCommand.Settle(readList(
                        in,
                        item -> new QueueCommand.Settlement(
                                readClaim(item), ENDINGS.get(item.readByte()), item.readUTF())));
            case EXTEND -> new QueueCommand.Extend(readClaim(in), in.readInt());
            case CLOCK -> new QueueCommand.ReportClock(in.readLong(), in.readInt());
            case PLAN ->
                new QueueCommand.Plan(readList(
                        in, item -> new QueueCommand.Occurrence(item.readUTF(), item.readLong(), item.readLong())));
            case TICK -> new QueueCommand.Tick(in.readLong());
            default -> throw new IOException("the type of the command is unknown");
        };
    }

    private static void writePut(final QueueCommand.Put put, final DataOutputStream out) throws IOException {
        final NewJob job = put.job();
        out.writeUTF(Objects.toString(job.id(), ""));
        out.writeInt(job.value().length());
        out.write(job.value().content());
        out.writeInt(job.delayS());
        out.writeBoolean(job.atMs() != null);
        if (job.atMs() != null) {
            out.writeLong(job.atMs());
        }
        out.writeUTF(Objects.toString(job.schedule(), ""));
        out.writeLong(put.limitBytes());
        out.write(put.spareTicks());
        out.writeLong(put.sentMs());
    }

    private static void writeSettlement(final QueueCommand.Settlement settlement, final DataOutputStream out)
            throws IOException {
        writeClaim(settlement.claim(), out);
        out.write(ENDINGS.indexOf(settlement.ending()));
        out.writeUTF(settlement.error());
    }

    private static void writeOccurrence(final QueueCommand.Occurrence next, final DataOutputStream out)
            throws IOException {
        out.writeUTF(next.id());
        out.writeLong(next.rank());
        out.writeLong(next.atMs());
    }

    private static void writeResult(final QueueResult result, final DataOutputStream out) throws IOException {
        if (result instanceof QueueResult.Added added) {
            out.write(ADDED);
            writePlace(added.place(), out);
        } else if (result instanceof QueueResult.Full full) {
            out.write(FULL);
            out.writeLong(full.bytes());
        } else {
            out.write(ACCEPTED);
            writeList(((QueueResult.Accepted) result).each(), (item, to) -> to.writeBoolean(item), out);
        }
    }

    private static QueueResult readResult(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case ADDED -> new QueueResult.Added(readPlace(in));
            case FULL -> new QueueResult.Full(in.readLong());
            case ACCEPTED -> new QueueResult.Accepted(readList(in, DataInputStream::readBoolean));
            default -> throw new IOException("the type of the result is unknown");
        };
    }

    private static <T> void writeList(final Collection<T> items, final Writing<T> writing, final DataOutputStream out)
            throws IOException {
        out.writeInt(items.size());
        for (final T item : items) {
            writing.write(item, out);
        }
    }

    private static <T> List<T> readList(final DataInputStream in, final Reading<T> reading) throws IOException {
        final List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            items.add(reading.read(in));
        }
        return items;
    }

    private static String readOptional(final DataInputStream in) throws IOException {
        final String text = in.readUTF();
        return text.isEmpty() ? null : text;
    }

    private static Bytes readBytes(final DataInputStream in) throws IOException {
        final int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new EOFException("a value is cut off");
        }
        final byte[] bytes = new byte[length];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }

    private static void writeClaim(final JobClaim claim, final DataOutputStream out) throws IOException {
        out.writeUTF(claim.id());
        writePlace(claim.token(), out);
    }

    private static JobClaim readClaim(final DataInputStream in) throws IOException {
        return new JobClaim(in.readUTF(), readPlace(in));
    }

    static void writePlace(final Place place, final DataOutputStream out) throws IOException {
        out.writeLong(place.life());
        out.writeLong(place.index());
    }

    static Place readPlace(final DataInputStream in) throws IOException {
        return new Place(in.readLong(), in.readLong());
    }

    static void writePolicy(final RetryPolicy policy, final DataOutputStream out) throws IOException {
        out.writeInt(policy.ackWait());
        out.writeInt(policy.maxAttempts());
        out.writeInt(policy.firstBackoff());
        out.writeInt(policy.maxBackoff());
    }

    static RetryPolicy readPolicy(final DataInputStream in) throws IOException {
        return new RetryPolicy(in.readInt(), in.readInt(), in.readInt(), in.readInt());
    }
}
