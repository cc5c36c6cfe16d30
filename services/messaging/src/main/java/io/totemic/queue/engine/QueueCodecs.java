/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static io.totemic.messaging.Fields.readBytes;
import static io.totemic.messaging.Fields.readList;
import static io.totemic.messaging.Fields.readPlace;
import static io.totemic.messaging.Fields.require;
import static io.totemic.messaging.Fields.writeBytes;
import static io.totemic.messaging.Fields.writeList;
import static io.totemic.messaging.Fields.writePlace;

import io.totemic.PayloadCodec;
import io.totemic.messaging.Fields;
import io.totemic.queue.Submission;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The commands and results of a queue, as they are sent and stored. Big-endian. Each begins with its format, u8 = 1,
 * and its type, u8. Further bytes are ignored. {@link Fields} has the rest of the notation.
 *
 * <pre>
 * text      as DataOutput.writeUTF; a text? is empty if it is absent
 * policy    ack wait i32, attempts i32, first back-off i32, longest back-off i32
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
 * 11 put over a dead job, with the fields of a put
 *
 * 1 added     place
 * 2 full      bytes i64
 * 3 accepted  list of u8
 * </pre>
 *
 * <p>The second edition of the rules appends these fields if it needs them. A number? is -1 if it is absent.
 *
 * <pre>
 * terms     pause after a loss i32?, keep dead i32?, is of a client u8,
 *           declares u8, then list of: id text, bytes, schedule text
 *
 * put       replaces u8, context text
 * offer     terms, list of: id text
 * settle    for each of its items: retry after i32?, is unreadable u8
 * added     found u8
 * accepted  found u8, if it answers a put
 * </pre>
 *
 * <p>The third edition appends the time for retries, i32, to an offer that has one.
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
    private static final int PUT_OVER_DEAD = 11;
    private static final int ADDED = 1;
    private static final int FULL = 2;
    private static final int ACCEPTED = 3;

    /** Endings are sent as their positions in this list. */
    private static final List<Ending> ENDINGS = List.of(Ending.DONE, Ending.FAILED, Ending.REJECTED, Ending.RETURNED);

    private static final List<Submission> FOUND =
            List.of(Submission.ADDED, Submission.WAITING, Submission.RUNNING, Submission.DEAD, Submission.REPEATED);

    private QueueCodecs() {}

    static <T> PayloadCodec<T> codec(final Fields.Writing<T> writing, final Fields.Reading<T> reading) {
        return Fields.codec(
                "a queue",
                (value, out) -> {
                    out.write(FORMAT);
                    writing.write(value, out);
                },
                in -> {
                    require(in.readByte() == FORMAT, "their format is unknown");
                    return reading.read(in);
                });
    }

    private static void writeCommand(final QueueCommand command, final DataOutputStream out) throws IOException {
        switch (command) {
            case QueueCommand.Put put -> {
                out.write(PUT);
                writePut(put, out);
            }
            case QueueCommand.PutOverDead over -> {
                out.write(PUT_OVER_DEAD);
                writePut(over.put(), out);
            }
            case QueueCommand.Cancel cancel -> {
                out.write(CANCEL);
                out.writeUTF(cancel.id());
            }
            case QueueCommand.Retry retry -> {
                out.write(RETRY);
                out.writeUTF(retry.id());
            }
            case QueueCommand.Offer offer -> {
                out.write(OFFER);
                writeOffer(offer, out);
            }
            case QueueCommand.Withdraw withdraw -> {
                out.write(WITHDRAW);
                out.writeLong(withdraw.consumer());
            }
            case QueueCommand.Settle settle -> {
                out.write(SETTLE);
                writeSettle(settle.settlements(), out);
            }
            case QueueCommand.Extend extend -> {
                out.write(EXTEND);
                writeClaim(extend.claim(), out);
                out.writeInt(extend.ticks());
            }
            case QueueCommand.ReportClock report -> {
                out.write(CLOCK);
                out.writeLong(report.nowMs());
                out.writeInt(report.majority());
            }
            case QueueCommand.Plan plan -> {
                out.write(PLAN);
                writeList(plan.occurrences(), QueueCodecs::writeOccurrence, out);
            }
            default -> {
                out.write(TICK);
                out.writeLong(((QueueCommand.Tick) command).number());
            }
        }
    }

    private static QueueCommand readCommand(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case PUT -> readPut(in);
            case PUT_OVER_DEAD -> new QueueCommand.PutOverDead(readPut(in));
            case CANCEL -> new QueueCommand.Cancel(in.readUTF());
            case RETRY -> new QueueCommand.Retry(in.readUTF());
            case OFFER -> readOffer(in);
            case WITHDRAW -> new QueueCommand.Withdraw(in.readLong());
            case SETTLE -> readSettle(in);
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
        writeBytes(job.value(), out);
        out.writeInt(job.delayS());
        out.writeBoolean(job.atMs() != null);
        if (job.atMs() != null) {
            out.writeLong(job.atMs());
        }
        out.writeUTF(Objects.toString(job.schedule(), ""));
        out.writeLong(put.limitBytes());
        out.write(put.spareTicks());
        out.writeLong(put.sentMs());
        if (job.replaces() || !job.context().isEmpty()) {
            out.writeBoolean(job.replaces());
            out.writeUTF(job.context());
        }
    }

    private static QueueCommand.Put readPut(final DataInputStream in) throws IOException {
        final NewJob basic = new NewJob(
                readOptional(in),
                readBytes(in),
                in.readInt(),
                in.readBoolean() ? in.readLong() : null,
                readOptional(in));
        final long limitBytes = in.readLong();
        final int spareTicks = in.readUnsignedByte();
        final long sentMs = in.readLong();
        final NewJob job = in.available() == 0
                ? basic
                : new NewJob(
                        basic.id(),
                        basic.value(),
                        basic.delayS(),
                        basic.atMs(),
                        basic.schedule(),
                        in.readBoolean(),
                        in.readUTF());
        return new QueueCommand.Put(job, limitBytes, spareTicks, sentMs);
    }

    private static void writeOffer(final QueueCommand.Offer offer, final DataOutputStream out) throws IOException {
        out.writeLong(offer.consumer());
        out.writeInt(offer.slots());
        out.writeInt(offer.seenSlots());
        out.writeBoolean(offer.isLeaving());
        writePolicy(offer.terms().policy(), out);
        if (!offer.terms().equals(offer.terms().basic()) || !offer.ended().isEmpty()) {
            writeTerms(offer.terms(), out);
            writeList(offer.ended(), (id, to) -> to.writeUTF(id), out);
        }
        if (offer.terms().policy().retryFor() != null) {
            out.writeInt(offer.terms().policy().retryFor());
        }
    }

    private static QueueCommand readOffer(final DataInputStream in) throws IOException {
        final long consumer = in.readLong();
        final int slots = in.readInt();
        final int seenSlots = in.readInt();
        final boolean isLeaving = in.readBoolean();
        final RetryPolicy policy = readPolicy(in);
        if (in.available() == 0) {
            return new QueueCommand.Offer(consumer, slots, seenSlots, isLeaving, ConsumerTerms.of(policy), List.of());
        }
        final ConsumerTerms terms = readTerms(policy, in);
        final List<String> ended = readList(in, item -> item.readUTF());
        return new QueueCommand.Offer(
                consumer, slots, seenSlots, isLeaving, in.available() == 0 ? terms : withRetryTime(terms, in), ended);
    }

    static ConsumerTerms withRetryTime(final ConsumerTerms terms, final DataInputStream in) throws IOException {
        return new ConsumerTerms(terms.policy().withRetryTime(readNumber(in)), terms.repeats(), terms.isOfClient());
    }

    private static void writeSettle(final List<QueueCommand.Settlement> all, final DataOutputStream out)
            throws IOException {
        writeList(all, QueueCodecs::writeSettlement, out);
        if (all.stream()
                .anyMatch(each -> each.how().retryAfterS() != null || each.how().isUnreadable())) {
            for (final QueueCommand.Settlement each : all) {
                writeNumber(each.how().retryAfterS(), out);
                out.writeBoolean(each.how().isUnreadable());
            }
        }
    }

    private static void writeSettlement(final QueueCommand.Settlement settlement, final DataOutputStream out)
            throws IOException {
        writeClaim(settlement.claim(), out);
        out.write(ENDINGS.indexOf(settlement.how().ending()));
        out.writeUTF(settlement.how().error());
    }

    private static QueueCommand readSettle(final DataInputStream in) throws IOException {
        final List<QueueCommand.Settlement> basic = readList(
                in,
                item -> new QueueCommand.Settlement(
                        readClaim(item), JobEnd.of(ENDINGS.get(item.readByte()), item.readUTF())));
        if (in.available() == 0) {
            return new QueueCommand.Settle(basic);
        }
        final List<QueueCommand.Settlement> all = new ArrayList<>();
        for (final QueueCommand.Settlement each : basic) {
            final JobEnd how =
                    new JobEnd(each.how().ending(), each.how().error(), readNumber(in), in.readBoolean(), false);
            all.add(new QueueCommand.Settlement(each.claim(), how));
        }
        return new QueueCommand.Settle(all);
    }

    private static void writeOccurrence(final QueueCommand.Occurrence next, final DataOutputStream out)
            throws IOException {
        out.writeUTF(next.id());
        out.writeLong(next.rank());
        out.writeLong(next.atMs());
    }

    private static void writeResult(final QueueResult result, final DataOutputStream out) throws IOException {
        switch (result) {
            case QueueResult.Added added -> {
                out.write(ADDED);
                writePlace(added.place(), out);
                if (added.found() != Submission.ADDED) {
                    out.write(FOUND.indexOf(added.found()));
                }
            }
            case QueueResult.Taken taken -> {
                writeResult(QueueResult.of(false), out);
                out.write(FOUND.indexOf(taken.found()));
            }
            case QueueResult.Full full -> {
                out.write(FULL);
                out.writeLong(full.bytes());
            }
            default -> {
                out.write(ACCEPTED);
                writeList(((QueueResult.Accepted) result).each(), (item, to) -> to.writeBoolean(item), out);
            }
        }
    }

    private static QueueResult readResult(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case ADDED ->
                new QueueResult.Added(readPlace(in), in.available() == 0 ? Submission.ADDED : FOUND.get(in.readByte()));
            case FULL -> new QueueResult.Full(in.readLong());
            case ACCEPTED -> {
                final QueueResult each = new QueueResult.Accepted(readList(in, DataInputStream::readBoolean));
                yield in.available() == 0 ? each : new QueueResult.Taken(FOUND.get(in.readByte()));
            }
            default -> throw new IOException("the type of the result is unknown");
        };
    }

    static String readOptional(final DataInputStream in) throws IOException {
        final String text = in.readUTF();
        return text.isEmpty() ? null : text;
    }

    private static void writeClaim(final JobClaim claim, final DataOutputStream out) throws IOException {
        out.writeUTF(claim.id());
        writePlace(claim.token(), out);
    }

    private static JobClaim readClaim(final DataInputStream in) throws IOException {
        return new JobClaim(in.readUTF(), readPlace(in));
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

    static void writeTerms(final ConsumerTerms terms, final DataOutputStream out) throws IOException {
        writeNumber(terms.policy().pauseAfterLoss(), out);
        writeNumber(terms.policy().keepDead(), out);
        out.writeBoolean(terms.isOfClient());
        out.writeBoolean(terms.repeats() != null);
        if (terms.repeats() != null) {
            writeList(terms.repeats(), QueueCodecs::writeDeclaration, out);
        }
    }

    private static void writeDeclaration(final Declaration job, final DataOutputStream out) throws IOException {
        out.writeUTF(job.id());
        writeBytes(job.value(), out);
        out.writeUTF(job.schedule());
    }

    static ConsumerTerms readTerms(final RetryPolicy basic, final DataInputStream in) throws IOException {
        final RetryPolicy policy = new RetryPolicy(
                basic.ackWait(),
                basic.maxAttempts(),
                basic.firstBackoff(),
                basic.maxBackoff(),
                readNumber(in),
                readNumber(in),
                null);
        final boolean isOfClient = in.readBoolean();
        final List<Declaration> repeats = in.readBoolean()
                ? readList(in, item -> new Declaration(item.readUTF(), readBytes(item), item.readUTF()))
                : null;
        return new ConsumerTerms(policy, repeats, isOfClient);
    }

    static void writeNumber(final Integer number, final DataOutputStream out) throws IOException {
        out.writeInt(Objects.requireNonNullElse(number, -1));
    }

    static Integer readNumber(final DataInputStream in) throws IOException {
        final int number = in.readInt();
        return number < 0 ? null : number;
    }
}
