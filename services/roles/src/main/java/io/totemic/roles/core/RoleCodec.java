/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.roles.core.RoleMessage.Condition;
import io.totemic.roles.core.RoleMessage.Offer;
import io.totemic.roles.core.RoleMessage.Orders;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bytes of a {@link RoleMessage}. A later build may append fields, which this one ignores. */
public final class RoleCodec {

    private static final byte OFFER = 1;
    private static final byte CONDITION = 2;
    private static final byte ORDERS = 3;

    private ByteBuffer out = ByteBuffer.allocate(256);

    private RoleCodec() {}

    public static byte[] encode(final RoleMessage message) {
        final RoleCodec codec = new RoleCodec();
        codec.write(message);
        return Arrays.copyOf(codec.out.array(), codec.out.position());
    }

    private void write(final RoleMessage message) {
        if (message instanceof Offer offer) {
            out.put(OFFER).put((byte) offer.actives()).put((byte) offer.standbys());
            out.put(flag(offer.isSpare())).putInt(offer.maxActive());
            writeAll(offer.workloads(), this::writeText);
        } else if (message instanceof Condition condition) {
            out.put(CONDITION).put(flag(condition.isDraining())).put(flag(condition.isBackingOff()));
            writeAll(condition.refused(), this::writeText);
            if (condition.isUnproven()) {
                room(1).put(flag(true));
            }
        } else if (message instanceof Orders orders) {
            out.put(ORDERS)
                    .putLong(orders.basis().life())
                    .putLong(orders.basis().index())
                    .put(flag(orders.isWhole()));
            writeAll(orders.regulars(), this::writeNode);
            writeAll(orders.bySeat().entrySet(), each -> writeOrder(each.getKey(), each.getValue()));
        }
    }

    private void writeOrder(final Seat seat, final Order order) {
        writeText(seat.workload());
        room(1 + Integer.BYTES)
                .put((byte) seat.number())
                .putInt(order.from().map(NodeId::value).orElse(0));
        writeAll(order.line(), this::writeNode);
    }

    private <T> void writeAll(final Collection<T> all, final Consumer<T> writer) {
        room(Integer.BYTES).putInt(all.size());
        all.forEach(writer);
    }

    private void writeNode(final NodeId node) {
        room(Integer.BYTES).putInt(node.value());
    }

    private void writeText(final String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    }

    private ByteBuffer room(final int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.capacity() + bytes).put(out.flip());
        }
        return out;
    }

    private static byte flag(final boolean isSet) {
        return (byte) (isSet ? 1 : 0);
    }

    /** Empty if these bytes are no message that this build knows. */
    public static Optional<RoleMessage> decode(final byte[] payload) {
        final ByteBuffer in = ByteBuffer.wrap(payload);
        try {
            return switch (in.get()) {
                case OFFER -> Optional.of(readOffer(in));
                case CONDITION ->
                    Optional.of(new Condition(
                            in.get() != 0, in.get() != 0, readTexts(in), in.hasRemaining() && in.get() != 0));
                case ORDERS ->
                    Optional.of(new Orders(
                            new Place(in.getLong(), in.getLong()), in.get() != 0, readNodes(in), readOrders(in)));
                default -> Optional.empty();
            };
        } catch (final BufferUnderflowException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static Offer readOffer(final ByteBuffer in) {
        final int actives = within(in.get(), 1, Seat.COUNT_MAX);
        final int standbys = within(in.get(), 0, actives == 1 ? Seat.COUNT_MAX : 0);
        final boolean isSpare = in.get() != 0;
        final int maxActive = within(in.getInt(), 1, Integer.MAX_VALUE);
        return new Offer(readTexts(in), actives, standbys, isSpare, maxActive);
    }

    private static Map<Seat, Order> readOrders(final ByteBuffer in) {
        final Map<Seat, Order> orders = new LinkedHashMap<>();
        for (int left = readCount(in); left > 0; left--) {
            final Seat seat = new Seat(readText(in), within(in.get(), 0, Byte.MAX_VALUE));
            final Optional<NodeId> from =
                    Optional.of(in.getInt()).filter(id -> id != 0).map(NodeId::new);
            orders.put(seat, new Order(readNodes(in), from));
        }
        return orders;
    }

    private static List<NodeId> readNodes(final ByteBuffer in) {
        return Stream.generate(() -> new NodeId(in.getInt()))
                .limit(readCount(in))
                .toList();
    }

    private static Set<String> readTexts(final ByteBuffer in) {
        return Stream.generate(() -> readText(in))
                .limit(readCount(in))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static String readText(final ByteBuffer in) {
        final byte[] bytes = new byte[readCount(in)];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static int readCount(final ByteBuffer in) {
        return within(in.getInt(), 0, in.remaining());
    }

    private static int within(final int value, final int min, final int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(value + " is not within " + min + ".." + max);
        }
        return value;
    }
}
