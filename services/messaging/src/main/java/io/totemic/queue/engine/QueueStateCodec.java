/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Bytes;
import io.totemic.messaging.Fields;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.core.ClockReports;
import io.totemic.queue.core.Conduct;
import io.totemic.queue.core.ConsumerId;
import io.totemic.queue.core.ConsumerTable;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.Notices;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Repetition;
import io.totemic.queue.core.StoredConsumer;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Trail;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.replicated.engine.StreamingCodec;
import io.totemic.replicated.engine.core.Starts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;

/**
 * The snapshot of a queue: its head, and then the value and the facts of each job. Each of these parts follows its
 * length, i32. The head and the facts begin with their format. {@link QueueCodecs} explains the notation,
 * and {@link SecondEditionCodec} what may follow the head and the facts.
 *
 * <pre>
 * consumer  node i32, member i32, number i64
 * head      list of: consumer, slots i32, is leaving u8, policy, served at i64;
 *           list of: node i32, instant i64, sequence i64; majority i32, sequence i64, limit i64, tick i64
 * facts     id text, phase u8, rank i64, due i64, attempts i32, error text,
 *           is repeated u8, then schedule text and covered i64; is claimed u8, then consumer, place and rank i64
 * </pre>
 */
final class QueueStateCodec implements StreamingCodec<QueueState> {

    /** Phases are stored as their positions in this list. */
    static final List<Phase> PHASES = List.of(
            Phase.DELAYED,
            Phase.TIMED,
            Phase.STARTING,
            Phase.UNPLANNED,
            Phase.READY,
            Phase.CLAIMED,
            Phase.DEAD,
            Phase.PARKED,
            Phase.HELD_BACK,
            Phase.ORPHANED,
            Phase.FOLLOWING,
            Phase.UNDATED,
            Phase.EXPIRING);

    private static final PayloadCodec<QueueState> HEAD =
            Fields.codec("a queue", QueueStateCodec::writeHead, QueueStateCodec::readHead);

    /** About the length of a job's facts without its texts. */
    private static final int FACTS_BYTES = 40;

    private static PayloadCodec<StoredJob> factsOf(final Bytes value) {
        return QueueCodecs.codec(QueueStateCodec::writeFacts, in -> readFacts(value, in));
    }

    @Override
    public ByteSource write(final QueueState state) {
        final Collection<StoredJob> jobs = state.jobs().byId().values();
        final long length = jobs.stream()
                .mapToLong(job -> 2L * Integer.BYTES
                        + job.value().length()
                        + factsOf(job.value()).encode(job).length)
                .sum();
        final Iterator<StoredJob> next = jobs.iterator();
        return ByteSource.of(framed(HEAD.encode(state))).followedBy(ByteSource.of(Math.toIntExact(length), () -> {
            final StoredJob job = next.next();
            return framed(job.value().content(), factsOf(job.value()).encode(job));
        }));
    }

    private static byte[] framed(final byte[]... parts) {
        final ByteBuffer buffer = ByteBuffer.allocate(Arrays.stream(parts)
                .mapToInt(part -> Integer.BYTES + part.length)
                .sum());
        for (final byte[] part : parts) {
            buffer.putInt(part.length).put(part);
        }
        return buffer.array();
    }

    @Override
    public QueueState read(final ByteSource bytes) {
        try {
            final QueueState head = HEAD.decode(bytes.take(bytes.takeInt()));
            JobTable jobs = JobTable.EMPTY;
            while (bytes.remainingBytes() > 0) {
                final Bytes value = Bytes.of(bytes.take(bytes.takeInt()));
                final StoredJob job = factsOf(value).decode(bytes.take(bytes.takeInt()));
                if ((!head.isSecondEdition() && !job.equals(job.inFirstEdition()))
                        || (!head.isThirdEdition() && job.trail().lastTick() != 0)) {
                    throw new UnreadableMessageException("a job is of a later edition than its queue", null);
                }
                jobs = jobs.with(job);
            }
            return head.with(jobs, withClaims(head.consumers(), jobs));
        } catch (final BufferUnderflowException e) {
            throw new UnreadableMessageException("the state of a queue is cut off", e);
        }
    }

    private static ConsumerTable withClaims(final ConsumerTable idle, final JobTable jobs) {
        ConsumerTable consumers = idle;
        for (final StoredJob job : jobs.in(Phase.CLAIMED)) {
            final StoredConsumer holder = consumers.byId().get(job.holder().consumer());
            if (holder == null) {
                throw new UnreadableMessageException("a job is claimed by an unknown consumer", null);
            }
            consumers = consumers.with(holder.with(job.claim(), holder.servedAt()));
        }
        return consumers;
    }

    @Override
    public long estimatedBytes(final QueueState state) {
        return heapBytes(state) - (long) state.jobs().byId().size() * (StoredJob.OVERHEAD_BYTES - FACTS_BYTES);
    }

    @Override
    public long heapBytes(final QueueState state) {
        return FACTS_BYTES + state.jobs().bytes() + state.consumerBytes();
    }

    private static void writeHead(final QueueState state, final DataOutputStream out) throws IOException {
        out.write(state.isThirdEdition() ? 3 : state.isSecondEdition() ? 2 : 1);
        out.writeInt(state.consumers().byId().size());
        for (final StoredConsumer consumer : state.consumers().byId().values()) {
            writeId(consumer.id(), out);
            out.writeInt(consumer.slots());
            out.writeBoolean(consumer.isLeaving());
            QueueCodecs.writePolicy(consumer.policy(), out);
            out.writeLong(consumer.servedAt());
        }
        out.writeInt(state.clocks().byNode().size());
        for (final Map.Entry<NodeId, ClockReports.Reading> report :
                state.clocks().byNode().entrySet()) {
            out.writeInt(report.getKey().value());
            out.writeLong(report.getValue().ms());
            out.writeLong(report.getValue().sequence());
        }
        out.writeInt(state.clocks().majority());
        out.writeLong(state.sequence());
        out.writeLong(state.limitBytes());
        out.writeLong(state.tick());
        if (state.isSecondEdition()) {
            SecondEditionCodec.writeHead(state, out);
        }
    }

    private static QueueState readHead(final DataInputStream in) throws IOException {
        final int edition = in.readByte();
        Fields.require(edition >= 1 && edition <= 3, "their format is unknown");
        ConsumerTable consumers = ConsumerTable.EMPTY;
        for (int left = in.readInt(); left > 0; left--) {
            consumers = consumers.with(new StoredConsumer(
                    readId(in),
                    in.readInt(),
                    in.readBoolean(),
                    ConsumerTerms.of(QueueCodecs.readPolicy(in)),
                    in.readLong(),
                    TreePMap.empty(),
                    Conduct.NONE));
        }
        TreePMap<NodeId, ClockReports.Reading> reports = TreePMap.empty();
        for (int left = in.readInt(); left > 0; left--) {
            reports = reports.plus(NodeId.of(in.readInt()), new ClockReports.Reading(in.readLong(), in.readLong()));
        }
        final QueueState first = new QueueState(
                JobTable.EMPTY,
                consumers,
                new ClockReports(reports, in.readInt()),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                null,
                null,
                Starts.NONE,
                Notices.NONE);
        return edition == 1 ? first : SecondEditionCodec.readHead(first, edition == 3, in);
    }

    private static void writeFacts(final StoredJob job, final DataOutputStream out) throws IOException {
        final StoredJob first = job.inFirstEdition();
        writeBasicFacts(first, out);
        if (!job.equals(first)) {
            SecondEditionCodec.writeFacts(job, out);
        }
    }

    private static void writeBasicFacts(final StoredJob job, final DataOutputStream out) throws IOException {
        out.writeUTF(job.id());
        out.write(PHASES.indexOf(job.phase()));
        out.writeLong(job.rank());
        out.writeLong(job.dueMs());
        out.writeInt(job.attempts());
        out.writeUTF(job.error());
        out.writeBoolean(job.repetition() != null);
        if (job.repetition() != null) {
            out.writeUTF(job.repetition().schedule());
            out.writeLong(job.repetition().coveredMs());
        }
        out.writeBoolean(job.holder() != null);
        if (job.holder() != null) {
            writeId(job.holder().consumer(), out);
            Fields.writePlace(job.holder().token(), out);
            out.writeLong(job.holder().readyRank());
        }
    }

    private static StoredJob readFacts(final Bytes value, final DataInputStream in) throws IOException {
        final StoredJob first = new StoredJob(
                in.readUTF(),
                value,
                PHASES.get(in.readByte()),
                in.readLong(),
                in.readLong(),
                in.readInt(),
                readError(in),
                in.readBoolean() ? new Repetition(in.readUTF(), in.readLong()) : null,
                in.readBoolean() ? new StoredJob.Holder(readId(in), Fields.readPlace(in), in.readLong()) : null,
                Trail.NONE,
                null);
        return in.available() == 0 ? first : SecondEditionCodec.readFacts(first, in);
    }

    /** Most jobs have none, and share one empty string. */
    private static String readError(final DataInputStream in) throws IOException {
        final String error = in.readUTF();
        return error.isEmpty() ? "" : error;
    }

    private static void writeId(final ConsumerId id, final DataOutputStream out) throws IOException {
        out.writeInt(id.replica().node().value());
        out.writeInt(id.replica().number());
        out.writeLong(id.number());
    }

    private static ConsumerId readId(final DataInputStream in) throws IOException {
        return new ConsumerId(new GroupMember(NodeId.of(in.readInt()), in.readInt()), in.readLong());
    }
}
