package parley.frontend.archive;

import com.google.common.base.Utf8;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import parley.frontend.pictures.ClipFile;
import parley.frontend.pictures.PictureFile;
import parley.proto.v1.Document;
import parley.proto.v1.Picture;

/**
 * Collects the pictures, clips and documents that an archive's posts and messages have, and adds
 * them at its end.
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

  /** The date of each picture by its name, in seconds since 1970; 0 if unknown. */
  private final Map<String, Long> pictures = new LinkedHashMap<>();

  /** The entries of the pictures that were written, by name. */
  private final Map<String, String> picturePaths = new HashMap<>();

  /** The entries of the clips, by name. {@link #pictures} has their dates and previews. */
  private final Map<String, String> clipPaths = new LinkedHashMap<>();

  private final Set<Attachment> documents = new LinkedHashSet<>();
  private long overLimit;

  void add(Picture picture, long seconds) {
    if (pictures.containsKey(picture.getName()) || admit()) {
      pictures.put(picture.getName(), seconds);
      if (picture.hasClip()) {
        String extension = ClipFile.extension(picture.getClip().getSoundOnly());
        clipPaths.put(picture.getName(), "clips/" + picture.getName() + extension);
      }
    }
  }

  void add(long index, long seconds, List<Picture> shown, List<Document> attached) {
    shown.forEach(picture -> add(picture, seconds));
    for (int position = 0; position < attached.size(); position++) {
      if (admit()) {
        documents.add(new Attachment(index, position, attached.get(position).getName()));
      }
    }
  }

  private boolean admit() {
    if (pictures.size() + clipPaths.size() + documents.size() < FILES_MAX) {
      return true;
    }
    overLimit++;
    return false;
  }

  /**
   * Lists a deleted or lost file instead of failing, because no later attempt could include it
   * either.
   */
  void writeTo(ArchiveWriter zip, Archive archive) throws IOException {
    List<String> missing = new ArrayList<>();
    for (String name : pictures.keySet()) {
      Optional<byte[]> picture = archive.source.file(name).map(PictureFile::large);
      if (picture.isPresent()) {
        String path = "pictures/" + name + PictureFile.type(picture.get()).replace("image/", ".");
        picturePaths.put(name, path);
        zip.begin(path, pictures.get(name));
        zip.write(picture.get());
      } else {
        missing.add("pictures/" + name);
      }
    }
    for (String name : List.copyOf(clipPaths.keySet())) {
      if (!writeClip(zip, name, archive.source)) {
        missing.add(clipPaths.remove(name));
      }
    }
    for (Attachment document : List.copyOf(documents)) {
      Optional<Iterator<ByteString>> pieces = archive.document(document.index, document.position);
      if (pieces.isPresent()) {
        zip.begin(document.path());
        while (pieces.get().hasNext()) {
          pieces.get().next().writeTo(zip);
        }
      } else {
        missing.add(document.path());
        documents.remove(document);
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

  /** Returns false if the clip is gone. If only a later part is, its entry ends early. */
  private boolean writeClip(ArchiveWriter zip, String name, ArchiveSource source)
      throws IOException {
    try {
      Optional<Iterator<ByteString>> pieces = source.clip(name).filter(Iterator::hasNext);
      if (pieces.isPresent()) {
        zip.beginUncompressed(clipPaths.get(name), pictures.get(name));
        while (pieces.get().hasNext()) {
          pieces.get().next().writeTo(zip);
        }
      }
      return pieces.isPresent();
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  /** Returns the entry of a picture or of a clip's preview, if {@link #writeTo} has written it. */
  Optional<String> path(Picture picture) {
    return Optional.ofNullable(picturePaths.get(picture.getName()));
  }

  /** Does the same for a clip. */
  Optional<String> clipPath(Picture picture) {
    return Optional.ofNullable(clipPaths.get(picture.getName()));
  }

  /** Does the same for a document. */
  Optional<String> path(long index, int position, Document document) {
    return Optional.of(new Attachment(index, position, document.getName()))
        .filter(documents::contains)
        .map(Attachment::path);
  }

  /** Returns the entries of all written pictures with their dates, newest first. */
  List<Map.Entry<String, Long>> datedPictures() {
    return pictures.entrySet().stream()
        .filter(picture -> picturePaths.containsKey(picture.getKey()))
        .filter(picture -> !clipPaths.containsKey(picture.getKey()))
        .map(picture -> Map.entry(picturePaths.get(picture.getKey()), picture.getValue()))
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .toList();
  }
}
