/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapStore;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapValue;
import io.totemic.ipc.core.ClientError;
import io.totemic.ipc.core.ClientRequest;
import io.totemic.ipc.core.CmapMessages;
import io.totemic.ipc.core.Handshake;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.ReceiveBuilder;

/** A client of the service cmap, the configuration map. */
final class CmapConnection extends ClientConnection {

    sealed interface News extends Command {}

    private record KeyChanged(Cmap.Changed changed) implements News {}

    private record Answered(Cmap.Answer answer) implements News {}

    /** About the memory that a tracker needs, with the longest key. */
    static final int TRACKER_BYTES = 1024;

    private final ActorRef<Cmap.Command> cmap;
    private final ActorRef<Cmap.Answer> answers;
    private final Iterators<Map.Entry<String, CmapValue>> iterators = new Iterators<>(channel());

    /** The client's own identifier of each of its trackers. */
    private final Map<Long, Long> instances = new HashMap<>();

    private Cmap.Name map = Cmap.Name.CONFIGURATION;

    // Of the request that is being handled.
    private int asked;
    private int capacityBytes;
    private long instance;

    CmapConnection(
            final ActorContext<Command> context, final ClientChannel channel, final ActorRef<Cmap.Command> cmap) {
        super(context, channel);
        this.cmap = cmap;
        answers = context.messageAdapter(Cmap.Answer.class, Answered::new);
    }

    @Override
    ReceiveBuilder<Command> onNews(final ReceiveBuilder<Command> builder) {
        return builder.onMessage(Answered.class, message -> {
                    onAnswer(message.answer);
                    return serve();
                })
                .onMessage(KeyChanged.class, message -> {
                    for (final long tracker : message.changed.trackers()) {
                        final Long known = instances.get(tracker);
                        if (known != null && isOverflowing()) {
                            // It must not miss a change and go on.
                            channel().drop();
                        } else if (known != null) {
                            channel().tell(CmapMessages.changed(known, message.changed.change()));
                        }
                    }
                    return serve();
                });
    }

    @Override
    int requestBytes(final int id) {
        return CmapMessages.requestBytes(id);
    }

    @Override
    void onRequest(final ClientRequest request) {
        asked = request.id();
        switch (asked) {
            case CmapMessages.ITERATE_NEXT -> onNext(CmapMessages.handle(request));
            case CmapMessages.ITERATE_END ->
                done(iterators.remove(CmapMessages.handle(request)) ? ClientError.OK : ClientError.NOT_EXIST);
            case CmapMessages.SELECT_MAP -> onSelect((int) CmapMessages.handle(request));
            case CmapMessages.UNTRACK -> {
                final long tracker = CmapMessages.handle(request);
                if (instances.containsKey(tracker)) {
                    instance = instances.remove(tracker);
                    channel().release(TRACKER_BYTES);
                    cmap.tell(new Cmap.Untrack(tracker, answers));
                } else {
                    done(ClientError.NOT_EXIST);
                }
            }
            default -> {
                final String key = CmapMessages.key(request);
                if (key == null) {
                    done(ClientError.INVALID_PARAM);
                } else {
                    onKey(key, request);
                }
            }
        }
    }

    private void onKey(final String key, final ClientRequest request) {
        switch (asked) {
            case CmapMessages.SET -> {
                final CmapValue value = CmapMessages.value(request);
                if (value == null) {
                    done(ClientError.INVALID_PARAM);
                } else {
                    cmap.tell(new Cmap.Set(map, key, value, answers));
                }
            }
            case CmapMessages.GET -> {
                final long wanted = CmapMessages.capacityBytes(request);
                if (wanted < 0 || wanted > Handshake.MESSAGE_MAX_BYTES / 2) {
                    done(ClientError.INVALID_PARAM);
                } else {
                    capacityBytes = (int) wanted;
                    cmap.tell(new Cmap.Get(map, key, answers));
                }
            }
            case CmapMessages.DELETE -> cmap.tell(new Cmap.Delete(map, key, answers));
            case CmapMessages.ADJUST -> cmap.tell(new Cmap.Adjust(map, key, CmapMessages.number(request), answers));
            case CmapMessages.ITERATE -> cmap.tell(new Cmap.List(map, key, answers));
            default -> {
                if (!channel().tryHold(TRACKER_BYTES, "a tracker")) {
                    done(ClientError.NO_MEMORY);
                    return;
                }
                instance = CmapMessages.instance(request);
                cmap.tell(new Cmap.Track(
                        map,
                        new CmapTracker(key, CmapMessages.number(request)),
                        getContext().messageAdapter(Cmap.Changed.class, KeyChanged::new),
                        answers));
            }
        }
    }

    private void onNext(final long handle) {
        final Iterator<Map.Entry<String, CmapValue>> iterator = iterators.get(handle);
        if (iterator == null) {
            done(ClientError.NOT_EXIST);
        } else if (iterator.hasNext()) {
            respond(CmapMessages.next(iterator.next()));
        } else {
            done(ClientError.NO_SECTIONS);
        }
    }

    private void onSelect(final int number) {
        final Cmap.Name wanted = switch (number) {
            case 0 -> Cmap.Name.CONFIGURATION;
            case 1 -> Cmap.Name.STATISTICS;
            default -> null;
        };
        if (wanted == null) {
            done(ClientError.NOT_EXIST);
        } else if (!iterators.isEmpty() || !instances.isEmpty()) {
            done(ClientError.BUSY);
        } else {
            map = wanted;
            done(ClientError.OK);
        }
    }

    private void onAnswer(final Cmap.Answer answer) {
        if (answer instanceof Cmap.Refused refused) {
            if (asked == CmapMessages.TRACK) {
                channel().release(TRACKER_BYTES);
            }
            done(CmapMessages.errorOf(refused.why()));
        } else if (answer instanceof Cmap.Found found) {
            respond(CmapMessages.found(found.value(), capacityBytes));
        } else if (answer instanceof Cmap.Listed listed) {
            onListed(listed.values());
        } else if (answer instanceof Cmap.Tracking tracking) {
            instances.put(tracking.tracker(), instance);
            respond(CmapMessages.handle(asked, tracking.tracker()));
        } else if (asked == CmapMessages.UNTRACK) {
            respond(CmapMessages.handle(asked, instance));
        } else {
            done(ClientError.OK);
        }
    }

    private void onListed(final Map<String, CmapValue> values) {
        // The values count too: the iterator keeps them when their keys are deleted.
        final long bytes = values.entrySet().stream()
                .mapToLong(entry -> CmapStore.bytesOf(entry.getKey(), entry.getValue()))
                .sum();
        final long handle = iterators.add(values.entrySet().iterator(), bytes);
        respond(handle == 0 ? CmapMessages.done(asked, ClientError.NO_MEMORY) : CmapMessages.handle(asked, handle));
    }

    private void done(final ClientError error) {
        respond(CmapMessages.done(asked, error));
    }
}
