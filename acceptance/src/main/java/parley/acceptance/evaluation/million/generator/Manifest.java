package parley.acceptance.evaluation.million.generator;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Describes a generated community. Its file is written last, so it also marks a folder as complete.
 *
 * @param viralPost the index of the star's post with the many likes and replies
 * @param lastIndex the index of the last command
 */
public record Manifest(long viralPost, long lastIndex) {
  private static final String FILE = "manifest.json";

  public static boolean existsIn(Path folder) {
    return Files.exists(folder.resolve(FILE));
  }

  public static Manifest read(Path folder) throws IOException {
    return new Gson().fromJson(Files.readString(folder.resolve(FILE)), Manifest.class);
  }

  void write(Path folder) throws IOException {
    Files.writeString(folder.resolve(FILE), new Gson().toJson(this));
  }
}
