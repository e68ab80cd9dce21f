package parley.common;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Explains why a file can't be used. Many exceptions of the JDK only name the file. */
public final class FileProblem {
  private FileProblem() {}

  public static String words(IOException e) {
    if (e instanceof NoSuchFileException) {
      return e.getMessage() + " does not exist";
    } else if (e instanceof AccessDeniedException) {
      return e.getMessage() + " cannot be used: permission denied";
    } else if (e instanceof FileSystemException file && file.getReason() == null) {
      return e.getMessage() + " cannot be used (" + e.getClass().getSimpleName() + ")";
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }
}
