package parley.testing;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedMethods;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The architecture rule for tests: each has at most one tag, and no test of {@code make test} or
 * {@code make exhaustive} reaches a {@link Hazard}, directly or through the test code of any
 * module. {@link Sampled} and {@code system} override a class's tag {@code exhaustive}, and {@code
 * operations} its tag {@code system}.
 *
 * <p>Each module's architecture test applies it:
 *
 * <pre>
 * &#64;ArchTest
 * static void untaggedTestsAreDeterministic(JavaClasses unused) {
 *   new Determinism()
 *       .forbid("WebServer.start")
 *       .allow("TestCertificate.make", "waits for keytool without a timeout")
 *       .checkModuleOf(ArchitectureTest.class);
 * }
 * </pre>
 *
 * <p>Names have no package: {@code Class}, {@code Class.method}, {@code Class.<init>} or {@code
 * Outer$Inner.method}. The rule does not look into product code. Not thread-safe.
 */
public final class Determinism {
  private static final Set<String> EXEMPT = Set.of("system", "operations", "simulate");
  private static final Set<String> CHECKED = Set.of("sampled", "exhaustive");

  private final CallGraph graph = new CallGraph();
  private final List<String> forbidden = new ArrayList<>();
  private final Map<String, String> allowed = new TreeMap<>();
  private final Set<String> usedExceptions = new HashSet<>();

  /** The methods from which no hazard can be reached. Most tests share their fixtures. */
  private final Set<String> harmless = new HashSet<>();

  /** Names product code that itself opens sockets, starts processes or runs real timers. */
  public Determinism forbid(String... names) {
    forbidden.addAll(List.of(names));
    return this;
  }

  /** Exempts a test or helper, with all that it calls. An exception that is unused fails. */
  public Determinism allow(String name, String reason) {
    allowed.put(name, reason);
    return this;
  }

  /**
   * Checks all tests that are compiled together with the given class.
   *
   * @throws AssertionError with the shortest call chain from each offending test to a hazard
   */
  public void checkModuleOf(Class<?> anyTest) {
    URI root = URI.create(anyTest.getProtectionDomain().getCodeSource().getLocation().toString());
    List<String> violations =
        violations(
            ReflectionSupport.findAllClassesInClasspathRoot(
                root, Determinism::isRunnable, name -> true));
    if (!violations.isEmpty()) {
      throw new AssertionError(
          "Make these tests deterministic, or tag them \"system\""
              + " (design/contributors/testing.md):\n"
              + String.join("\n", violations));
    }
  }

  private static boolean isRunnable(Class<?> type) {
    return !Modifier.isAbstract(type.getModifiers())
        && (type.getEnclosingClass() == null || isAnnotated(type, Nested.class));
  }

  List<String> violations(List<Class<?>> classes) {
    Set<String> violations = new TreeSet<>();
    for (Class<?> type : classes) {
      for (Method test : findAnnotatedMethods(type, Testable.class, TOP_DOWN)) {
        String name = shortName(type.getName() + "." + test.getName());
        violation(type, test)
            .filter(unused -> !isAllowed(name))
            .ifPresent(violation -> violations.add(name + ": " + violation));
      }
    }
    allowed.forEach((name, reason) -> {
      if (!usedExceptions.contains(name)) {
        violations.add("%s: remove this unused exception (%s)".formatted(name, reason));
      }
    });
    return List.copyOf(violations);
  }

  private Optional<String> violation(Class<?> type, Method test) {
    if (!type.getNestHost().getName().matches(".*(Test|IT)")) {
      return Optional.of("Maven runs only classes whose names end in Test or IT");
    }
    Set<String> tags = new TreeSet<>();
    for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
      tags.addAll(tagsOf(outer));
    }
    if (tagsOf(test).contains("operations")) {
      tags.remove("system");
    }
    tags.addAll(tagsOf(test));
    if (tags.contains("sampled") || tags.contains("system")) {
      tags.remove("exhaustive");
    }
    if (tags.size() > 1 || !(EXEMPT.containsAll(tags) || CHECKED.containsAll(tags))) {
      return Optional.of(
          "has the tags "
              + tags
              + "; use @Sampled, exhaustive, system, operations, simulate or none");
    }
    return CHECKED.containsAll(tags)
        ? chainToHazard(graph.entryPoints(type, test))
        : Optional.empty();
  }

  private static List<String> tagsOf(AnnotatedElement element) {
    return findRepeatableAnnotations(element, Tag.class).stream().map(Tag::value).toList();
  }

  private Optional<String> chainToHazard(Set<String> entries) {
    Map<String, String> callers = new HashMap<>();
    entries.forEach(entry -> callers.put(entry, ""));
    Queue<String> queue = new ArrayDeque<>(entries);
    while (!queue.isEmpty()) {
      String caller = queue.remove();
      if (harmless.contains(caller) || isAllowed(shortName(caller))) {
        continue;
      }
      Optional<String> hazard = hazardOf(caller);
      if (hazard.isPresent()) {
        return Optional.of(hazard.get() + " in " + chainTo(caller, callers));
      }
      for (String callee : graph.calleesOf(caller)) {
        if (callers.putIfAbsent(callee, caller) == null) {
          queue.add(callee);
        }
      }
    }
    harmless.addAll(callers.keySet());
    return Optional.empty();
  }

  private static String chainTo(String method, Map<String, String> callers) {
    String caller = callers.get(method);
    return (caller.isEmpty() ? "" : chainTo(caller, callers) + " > ") + shortName(method);
  }

  private Optional<String> hazardOf(String signature) {
    if (forbidden.stream().anyMatch(name -> covers(name, shortName(signature)))) {
      return Optional.of("FORBIDDEN");
    }
    return Arrays.stream(Hazard.values())
        .filter(hazard -> hazard.matches(signature))
        .map(Hazard::name)
        .findFirst();
  }

  private boolean isAllowed(String member) {
    List<String> exceptions =
        allowed.keySet().stream().filter(name -> covers(name, member)).toList();
    usedExceptions.addAll(exceptions);
    return !exceptions.isEmpty();
  }

  private static boolean covers(String name, String member) {
    return member.equals(name) || member.startsWith(name + ".");
  }

  private static String shortName(String signature) {
    String name = signature.split("\\(")[0];
    return name.substring(name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1);
  }
}
