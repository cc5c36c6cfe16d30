/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Demands a handler for each message of the actors above the ring. The compiler cannot, because several classes share
 * a protocol. A class handles a message if it tests for the type, switches on it, or names it to a receive builder.
 */
final class ServiceProtocolsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        map        | ReplicatedMap$Command          | engine.MapActor
        lock       | LockTable$Command              | engine.LockTableActor
        post       | PostSignal                     | PostActor Exchange
        singleton  | ClusterSingleton$Command       | SingletonActor
        queue      | engine.QueueSignal             | engine.QueueActor engine.LocalConsumers engine.GuestConsumers
        roles      | RolesSignal                    | RolesActor Participation
        gateway    | GatewaySignal                  | GatewayActor
        keeper     | KeeperActor$Command            | KeeperActor
            members    | Members$Command                | MembersActor
        discovery  | DiscoveryActor$Command         | DiscoveryActor
        supervision | SupervisedActor$Command       | SupervisedActor
        node       | MemberAdapter$Command          | MemberAdapter
        node       | ViewCollector$Part             | ViewCollector
        ipc        | ListenerActor$Command          | ListenerActor
        ipc        | ToolActor$Command              | ToolActor
        ipc        | CmapWatch$Command              | CmapWatch
        ipc        | CfgConnection$News             | CfgConnection
        ipc        | CmapConnection$News            | CmapConnection
        ipc        | CpgConnection$News             | CpgConnection
        ipc        | QuorumConnection$News          | QuorumConnection
        ipc        | VotequorumConnection$News      | VotequorumConnection
        ipc        | ClientConnection$Turn          | ClientConnection
        replicated | ReplicatedStateMachine$Command | engine.StartingReplica engine.ReplicaActor engine.Admission \
        engine.Audience engine.Eraser engine.RepeatingActor
        """)
    void shouldHandleEachMessage(final String service, final String protocol, final String handlers) {
        assertThat(unhandled(service, protocol, handlers)).isEmpty();
    }

    /** A starting replica tests for some messages only to postpone them, and some are only for its client's actor. */
    @Test
    void shouldHandleAllButTheMessagesOfTheStartInARunningReplica() {
        assertThat(unhandled(
                        "replicated",
                        "ReplicatedStateMachine$Command",
                        "engine.ReplicaActor engine.Admission engine.Audience engine.Eraser"))
                .containsExactlyInAnyOrder(
                        "FileRead",
                        "FileDue",
                        "NameJudged",
                        "NameDue",
                        "NotJoined",
                        "ForClient",
                        "Attach",
                        "CallDraft",
                        "CallLimit",
                        "Abandoned",
                        "CallDestroy",
                        "Close");
    }

    private static List<String> unhandled(final String service, final String protocol, final String handlers) {
        final Set<String> handled = Stream.of(handlers.split(" "))
                .flatMap(name -> typesNamedIn(load(service, name)))
                .collect(Collectors.toSet());
        return messagesOf(load(service, protocol))
                .filter(message -> !handled.contains(message.descriptorString()))
                .map(Class::getSimpleName)
                .toList();
    }

    private static Stream<String> typesNamedIn(final Class<?> handler) {
        try (InputStream file = handler.getResourceAsStream(handler.getSimpleName() + ".class")) {
            return ClassFile.of().parse(file.readAllBytes()).methods().stream()
                    .flatMap(method -> method.code().stream())
                    .flatMap(CodeModel::elementStream)
                    .<ConstantDesc>flatMap(element -> switch (element) {
                        case TypeCheckInstruction check
                        when check.opcode() == Opcode.INSTANCEOF ->
                            Stream.of(check.type().asSymbol());
                        case ConstantInstruction constant -> Stream.of(constant.constantValue());
                        case InvokeDynamicInstruction call -> call.bootstrapArgs().stream();
                        default -> Stream.empty();
                    })
                    .filter(ClassDesc.class::isInstance)
                    .map(type -> ((ClassDesc) type).descriptorString());
        } catch (final IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Stream<Class<?>> messagesOf(final Class<?> type) {
        if (type.getSimpleName().equals("Internal")) {
            // The API leaves this interface open for its engine, which is in another jar.
            final Set<JavaClass> signals = new ClassFileImporter()
                    .importPackages(type.getPackageName())
                    .get(type)
                    .getSubclasses();
            assertThat(signals).hasSize(1);
            return messagesOf(signals.iterator().next().reflect());
        }
        assertThat(type.isSealed() || !type.isInterface())
                .as("%s is sealed", type)
                .isTrue();
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(ServiceProtocolsTest::messagesOf)
                : Stream.of(type);
    }

    private static Class<?> load(final String service, final String name) {
        try {
            return Class.forName("io.totemic." + service + "." + name);
        } catch (final ClassNotFoundException missing) {
            throw new AssertionError(missing);
        }
    }
}
