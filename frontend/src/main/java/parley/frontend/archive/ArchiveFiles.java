package parley.frontend.archive;

import com.google.common.base.Utf8;
import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import parley.frontend.pictures.PictureFile;
import parley.proto.v1.Document;
import parley.proto.v1.Picture;

/**
 * Collects the pictures and documents that an archive's posts and messages have, and adds them at
 * its end.
 */
final class ArchiveFiles {
  /** A ZIP's directory stays in memory until the end. */
  private static final int FILES_MAX = 50_000;

  /** Leaves room for the prefix and the extension within the 255 bytes that file systems allow. */
  private static final int STEM_BYTES_MAX = 120;

  private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\p{Cf}/\\\\:*?\"<>|]");

  private record Attachment(long index, int position, String name) {
    /** The prefix makes the name unique, and never that of a Windows device. */
    String path() {
      String safe = UNSAFE.matcher(name).replaceAll("_");
      int dot = Math.max(0, safe.lastIndexOf('.'));
      int end = dot;
      while (Utf8.encodedLength(safe.substring(0, end)) > STEM_BYTES_MAX) {
        end = safe.offsetByCodePoints(end, -1);
      }
      return "documents/"
          + index
          + "-"
          + position
          + "-"
          + safe.substring(0, end)
          + safe.substring(dot);
    }
  }

  private final Set<String> pictures = new LinkedHashSet<>();
  private final List<Attachment> documents = new ArrayList<>();
  private long overLimit;

  void add(Picture picture) {
    if (!pictures.contains(picture.getName()) && admit()) {
      pictures.add(picture.getName());
    }
  }

  void add(long index, List<Picture> shown, List<Document> attached) {
    shown.forEach(this::add);
    for (int position = 0; position < attached.size(); position++) {
      if (admit()) {
        documents.add(new Attachment(index, position, attached.get(position).getName()));
      }
    }
  }

  private boolean admit() {
    if (pictures.size() + documents.size() < FILES_MAX) {
      return true;
    }
    overLimit++;
    return false;
  }

  /**
   * Lists a deleted or lost file instead of failing, because no later attempt could include it
   * either.
   */
  void writeTo(ArchiveWriter zip, ArchiveSource source) throws IOException {
    List<String> missing = new ArrayList<>();
    for (String name : Iterables.consumingIterable(pictures)) {
      Optional<byte[]> picture = source.picture(name);
      if (picture.isPresent()) {
        zip.begin("pictures/" + name + PictureFile.type(picture.get()).replace("image/", "."));
        zip.write(picture.get());
      } else {
        missing.add("pictures/" + name);
      }
    }
    for (Attachment document : documents) {
      Optional<Iterator<ByteString>> pieces = source.document(document.index, document.position);
      if (pieces.isPresent()) {
        zip.begin(document.path());
        while (pieces.get().hasNext()) {
          pieces.get().next().writeTo(zip);
        }
      } else {
        missing.add(document.path());
      }
    }
    if (overLimit > 0) {
      missing.add(overLimit + " more files exceed the archive's limit of " + FILES_MAX + ".");
    }
    if (!missing.isEmpty()) {
      zip.begin("MISSING_FILES.txt");
      zip.text(String.join("\n", missing) + "\n");
    }
  }
}
