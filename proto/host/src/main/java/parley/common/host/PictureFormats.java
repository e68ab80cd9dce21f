package parley.common.host;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The picture formats that Parley asks for: in refusals, in help texts, on the page and in the
 * description for apps.
 *
 * <p>WebP is left out on purpose. Hosts read only some WebP files, and a client cannot tell which.
 * The page and most apps convert a format that is not listed.
 */
public final class PictureFormats {
  /** The formats as part of a sentence. It is a constant, so that annotations can use it. */
  public static final String NAMES = "JPEG, PNG or GIF";

  /** The media types of the same formats, such as {@code image/jpeg}. */
  public static final List<String> MEDIA_TYPES =
      Stream.of(NAMES.split(", | or "))
          .map(name -> "image/" + name.toLowerCase(Locale.ROOT))
          .toList();

  private PictureFormats() {}
}
