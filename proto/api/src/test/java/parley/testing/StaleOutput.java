package parley.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toSet;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Deletes the build output that changed sources have made stale, so that Maven only has to create
 * what is missing. Maven's own incremental mode recompiles whole modules, and overlooks a change
 * that an earlier, partial run has compiled.
 *
 * <ul>
 *   <li>A changed Java file or resource makes its own output stale.
 *   <li>Changed declarations also affect each file that names their class. If that file's own
 *       declarations name it, the change spreads further.
 *   <li>A changed {@code pom.xml} or JDK makes all classes stale.
 *   <li>A changed {@code .proto} file or generator makes the generated sources stale, too.
 * </ul>
 *
 * <p>It runs from this source file, and so may use only the JDK.
 */
public final class StaleOutput {
  /** The inputs as the last run saw them. */
  private static final String SNAPSHOT = "target/build-inputs.zip";

  private static final String JDK = "jdk";
  private static final String GENERATOR = "generator";
  private static final List<String> CLASS_FOLDERS = List.of("classes", "test-classes", "lint");
  private static final List<String> GENERATOR_FOLDERS =
      List.of("generated-sources", "generated-test-sources", "protobuf-maven-plugin");
  private static final Pattern JAVA = Pattern.compile(".+/src/(main|test)/java/.*\\.java");
  private static final Pattern RESOURCE = Pattern.compile(".+/src/(main|test)/resources/.*");
  private static final Pattern WORD = Pattern.compile("\\w++");

  private final Path root;
  private final Map<String, byte[]> before;
  private final Map<String, byte[]> now;

  private StaleOutput(Path root, String generator) throws IOException {
    this.root = root;
    this.before = readSnapshot();
    this.now = readInputs(generator);
  }

  /** Takes the repository's root, and a text that names the versions of the code generators. */
  public static void main(String[] arguments) throws IOException {
    delete(Path.of(arguments[0]), arguments[1]);
  }

  static void delete(Path root, String generator) throws IOException {
    new StaleOutput(root, generator).delete();
  }

  private void delete() throws IOException {
    Set<String> changed =
        Stream.concat(before.keySet().stream(), now.keySet().stream())
            .filter(path -> !Arrays.equals(before.get(path), now.get(path)))
            .collect(toSet());
    if (changed.isEmpty()) {
      return;
    }
    if (changed.stream().anyMatch(StaleOutput::affectsGeneratedCode)) {
      deleteInAllModules(GENERATOR_FOLDERS, file -> true);
      deleteInAllModules(CLASS_FOLDERS, file -> true);
    } else {
      if (changed.stream().anyMatch(path -> path.equals(JDK) || path.endsWith("pom.xml"))) {
        deleteInAllModules(CLASS_FOLDERS, file -> file.toString().endsWith(".class"));
      } else {
        deleteClasses(changed.stream().filter(JAVA.asMatchPredicate()).toList());
      }
      for (String resource : changed.stream().filter(RESOURCE.asMatchPredicate()).toList()) {
        deleteTree(
            outputFolder(resource).resolve(belowSrc(resource).split("/", 3)[2]), file -> true);
        deleteJars(module(resource));
      }
    }
    // Last, so that the next run repeats an interrupted one.
    writeSnapshot();
  }

  private static boolean affectsGeneratedCode(String path) {
    return path.equals(GENERATOR) || path.matches("proto/.*pom\\.xml") || path.endsWith(".proto");
  }

  private void deleteClasses(List<String> changed) throws IOException {
    Set<ClassName> redeclared = new HashSet<>();
    for (String path : changed) {
      Outline old = Outline.of(before.get(path));
      Outline present = Outline.of(now.get(path));
      Set<ClassName> classes = new HashSet<>(old.classes);
      classes.addAll(present.classes);
      deleteClasses(path, classes);
      if (!old.equals(present)) {
        redeclared.addAll(classes);
      }
    }
    deleteDependents(redeclared);
  }

  private void deleteDependents(Set<ClassName> redeclared) throws IOException {
    if (redeclared.isEmpty()) {
      return;
    }
    Map<String, List<String>> filesByWord = indexWords();
    Map<String, String> compacted = new HashMap<>();
    Map<String, Outline> stale = new HashMap<>();
    Deque<ClassName> unvisited = new ArrayDeque<>(redeclared);
    while (!unvisited.isEmpty()) {
      ClassName name = unvisited.remove();
      for (String path : filesByWord.getOrDefault(name.simpleName, List.of())) {
        if (!name.isInScopeOf(compacted.computeIfAbsent(path, this::withoutBlanks))) {
          continue;
        }
        if (!stale.containsKey(path)) {
          stale.put(path, Outline.of(now.get(path)));
          deleteClasses(path, stale.get(path).classes);
        }
        if (stale.get(path).words.contains(name.simpleName)) {
          stale.get(path).classes.stream().filter(redeclared::add).forEach(unvisited::add);
        }
      }
    }
  }

  private String withoutBlanks(String path) {
    return new String(now.get(path), UTF_8).replace(" ", "").replace("\n", "");
  }

  private Map<String, List<String>> indexWords() {
    Map<String, List<String>> filesByWord = new HashMap<>();
    for (String path : now.keySet().stream().filter(JAVA.asMatchPredicate()).toList()) {
      for (String word : words(new String(now.get(path), UTF_8))) {
        filesByWord.computeIfAbsent(word, first -> new ArrayList<>()).add(path);
      }
    }
    return filesByWord;
  }

  private static Set<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group).collect(toSet());
  }

  /** Deletes top-level classes of a source file with their nested ones, also from make lint. */
  private void deleteClasses(String source, Set<ClassName> classes) throws IOException {
    for (Path top : List.of(outputFolder(source), module(source).resolve("target/lint"))) {
      for (ClassName name : classes) {
        // The compiler follows the declared package, even if the file is in another folder.
        for (File file : children(top.resolve(name.packageName.replace('.', '/')))) {
          if (file.getName().startsWith(name.simpleName + "$")
              || file.getName().equals(name.simpleName + ".class")) {
            Files.delete(file.toPath());
          }
        }
      }
    }
    deleteJars(module(source));
  }

  /** Maven keeps a jar that is newer than its files, even if some of them are gone. */
  private static void deleteJars(Path module) throws IOException {
    for (File file : children(module.resolve("target"))) {
      if (file.getName().endsWith(".jar")) {
        Files.delete(file.toPath());
      }
    }
  }

  private void deleteInAllModules(List<String> folders, Predicate<Path> isStale)
      throws IOException {
    for (Path module : modules(root)) {
      for (String folder : folders) {
        deleteTree(module.resolve("target").resolve(folder), isStale);
      }
      deleteJars(module);
    }
  }

  private static void deleteTree(Path top, Predicate<Path> isStale) throws IOException {
    for (Path file : tree(top).stream().filter(isStale).toList()) {
      Files.delete(file);
    }
  }

  /** Lists a file or folder with all its content, children first; nothing if it is missing. */
  private static List<Path> tree(Path top) throws IOException {
    try (Stream<Path> files = Files.exists(top) ? Files.walk(top) : Stream.empty()) {
      return files.sorted(Comparator.reverseOrder()).toList();
    }
  }

  private static List<File> children(Path folder) {
    return Files.isDirectory(folder) ? List.of(folder.toFile().listFiles()) : List.of();
  }

  /** Finds the folders with a {@code pom.xml} one or two levels below the root. */
  private static List<Path> modules(Path root) {
    return children(root).stream()
        .filter(folder -> !folder.getName().equals("target"))
        .flatMap(folder -> Stream.concat(Stream.of(folder), children(folder.toPath()).stream()))
        .map(File::toPath)
        .filter(folder -> Files.exists(folder.resolve("pom.xml")))
        .toList();
  }

  private Path module(String source) {
    return root.resolve(source.split("/src/", 2)[0]);
  }

  private static String belowSrc(String source) {
    return source.split("/src/", 2)[1];
  }

  private Path outputFolder(String source) {
    boolean isTest = belowSrc(source).startsWith("test/");
    return module(source).resolve(isTest ? "target/test-classes" : "target/classes");
  }

  private Map<String, byte[]> readInputs(String generator) throws IOException {
    List<Path> files = new ArrayList<>(List.of(root.resolve("pom.xml")));
    for (Path module : modules(root)) {
      files.add(module.resolve("pom.xml"));
      files.addAll(tree(module.resolve("src")));
    }
    Map<String, byte[]> inputs = new HashMap<>();
    for (Path file : files.stream().filter(Files::isRegularFile).toList()) {
      inputs.put(root.relativize(file).toString(), Files.readAllBytes(file));
    }
    inputs.put(JDK, Runtime.version().toString().getBytes(UTF_8));
    inputs.put(GENERATOR, generator.getBytes(UTF_8));
    return inputs;
  }

  private Map<String, byte[]> readSnapshot() throws IOException {
    Map<String, byte[]> inputs = new HashMap<>();
    Path snapshot = root.resolve(SNAPSHOT);
    if (Files.exists(snapshot)) {
      try (var zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(snapshot)))) {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
          inputs.put(entry.getName(), zip.readAllBytes());
        }
      }
    }
    return inputs;
  }

  private void writeSnapshot() throws IOException {
    Path unfinished = root.resolve(SNAPSHOT + ".part");
    Files.createDirectories(unfinished.getParent());
    try (var zip =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(unfinished)))) {
      zip.setLevel(Deflater.NO_COMPRESSION);
      for (Map.Entry<String, byte[]> input : now.entrySet()) {
        zip.putNextEntry(new ZipEntry(input.getKey()));
        zip.write(input.getValue());
      }
    }
    Files.move(unfinished, root.resolve(SNAPSHOT), StandardCopyOption.ATOMIC_MOVE);
  }

  private record ClassName(String packageName, String simpleName) {
    /** Tells whether a source is in this class's package, imports the class, or qualifies it. */
    boolean isInScopeOf(String sourceWithoutBlanks) {
      return Stream.of(";", "." + simpleName, ".*")
          .anyMatch(ending -> sourceWithoutBlanks.contains(packageName + ending));
    }
  }

  /**
   * All of a Java file that can affect how another one compiles.
   *
   * @param classes the names of its top-level classes
   * @param declarations its signatures and constants, and the imports that they use
   * @param words the words of the declarations
   */
  private record Outline(Set<ClassName> classes, List<String> declarations, Set<String> words) {
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final JavaFileManager FILES = COMPILER.getStandardFileManager(null, null, UTF_8);

    /** Parses a file's content, which is null if the file does not exist. */
    static Outline of(byte[] content) throws IOException {
      CompilationUnitTree file = parse(content == null ? "" : new String(content, UTF_8));
      Set<ClassName> classes = new HashSet<>();
      List<String> declarations = new ArrayList<>();
      for (Tree top : file.getTypeDecls()) {
        if (top instanceof ClassTree type) {
          String packageName = Objects.toString(file.getPackageName(), "");
          classes.add(new ClassName(packageName, type.getSimpleName().toString()));
          declare(type, declarations);
        }
      }
      Set<String> used = StaleOutput.words(declarations.toString());
      for (ImportTree imported : file.getImports()) {
        String name = imported.getQualifiedIdentifier().toString();
        if (name.endsWith("*") || used.contains(name.substring(name.lastIndexOf('.') + 1))) {
          declarations.add(name);
        }
      }
      return new Outline(classes, declarations, StaleOutput.words(declarations.toString()));
    }

    private static void declare(ClassTree type, List<String> declarations) {
      declarations.add(
          text(
              type.getModifiers(),
              type.getKind(),
              type.getSimpleName(),
              type.getTypeParameters(),
              type.getExtendsClause(),
              type.getImplementsClause(),
              type.getPermitsClause()));
      for (Tree member : type.getMembers()) {
        if (member instanceof ClassTree nested) {
          declare(nested, declarations);
        } else if (member instanceof MethodTree method && isVisible(method)) {
          declarations.add(
              text(
                  method.getModifiers(),
                  method.getTypeParameters(),
                  method.getReturnType(),
                  method.getName(),
                  method.getParameters(),
                  method.getThrows(),
                  method.getDefaultValue()));
        } else if (member instanceof VariableTree field) {
          if (mayBeConstant(field)) {
            declarations.add(field.toString());
          } else if (!isPrivate(field.getModifiers()) || type.getKind() == Tree.Kind.RECORD) {
            declarations.add(text(field.getModifiers(), field.getType(), field.getName()));
          }
        }
      }
      declarations.add("}");
    }

    /** A private constructor is visible too, because it replaces the default constructor. */
    private static boolean isVisible(MethodTree method) {
      return !isPrivate(method.getModifiers()) || method.getReturnType() == null;
    }

    /** The compiler copies a constant's value into each class that uses it. */
    private static boolean mayBeConstant(VariableTree field) {
      return field.getInitializer() != null
          && (field.getType() instanceof PrimitiveTypeTree
              || field.getType().toString().endsWith("String"));
    }

    private static boolean isPrivate(ModifiersTree modifiers) {
      return modifiers.getFlags().contains(Modifier.PRIVATE);
    }

    private static String text(Object... parts) {
      return Arrays.toString(parts);
    }

    private static CompilationUnitTree parse(String source) throws IOException {
      JavaFileObject file =
          new SimpleJavaFileObject(URI.create("string:///Any.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
              return source;
            }
          };
      // The parser recovers from syntax errors. The compiler reports them later, with the path.
      JavacTask task =
          (JavacTask)
              COMPILER.getTask(
                  null, FILES, error -> {}, List.of("-proc:none"), null, List.of(file));
      return task.parse().iterator().next();
    }
  }
}
