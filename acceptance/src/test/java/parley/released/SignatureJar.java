package parley.released;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;
import parley.client.v1.ParleyClient;

/** Packs the library that is on the class path without its code and its private members. */
final class SignatureJar {
  private static final List<String> PACKAGES =
      List.of("parley/client", "parley/client/v1", "parley/client/discovery");

  private SignatureJar() {}

  /** {@code SignatureJar FILE} writes the jar. */
  public static void main(String[] arguments) throws Exception {
    write(Path.of(arguments[0]));
  }

  static Path write(Path jar) throws Exception {
    Path library =
        Path.of(ParleyClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem packed =
            Files.isDirectory(library) ? null : FileSystems.newFileSystem(library);
        ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      Path root = packed == null ? library : packed.getPath("/");
      for (String name : PACKAGES) {
        try (Stream<Path> files = Files.list(root.resolve(name))) {
          for (Path file :
              files.filter(each -> each.toString().endsWith(".class")).sorted().toList()) {
            out.putNextEntry(new ZipEntry(root.relativize(file).toString()));
            signatures(file).write(new DataOutputStream(out));
          }
        }
      }
    }
    return jar;
  }

  private static ClassFile signatures(Path file) throws IOException {
    try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
      ClassFile type = new ClassFile(in);
      type.getFields().removeIf(field -> AccessFlag.isPrivate(field.getAccessFlags()));
      type.getMethods().removeIf(method -> AccessFlag.isPrivate(method.getAccessFlags()));
      type.getMethods().forEach(MethodInfo::removeCodeAttribute);
      // Javassist does not renumber the constants of the last two, and japicmp reads none of them.
      List.of("BootstrapMethods", "Record", "PermittedSubclasses").forEach(type::removeAttribute);
      type.compact();
      return type;
    }
  }
}
