/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Lets one method call a seam whenever it has entered a monitor. */
final class MonitorEntries extends MethodVisitor {

    private record Range(Label start, Label end, Label handler, String type) {}

    private final String owner;
    private final int access;
    private final List<Range> original = new ArrayList<>();
    private final List<Range> added = new ArrayList<>();

    /** The last call of the seam, until the next label. */
    private Range call;

    MonitorEntries(final MethodVisitor writer, final String owner, final int access) {
        super(Opcodes.ASM9, writer);
        this.owner = owner;
        this.access = access;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
            if ((access & Opcodes.ACC_STATIC) != 0) {
                mv.visitLdcInsn(Type.getObjectType(owner));
            } else {
                mv.visitVarInsn(Opcodes.ALOAD, 0);
            }
            callSeam();
        }
    }

    @Override
    public void visitInsn(final int opcode) {
        if (opcode != Opcodes.MONITORENTER) {
            super.visitInsn(opcode);
            return;
        }
        call = new Range(new Label(), new Label(), null, null);
        mv.visitInsn(Opcodes.DUP);
        mv.visitInsn(opcode);
        mv.visitLabel(call.start);
        callSeam();
        mv.visitLabel(call.end);
    }

    private void callSeam() {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, Hook.SEAMS, "entered", "(Ljava/lang/Object;)V", false);
    }

    /** The handler that leaves the monitor must cover the call too, or the JVM would never compile the method. */
    @Override
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public void visitLabel(final Label label) {
        super.visitLabel(label);
        if (call != null && call.end.getOffset() == label.getOffset()) {
            for (final Range range : original.reversed()) {
                if (range.start == label && range.type == null) {
                    added.add(new Range(call.start, call.end, range.handler, null));
                    break;
                }
            }
        }
        call = null;
    }

    @Override
    public void visitTryCatchBlock(final Label start, final Label end, final Label handler, final String type) {
        original.add(new Range(start, end, handler, type));
    }

    /** The first range that matches wins, so the new ones come first. */
    @Override
    public void visitMaxs(final int maxStack, final int maxLocals) {
        added.addAll(original);
        for (final Range range : added) {
            mv.visitTryCatchBlock(range.start, range.end, range.handler, range.type);
        }
        super.visitMaxs(maxStack, maxLocals);
    }
}
