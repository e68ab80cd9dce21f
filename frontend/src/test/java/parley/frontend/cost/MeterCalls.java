package parley.frontend.cost;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import parley.concurrent.Cancellation;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Inserts calls of {@link WorkMeter} into class files, with the ASM that comes with AssertJ. It
 * adds no branch, so the stack map frames stay valid.
 */
final class MeterCalls {
  /** Library methods that visit all elements of their last argument. */
  private static final Pattern READS_ALL =
      Pattern.compile(
          "(<init>|copyOf|addAll|putAll|sort|min|max)\\(.*Ljava/(util/\\w*(Collection|List|Set|Map)|lang/Iterable);\\).*");

  /** Library methods that visit all elements of their result. */
  private static final Set<String> WRITES_ALL =
      Set.of("toArray", "toIntArray", "toLongArray", "clone");

  private MeterCalls() {}

  static byte[] inProductionClass(String simpleName, byte[] file) {
    return rewrite(file, (method, next) -> new Counting(simpleName + "." + method, next));
  }

  /**
   * Lets caches admit every key. The real {@code Doorkeeper} forgets keys by their hash codes, and
   * those of protobuf messages differ between JVMs.
   */
  static byte[] inDoorkeeper(byte[] file) {
    ClassWriter writer = new ClassWriter(0);
    ClassVisitor admitting =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor method =
                super.visitMethod(access, name, descriptor, signature, exceptions);
            if (!name.equals("admits")) {
              return method;
            }
            method.visitCode();
            method.visitInsn(Opcodes.ICONST_1);
            method.visitInsn(Opcodes.IRETURN);
            method.visitMaxs(1, 2);
            method.visitEnd();
            return null;
          }
        };
    new ClassReader(file).accept(admitting, 0);
    return writer.toByteArray();
  }

  /** Excludes the scans with which {@code MemoryTimeline} replaces the storage's indexes. */
  static byte[] inMemoryTimeline(byte[] file) {
    return rewrite(
        file,
        (method, next) ->
            switch (method) {
              case "reads" -> new WrappingResult(next);
              case "edit" -> new Pausing(next);
              default -> next;
            });
  }

  private static byte[] rewrite(
      byte[] file, BiFunction<String, MethodVisitor, MethodVisitor> edit) {
    ClassReader reader = new ClassReader(file);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return edit.apply(
                name, super.visitMethod(access, name, descriptor, signature, exceptions));
          }
        },
        0);
    return writer.toByteArray();
  }

  private static void callMeter(MethodVisitor code, String name, String descriptor) {
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC, Type.getInternalName(WorkMeter.class), name, descriptor, false);
  }

  private static final class Counting extends MethodVisitor {
    private final Set<Label> passed = new HashSet<>();
    private final String method;

    Counting(String method, MethodVisitor next) {
      super(Opcodes.ASM9, next);
      this.method = method;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      countStep();
    }

    @Override
    public void visitLabel(Label label) {
      passed.add(label);
      super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
      if (passed.contains(target)) {
        countStep();
      }
      super.visitJumpInsn(opcode, target);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      boolean isLibrary = !owner.startsWith("parley/");
      if (isLibrary && READS_ALL.matcher(name + descriptor).matches()) {
        countElements();
      } else if (owner.equals(Type.getInternalName(Cancellation.class)) && name.equals("run")) {
        callMeter(mv, "queryStarts", "()V");
      } else if (method.startsWith("QueryService") && name.equals("onNext")) {
        mv.visitInsn(Opcodes.DUP);
        callMeter(mv, "replied", "(Ljava/lang/Object;)V");
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
      if (isLibrary && WRITES_ALL.contains(name)) {
        countElements();
      } else if (name.equals("stream") && descriptor.endsWith(")Ljava/util/stream/Stream;")) {
        mv.visitLdcInsn(method);
        callMeter(
            mv,
            "streamed",
            "(Ljava/util/stream/Stream;Ljava/lang/String;)Ljava/util/stream/Stream;");
      }
    }

    private void countStep() {
      mv.visitLdcInsn(method);
      callMeter(mv, "step", "(Ljava/lang/String;)V");
    }

    private void countElements() {
      mv.visitInsn(Opcodes.DUP);
      mv.visitLdcInsn(method);
      callMeter(mv, "elements", "(Ljava/lang/Object;Ljava/lang/String;)V");
    }
  }

  private static final class WrappingResult extends MethodVisitor {
    WrappingResult(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.ARETURN) {
        callMeter(mv, "storage", "(Ljava/lang/Object;)Ljava/lang/Object;");
        mv.visitTypeInsn(Opcodes.CHECKCAST, Type.getInternalName(TimelineReads.class));
      }
      super.visitInsn(opcode);
    }
  }

  private static final class Pausing extends MethodVisitor {
    Pausing(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitCode() {
      super.visitCode();
      callMeter(mv, "pause", "()V");
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        callMeter(mv, "resume", "()V");
      }
      super.visitInsn(opcode);
    }
  }
}
