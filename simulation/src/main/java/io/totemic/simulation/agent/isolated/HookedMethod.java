/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import java.util.List;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Adds the calls of seams to one method. */
final class HookedMethod extends MethodVisitor {

    private final Type result;
    private final List<Hook> hooks;

    HookedMethod(final MethodVisitor writer, final String descriptor, final List<Hook> hooks) {
        super(Opcodes.ASM9, writer);
        result = Type.getReturnType(descriptor);
        this.hooks = hooks;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        for (final Hook hook : hooks) {
            if (hook.place() == Hook.Place.ENTRY) {
                call(hook);
                final Type answer = hook.type().getReturnType();
                if (answer.getSort() == Type.BOOLEAN) {
                    returnIfTrue();
                } else if (answer.getSort() == Type.OBJECT) {
                    returnUnlessNull(answer);
                }
            }
        }
    }

    /** A method that has a result returns {@code this}. */
    private void returnIfTrue() {
        final Label original = new Label();
        mv.visitJumpInsn(Opcodes.IFEQ, original);
        if (result.getSort() != Type.VOID) {
            mv.visitVarInsn(Opcodes.ALOAD, 0);
        }
        mv.visitInsn(result.getOpcode(Opcodes.IRETURN));
        mv.visitLabel(original);
        mv.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        // The original code may begin with a frame, and one place cannot have two.
        mv.visitInsn(Opcodes.NOP);
    }

    private void returnUnlessNull(final Type answer) {
        final Label original = new Label();
        mv.visitInsn(Opcodes.DUP);
        mv.visitJumpInsn(Opcodes.IFNULL, original);
        if (result.getSort() != Type.OBJECT) {
            mv.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL,
                    answer.getInternalName(),
                    result.getClassName() + "Value",
                    Type.getMethodDescriptor(result),
                    false);
        }
        mv.visitInsn(result.getOpcode(Opcodes.IRETURN));
        mv.visitLabel(original);
        mv.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {answer.getInternalName()});
        mv.visitInsn(Opcodes.POP);
    }

    @Override
    public void visitInsn(final int opcode) {
        for (final Hook hook : hooks) {
            if (hook.place() == Hook.Place.EXIT && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
                call(hook);
            } else if (hook.place() == Hook.Place.RETURNED && opcode == Opcodes.ARETURN) {
                mv.visitInsn(Opcodes.DUP);
                call(hook);
            }
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitFieldInsn(final int opcode, final String owner, final String name, final String descriptor) {
        super.visitFieldInsn(opcode, owner, name, descriptor);
        for (final Hook hook : hooks) {
            if (hook.place() == Hook.Place.RESULT && opcode == Opcodes.GETFIELD && name.equals("result")) {
                mv.visitInsn(Opcodes.DUP);
                call(hook);
            }
        }
    }

    private void call(final Hook hook) {
        final Type[] parameters = hook.type().getArgumentTypes();
        for (int i = 0; i < hook.slots().size(); i++) {
            mv.visitVarInsn(parameters[i].getOpcode(Opcodes.ILOAD), hook.slots().get(i));
        }
        mv.visitMethodInsn(
                Opcodes.INVOKESTATIC, Hook.SEAMS, hook.seam(), hook.type().getDescriptor(), false);
    }
}
