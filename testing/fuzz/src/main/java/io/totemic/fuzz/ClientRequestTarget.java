/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.fuzz;

import io.totemic.ipc.core.CfgMessages;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.CmapMessages;
import io.totemic.ipc.core.CpgMessages;
import io.totemic.ipc.core.SharedRing;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Requests of clients. The first byte of an input is the service, 0 for cmap, 1 for cpg, others for cfg; the rest is
 * the request.
 */
final class ClientRequestTarget implements FuzzTarget {

    private static final int DATA_BYTES = 8192;

    private final ArrayFile header = new ArrayFile(SharedRing.HEADER_BYTES);
    private final ArrayFile data = new ArrayFile(DATA_BYTES);
    private final SharedRing.Scratch scratch = new SharedRing.Scratch(DATA_BYTES);

    @Override
    public boolean decode(final byte[] input) {
        if (input.length == 0) {
            return false;
        }
        header.clear();
        final SharedRing client = new SharedRing(header, data, DATA_BYTES, header, scratch);
        final byte[] bytes = new byte[input.length - 1];
        System.arraycopy(input, 1, bytes, 0, bytes.length);
        client.write(bytes, bytes.length, null, 0, 0);
        client.post();
        final ClientRequest request = new ClientRequest(new SharedRing(header, data, DATA_BYTES, header, scratch));
        if (request.next() < 0) {
            return false;
        }
        return switch (input[0]) {
            case 0 -> isCmap(request);
            case 1 -> isCpg(request);
            default -> isCfg(request);
        };
    }

    private static boolean isWhole(final ClientRequest request, final int leastBytes) {
        return leastBytes > 0 && request.size() >= leastBytes;
    }

    private static boolean isCmap(final ClientRequest request) {
        if (!isWhole(request, CmapMessages.requestBytes(request.id()))) {
            return false;
        }
        return switch (request.id()) {
            case CmapMessages.SET -> CmapMessages.key(request) != null && CmapMessages.value(request) != null;
            case CmapMessages.TRACK -> CmapMessages.key(request) != null && CmapMessages.instance(request) != 0;
            case CmapMessages.ITERATE_NEXT -> CmapMessages.handle(request) != 0;
            default -> CmapMessages.key(request) != null;
        };
    }

    private static boolean isCpg(final ClientRequest request) {
        if (!isWhole(request, CpgMessages.requestBytes(request.id()))) {
            return false;
        }
        return switch (request.id()) {
            case CpgMessages.JOIN -> CpgMessages.group(request) != null && CpgMessages.processId(request) != 0;
            case CpgMessages.MULTICAST -> CpgMessages.message(request) != null;
            case CpgMessages.PART -> CpgMessages.part(request) != null;
            default -> CpgMessages.handle(request) != 0;
        };
    }

    private static boolean isCfg(final ClientRequest request) {
        return isWhole(request, CfgMessages.requestBytes(request.id()))
                && (request.id() != CfgMessages.KILL_NODE
                        || CfgMessages.reason(request).length() <= 256);
    }

    @Override
    public List<byte[]> seeds() {
        return List.of(
                request(0, CmapMessages.SET, 300, 16, 3, 280, 4, 288, 6),
                request(0, CmapMessages.GET, 288, 16, 3, 280, 64),
                request(1, CpgMessages.JOIN, 168, 16, 3, 152, 4711),
                request(1, CpgMessages.MULTICAST, 140, 32, 100),
                request(1, CpgMessages.PART, 156, 32, 2_000_000, 40, 100, 48, 1),
                request(2, CfgMessages.KILL_NODE, 288, 16, 3, 24, 5));
    }

    /** A request with these fields, which are pairs of offset and value. */
    private static byte[] request(final int service, final int id, final int size, final int... fields) {
        final byte[] input = new byte[1 + size];
        final ByteBuffer buffer = ByteBuffer.wrap(input).order(ByteOrder.nativeOrder());
        buffer.put(0, (byte) service).putInt(1, id).putInt(9, size);
        for (int i = 0; i < fields.length; i += 2) {
            buffer.putInt(1 + fields[i], fields[i + 1]);
        }
        return input;
    }

    @Override
    public AllocationBound bound() {
        return new AllocationBound(8 * 1024, 16);
    }
}
