/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.messaging.Fields;
import io.totemic.protocol.NodeId;
import io.totemic.queue.DeadJob;
import io.totemic.queue.core.Conduct;
import io.totemic.queue.core.ConsumerTable;
import io.totemic.queue.core.Detail;
import io.totemic.queue.core.Outage;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Repetition;
import io.totemic.queue.core.StoredConsumer;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Tally;
import io.totemic.queue.core.Trail;
import io.totemic.queue.data.ConsumerTerms;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.pcollections.TreePSet;

/**
 * What later editions of the rules append to the parts of a {@linkplain QueueStateCodec snapshot}. Its head has
 * format 2 or 3, which names the edition by which the log behind it is replayed. {@link QueueCodecs}
 * explains the notation.
 *
 * <pre>
 * head    put i64, done i64, failed i64, died i64;
 *         for each consumer: terms, since i64, failures i32, rests until i64, list of: id text
 * facts   phase u8, rank i64, context text, list of: since i64, need u8, losses i32, has last token u8, then place,
 *         follower text?, detail; if it is repeated: former text, is declared u8, superseded text
 * detail  u8 = 0; or 1, node i32; or 2, phase u8; or 3, cause u8, instant i64, kept i32?; or 4, tick i64
 *
 * head 3  then failed jobs i32, and for each consumer: time for retries i32?
 * facts   then the last tick i64, if the job has one
 * </pre>
 */
final class SecondEditionCodec {

    private static final int AWAITED = 1;
    private static final int LATER = 2;
    private static final int DEATH = 3;
    private static final int PATIENCE = 4;

    private static final List<Trail.Need> NEEDS = List.of(Trail.Need.ANY, Trail.Need.BEST, Trail.Need.READER);
    private static final List<DeadJob.Cause> CAUSES = List.of(
            DeadJob.Cause.FAILED,
            DeadJob.Cause.REJECTED,
            DeadJob.Cause.UNREADABLE,
            DeadJob.Cause.TIMED_OUT,
            DeadJob.Cause.LOST);

    private SecondEditionCodec() {}

    static void writeHead(final QueueState state, final DataOutputStream out) throws IOException {
        out.writeLong(state.tally().put());
        out.writeLong(state.tally().done());
        out.writeLong(state.tally().failed());
        out.writeLong(state.tally().died());
        for (final StoredConsumer consumer : state.consumers().byId().values()) {
            QueueCodecs.writeTerms(consumer.terms(), out);
            out.writeLong(consumer.conduct().since());
            out.writeInt(consumer.conduct().failures());
            out.writeLong(consumer.conduct().restsUntil());
            Fields.writeList(consumer.conduct().overdue(), (id, to) -> to.writeUTF(id), out);
        }
        if (state.isThirdEdition()) {
            out.writeInt(state.outage().failedJobs());
            for (final StoredConsumer consumer : state.consumers().byId().values()) {
                QueueCodecs.writeNumber(consumer.policy().retryFor(), out);
            }
        }
    }

    static QueueState readHead(final QueueState first, final boolean isThirdEdition, final DataInputStream in)
            throws IOException {
        final Tally tally = new Tally(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        ConsumerTable consumers = ConsumerTable.EMPTY;
        for (final StoredConsumer basic : first.consumers().byId().values()) {
            final ConsumerTerms terms = QueueCodecs.readTerms(basic.policy(), in);
            final Conduct conduct = new Conduct(
                    in.readLong(),
                    in.readInt(),
                    in.readLong(),
                    TreePSet.from(Fields.<String>readList(in, item -> item.readUTF())));
            consumers = consumers.with(new StoredConsumer(
                    basic.id(), basic.slots(), basic.isLeaving(), terms, basic.servedAt(), basic.claims(), conduct));
        }
        final Outage outage = isThirdEdition ? new Outage(in.readInt()) : null;
        for (final StoredConsumer consumer : isThirdEdition ? consumers.byId().values() : List.<StoredConsumer>of()) {
            consumers = consumers.with(consumer.with(QueueCodecs.withRetryTime(consumer.terms(), in)));
        }
        return new QueueState(
                first.jobs(),
                consumers,
                first.clocks(),
                first.sequence(),
                first.limitBytes(),
                first.tick(),
                tally,
                outage,
                first.starts(),
                first.notices());
    }

    static void writeFacts(final StoredJob job, final DataOutputStream out) throws IOException {
        final Trail trail = job.trail();
        out.write(QueueStateCodec.PHASES.indexOf(job.phase()));
        out.writeLong(job.rank());
        out.writeUTF(trail.context());
        Fields.writeList(trail.failedAt(), (since, to) -> to.writeLong(since), out);
        out.write(NEEDS.indexOf(trail.need()));
        out.writeInt(trail.losses());
        out.writeBoolean(trail.lastToken() != null);
        if (trail.lastToken() != null) {
            Fields.writePlace(trail.lastToken(), out);
        }
        out.writeUTF(Objects.toString(trail.follower(), ""));
        writeDetail(job.detail(), out);
        if (job.repetition() != null) {
            out.writeUTF(job.repetition().former());
            out.writeBoolean(job.repetition().isDeclared());
            out.writeUTF(job.repetition().superseded());
        }
        if (trail.lastTick() != 0) {
            out.writeLong(trail.lastTick());
        }
    }

    static StoredJob readFacts(final StoredJob first, final DataInputStream in) throws IOException {
        final Phase phase = QueueStateCodec.PHASES.get(in.readByte());
        final long rank = in.readLong();
        final Trail untimed = new Trail(
                in.readUTF(),
                Fields.readList(in, DataInputStream::readLong),
                NEEDS.get(in.readByte()),
                in.readInt(),
                in.readBoolean() ? Fields.readPlace(in) : null,
                QueueCodecs.readOptional(in),
                0);
        final Detail detail = readDetail(in);
        final Repetition basic = first.repetition();
        final Repetition repetition = basic == null
                ? null
                : new Repetition(basic.schedule(), basic.coveredMs(), in.readUTF(), in.readBoolean(), in.readUTF());
        final Trail trail = in.available() == 0 ? untimed : untimed.withLastTick(in.readLong());
        return new StoredJob(
                first.id(),
                first.value(),
                phase,
                rank,
                first.dueMs(),
                first.attempts(),
                first.error(),
                repetition,
                first.holder(),
                trail.equals(Trail.NONE) ? Trail.NONE : trail,
                detail);
    }

    private static void writeDetail(final Detail detail, final DataOutputStream out) throws IOException {
        switch (detail) {
            case Detail.Awaited awaited -> {
                out.write(AWAITED);
                out.writeInt(awaited.node().value());
            }
            case Detail.Later later -> {
                out.write(LATER);
                out.write(QueueStateCodec.PHASES.indexOf(later.phase()));
            }
            case Detail.Death death -> {
                out.write(DEATH);
                out.write(CAUSES.indexOf(death.cause()));
                out.writeLong(death.atMs());
                QueueCodecs.writeNumber(death.keptS(), out);
            }
            case Detail.Patience patience -> {
                out.write(PATIENCE);
                out.writeLong(patience.untilTick());
            }
            case null, default -> out.write(0);
        }
    }

    private static Detail readDetail(final DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case 0 -> null;
            case AWAITED -> new Detail.Awaited(NodeId.of(in.readInt()));
            case LATER -> new Detail.Later(QueueStateCodec.PHASES.get(in.readByte()));
            case DEATH -> new Detail.Death(CAUSES.get(in.readByte()), in.readLong(), QueueCodecs.readNumber(in));
            case PATIENCE -> new Detail.Patience(in.readLong());
            default -> throw new IOException("the detail of a job is unknown");
        };
    }
}
