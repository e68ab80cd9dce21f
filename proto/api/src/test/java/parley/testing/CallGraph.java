package parley.testing;

import static java.util.stream.Collectors.joining;
import static org.junit.platform.commons.support.AnnotationSupport.findRepeatableAnnotations;
import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.net.URL;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The calls that test code may make, read from class files on demand. Nodes are full signatures.
 * Product and library methods are leaves.
 *
 * <p>The graph errs on the safe side: a method calls its lambdas, a constructor calls all
 * overriding methods of its class, and each use of a class calls its static initializer.
 */
final class CallGraph {
  private final Map<Class<?>, JavaClass> imported = new HashMap<>();
  private final Map<String, Set<String>> callees = new HashMap<>();

  /** Returns all that JUnit calls for one test, including fixtures and argument sources. */
  Set<String> entryPoints(Class<?> testClass, Method test) {
    Set<String> entries = new TreeSet<>(Set.of(signature(test)));
    addExtensions(test, entries);
    addFixtures(testClass, entries);
    for (MethodSource source : findRepeatableAnnotations(test, MethodSource.class)) {
      for (String given : source.value().length == 0 ? List.of("") : List.of(source.value())) {
        String name = given.isEmpty() ? test.getName() : given;
        int hash = name.indexOf('#');
        methods(hash < 0 ? testClass : load(name.substring(0, hash)))
            .filter(method -> method.getName().equals(name.substring(hash + 1)))
            .forEach(method -> entries.add(signature(method)));
      }
    }
    return entries;
  }

  private void addFixtures(Class<?> testClass, Set<String> entries) {
    addConstructors(testClass, entries);
    addExtensions(testClass, entries);
    for (var phase : List.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)) {
      methods(testClass)
          .filter(method -> method.isAnnotationPresent(phase))
          .forEach(method -> entries.add(signature(method)));
    }
    if (isAnnotated(testClass, Nested.class)) {
      addFixtures(testClass.getEnclosingClass(), entries);
    }
  }

  private void addExtensions(AnnotatedElement element, Set<String> entries) {
    findRepeatableAnnotations(element, ExtendWith.class).stream()
        .flatMap(extensions -> Arrays.stream(extensions.value()))
        .filter(CallGraph::isTestCode)
        .forEach(extension -> addConstructors(extension, entries));
    if (isAnnotated(element, Timeout.class)) {
      entries.add(Timeout.class.getName());
    }
  }

  private void addConstructors(Class<?> type, Set<String> entries) {
    read(type).getConstructors().forEach(constructor -> entries.add(constructor.getFullName()));
  }

  Set<String> calleesOf(String signature) {
    return signature.startsWith("parley.")
        ? callees.computeIfAbsent(signature, this::findCallees)
        : Set.of();
  }

  private Set<String> findCallees(String signature) {
    int dot = signature.split("\\(")[0].lastIndexOf('.');
    Class<?> owner = load(signature.substring(0, dot));
    String member = signature.substring(dot);
    Set<String> found = new TreeSet<>();
    if (!isTestCode(owner)) {
      return found;
    }
    hierarchy(owner)
        .filter(CallGraph::isTestCode)
        .forEach(type -> found.add(type.getName() + ".<clinit>()"));
    for (JavaCodeUnit unit : read(owner).getCodeUnits()) {
      if (unit.getFullName().equals(signature)) {
        for (JavaAccess<?> access : unit.getAccessesFromSelf()) {
          found.add(access.getTarget().getFullName());
        }
      }
    }
    if (member.startsWith(".<init>")) {
      overridingMethods(owner).forEach(method -> found.add(signature(method)));
    } else {
      // The method may be inherited.
      methods(owner)
          .filter(method -> member.startsWith(method.getName(), 1))
          .map(CallGraph::signature)
          .filter(declared -> declared.endsWith(member))
          .findFirst()
          .ifPresent(found::add);
    }
    return found;
  }

  private static Stream<Method> overridingMethods(Class<?> type) {
    List<Method> all = methods(type).toList();
    return all.stream()
        .filter(method -> isTestCode(method.getDeclaringClass()))
        .filter(method -> all.stream().anyMatch(other -> sharesSlot(method, other)));
  }

  private static boolean sharesSlot(Method one, Method other) {
    return one.getDeclaringClass() != other.getDeclaringClass()
        && one.getName().equals(other.getName())
        && one.getParameterCount() == other.getParameterCount();
  }

  private JavaClass read(Class<?> type) {
    return imported.computeIfAbsent(
        type,
        unused ->
            ArchConfiguration.withThreadLocalScope(configuration -> {
              configuration.setResolveMissingDependenciesFromClassPath(false);
              // importClass would search the whole class path for each class.
              URL file = type.getResource("/" + type.getName().replace('.', '/') + ".class");
              return new ClassFileImporter().importUrl(file).get(type);
            }));
  }

  private static Stream<Method> methods(Class<?> type) {
    return hierarchy(type).flatMap(each -> Arrays.stream(each.getDeclaredMethods()));
  }

  private static Stream<Class<?>> hierarchy(Class<?> type) {
    List<Class<?>> parents = new ArrayList<>(List.of(type.getInterfaces()));
    if (type.getSuperclass() != null) {
      parents.add(0, type.getSuperclass());
    }
    return Stream.concat(Stream.of(type), parents.stream().flatMap(CallGraph::hierarchy));
  }

  private static boolean isTestCode(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    String path = source == null ? "" : source.getLocation().getPath();
    return path.endsWith("/test-classes/") || path.endsWith("-tests.jar");
  }

  private static Class<?> load(String name) {
    return ReflectionSupport.tryToLoadClass(name).getOrThrow(IllegalStateException::new);
  }

  private static String signature(Method method) {
    return Arrays.stream(method.getParameterTypes())
        .map(Class::getName)
        .collect(
            joining(
                ", ", method.getDeclaringClass().getName() + "." + method.getName() + "(", ")"));
  }
}
