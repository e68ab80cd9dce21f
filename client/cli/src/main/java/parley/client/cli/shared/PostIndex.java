package parley.client.cli.shared;

import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the index of a post. Its error explains what an index is. */
public final class PostIndex implements ITypeConverter<Long> {

  private static final Pattern INDEX = Pattern.compile("[1-9]\\d{0,17}");

  public static boolean isIndex(String text) {
    return INDEX.matcher(text).matches();
  }

  @Override
  public Long convert(String text) {
    if (isIndex(text)) {
      return Long.valueOf(text);
    }
    throw new TypeConversionException(
        "'%s' is not the index of a post, which is a number such as 4711; 'parley timeline -i' shows it"
            .formatted(text));
  }
}
