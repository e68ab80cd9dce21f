package parley.frontend.cost;

import com.google.common.io.Resources;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.net.URL;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import parley.common.host.Doorkeeper;
import parley.timelineservice.query.MemoryTimeline;

/**
 * Loads a private copy of Parley's classes, in which production code reports to {@link WorkMeter}.
 * Each copy starts with empty static caches, so no run depends on an earlier one. Libraries and
 * generated messages are shared.
 */
final class MeteredLoader extends ClassLoader {
  private static final Pattern TEST_CODE = Pattern.compile("(/test-classes|-tests\\.jar!)/parley/");

  private final List<Class<?>> alsoMetered;

  /** Is serialized into the copy, and its result back. */
  interface Task<T> extends Callable<T>, Serializable {}

  private MeteredLoader(List<Class<?>> alsoMetered) {
    super(MeteredLoader.class.getClassLoader());
    this.alsoMetered = alsoMetered;
  }

  /**
   * Runs a task in a new copy.
   *
   * @param alsoMetered test classes that count as production code
   */
  @SuppressWarnings("unchecked") // Serialization keeps the result's type.
  static <T> T call(Task<T> task, Class<?>... alsoMetered) throws Exception {
    ClassLoader loader = new MeteredLoader(List.of(alsoMetered));
    return (T) copy(((Callable<?>) copy(task, loader)).call(), loader.getParent());
  }

  private static Object copy(Object value, ClassLoader into)
      throws IOException, ClassNotFoundException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(value);
    }
    try (ObjectInputStream in =
        new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
          @Override
          protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
            return Class.forName(type.getName(), false, into);
          }
        }) {
      return in.readObject();
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith("parley.") || name.startsWith("parley.proto.")) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded == null ? findClass(name) : loaded;
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    URL source = getResource(name.replace('.', '/') + ".class");
    if (source == null) {
      throw new ClassNotFoundException(name);
    }
    try {
      byte[] file = Resources.toByteArray(source);
      if (name.equals(MemoryTimeline.class.getName())) {
        file = MeterCalls.inMemoryTimeline(file);
      } else if (name.equals(Doorkeeper.class.getName())) {
        file = MeterCalls.inDoorkeeper(file);
      } else if (!TEST_CODE.matcher(source.toString()).find()
          || alsoMetered.stream().map(Class::getName).anyMatch(name::equals)) {
        file = MeterCalls.inProductionClass(name.substring(name.lastIndexOf('.') + 1), file);
      }
      return defineClass(name, file, 0, file.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }
}
