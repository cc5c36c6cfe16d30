/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.PayloadCodec;
import io.totemic.PayloadType;
import io.totemic.UnreadableMessageException;
import io.totemic.async.Deadline;
import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.clientprotocol.Limits;
import io.totemic.daemon.process.DurationConverter;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.map.Entry;
import io.totemic.map.Lifetime;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.SharedMap;
import io.totemic.map.Snapshot;
import io.totemic.map.TypedMap;
import io.totemic.payload.PlainPayloads;
import io.totemic.protocol.Shown;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code totemic data} that use a map as a client. Keys are strings. */
public abstract class EntryCommand implements Callable<Integer> {
    public static final int ABSENT = 3;
    public static final int UNKNOWN = 4;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Mixin
    private ServerOptions servers;

    @Parameters(index = "0", paramLabel = "MAP")
    private String name;

    EntryCommand() {}

    final String name() {
        return name;
    }

    /** Checks the arguments before anything is sent. A misspelled name must not create a map. */
    ClientBuilder prepare(final ClientBuilder builder) throws IOException {
        return builder.existingMapsOnly();
    }

    abstract int run(TotemicClient client) throws ExecutionException, InterruptedException, IOException;

    final SharedMap<String, byte[]> mapOf(final TotemicClient client) {
        return client.map(name, PlainPayloads.codecOf(PayloadType.of(String.class)), PayloadCodec.BYTES);
    }

    @Override
    public final Integer call() throws InterruptedException {
        try (TotemicClient client =
                prepare(servers.builder(specification.commandLine(), 0)).connect()) {
            final int status = run(client);
            return System.out.checkError() ? ExitStatus.FAILED : status;
        } catch (final IllegalArgumentException wrong) {
            return fail(ExitStatus.USAGE, wrong);
        } catch (final IOException | IllegalStateException | UnreadableMessageException failure) {
            return fail(ExitStatus.FAILED, failure);
        } catch (final ExecutionException failure) {
            return fail(is(failure, Reason.UNKNOWN) ? UNKNOWN : ExitStatus.FAILED, failure.getCause());
        }
    }

    private static boolean is(final ExecutionException failure, final Reason reason) {
        return failure.getCause() instanceof NotDoneException notDone && notDone.reason() == reason;
    }

    private int fail(final int status, final Throwable why) {
        tell(why);
        return status;
    }

    private void tell(final Throwable why) {
        specification.commandLine().getErr().println("totemic data: " + Shown.text(String.valueOf(why.getMessage())));
    }

    /** Each call to a map ends within the timeout of the client. */
    static <T> T await(final CompletionStage<T> call) throws ExecutionException, InterruptedException {
        return call.toCompletableFuture().get();
    }

    /** Prints in UTF-8 whatever the locale is, and exactly unless the text could control a terminal. */
    static void print(final String text) {
        final String shown = isTerminal() ? text.lines().map(Shown::text).collect(Collectors.joining("\n")) : text;
        System.out.writeBytes((shown + "\n").getBytes(StandardCharsets.UTF_8));
        System.out.flush();
    }

    private static boolean isTerminal() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().matches("/dev/(pts/|tty|console).*");
        } catch (final IOException unknown) {
            return false;
        }
    }

    @Command(name = "get", description = "Print the value of an entry: a string as it is, anything else as JSON.")
    public static final class Get extends EntryCommand {
        @Parameters(index = "1", paramLabel = "KEY")
        private String key;

        @Option(names = "--prefix", description = "All entries whose keys begin with KEY, as lines of JSON.")
        private boolean isPrefix;

        @Option(names = "--json", description = "Print a string as JSON too.")
        private boolean isJson;

        @Option(
                names = "--typed",
                description = "Print typed JSON, which marks decimals, long numbers, bytes and UUIDs.")
        private boolean isTyped;

        @Override
        int run(final TotemicClient client) throws ExecutionException, InterruptedException {
            final SharedMap<String, byte[]> map = mapOf(client);
            if (isPrefix) {
                new TreeMap<>(await(map.readPrefix(key)))
                        .forEach((each, entry) -> print(Values.lineOf(each, Optional.of(entry), isTyped)));
                return ExitStatus.OK;
            }
            final Optional<byte[]> value = await(map.get(key)).map(Entry::value);
            value.ifPresent(found -> print(isJson || isTyped ? Values.toJson(found, isTyped) : Values.toText(found)));
            return value.isPresent() ? ExitStatus.OK : ABSENT;
        }
    }

    @Command(name = "put", description = "Write an entry. Keepers create the map if it does not exist.")
    public static final class Put extends EntryCommand {
        @Parameters(index = "1", paramLabel = "KEY")
        private String key;

        @Parameters(index = "2", arity = "0..1", paramLabel = "VALUE", description = "By default standard input.")
        private String value;

        @Option(
                names = "--json",
                description = "The value is JSON. By default it gets the form that those of the map have.")
        private boolean isJson;

        @Option(names = "--string", description = "The value is a string, whatever else the map holds.")
        private boolean isString;

        @Option(names = "--typed", description = "The value is typed JSON, as get --typed prints it.")
        private boolean isTyped;

        @Option(
                names = "--ttl",
                paramLabel = "TIME",
                converter = DurationConverter.class,
                description = "Remove the entry after this time, such as 30s or 5m.")
        private Duration ttl;

        private String text;

        /** Null if the map decides the form. */
        private byte[] payload;

        private Lifetime lifetime;

        @Override
        ClientBuilder prepare(final ClientBuilder builder) throws IOException {
            lifetime = ttl == null ? Lifetime.FOREVER : Lifetime.ttl(ttl);
            if (isString && (isJson || isTyped)) {
                throw new IllegalArgumentException("the value is either a string or JSON: give one of these options");
            }
            text = value == null ? readInput() : value;
            if (isJson || isTyped) {
                payload = Values.ofJson(text, isTyped);
            } else if (isString) {
                payload = PlainPayloads.ofPrimitive(text);
            }
            return builder;
        }

        private static String readInput() throws IOException {
            final byte[] bytes = System.in.readNBytes(Limits.BODY_BYTES_MAX);
            if (System.in.read() >= 0) {
                throw new IllegalArgumentException("standard input is too long for an entry");
            }
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (final CharacterCodingException e) {
                throw new IllegalArgumentException("standard input must be UTF-8: pass other bytes through base64", e);
            }
        }

        @Override
        int run(final TotemicClient client) throws ExecutionException, InterruptedException, IOException {
            final SharedMap<String, byte[]> map = mapOf(client);
            await(map.put(key, payload == null ? formIn(map).payloadOf(text) : payload, lifetime));
            return ExitStatus.OK;
        }

        /** The form of the present entry, or else that of the first entries of the map. */
        private ValueForm formIn(final SharedMap<String, byte[]> map) throws ExecutionException, InterruptedException {
            final Optional<Entry<byte[]>> present = await(map.get(key));
            if (present.isPresent()) {
                return ValueForm.of(present.get().value());
            }
            final Snapshot<String, byte[]> some = await(((TypedMap<String, byte[]>) map).readSome());
            return ValueForm.commonTo(some.state().entries().values().stream()
                    .map(stored -> stored.value().content()));
        }
    }

    @Command(name = "remove", description = "Remove an entry.")
    public static final class Remove extends EntryCommand {
        @Parameters(index = "1", paramLabel = "KEY")
        private String key;

        @Override
        int run(final TotemicClient client) throws ExecutionException, InterruptedException {
            return await(mapOf(client).remove(key)) ? ExitStatus.OK : ABSENT;
        }
    }

    @Command(name = "watch", description = "Print an entry as a line of JSON, and again whenever it has changed.")
    public static final class Watch extends EntryCommand {
        private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

        @Parameters(index = "1", paramLabel = "KEY")
        private String key;

        @Option(names = "--prefix", description = "All entries whose keys begin with KEY, as lines of JSON.")
        private boolean isPrefix;

        @Option(
                names = "--typed",
                description = "Print typed JSON, which marks decimals, long numbers, bytes and UUIDs.")
        private boolean isTyped;

        @Override
        int run(final TotemicClient client) throws ExecutionException, InterruptedException {
            final SharedMap<String, byte[]> map = mapOf(client);
            await(map.get(key));
            final CompletableFuture<Void> readerGone = new CompletableFuture<>();
            final BiConsumer<String, Optional<Entry<byte[]>>> show = (each, entry) -> {
                print(Values.lineOf(each, entry, isTyped));
                if (System.out.checkError()) {
                    readerGone.complete(null);
                }
            };
            if (isPrefix) {
                map.watchPrefix(key, show);
            } else {
                map.watch(key, entry -> show.accept(key, entry));
            }
            while (!Deadline.after(CHECK_INTERVAL).await(readerGone)) {
                try {
                    await(map.get(key));
                } catch (final ExecutionException failure) {
                    // A watch outlasts an outage, but not its map.
                    if (is(failure, Reason.REFUSED)) {
                        throw failure;
                    }
                    super.tell(failure.getCause());
                }
            }
            return ExitStatus.FAILED;
        }
    }

    @Command(name = "destroy", description = "Erase a map, queue or topic on all nodes.")
    public static final class Destroy extends EntryCommand {

        @Option(
                names = "--kind",
                paramLabel = "KIND",
                description = "What MAP names: map (the default), queue or topic.")
        private String kind = "map";

        @Option(names = "--accept-data-loss", required = true, arity = "0", description = "All of its content is lost.")
        private boolean isAccepted;

        @Override
        int run(final TotemicClient client) throws ExecutionException, InterruptedException {
            if (!isAccepted) {
                throw new IllegalArgumentException("destroy needs --accept-data-loss");
            }
            final CompletionStage<?> erased = switch (kind) {
                case "map" -> mapOf(client).destroy();
                case "queue" -> client.queue(super.name, PayloadCodec.BYTES).destroy();
                case "topic" -> client.topic(super.name, PayloadCodec.BYTES).destroy();
                default -> throw new IllegalArgumentException("--kind is " + kind + ", must be map, queue or topic");
            };
            await(erased);
            return ExitStatus.OK;
        }
    }
}
