package parley.client.cli.shared;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the number of a rule. Its error says where to find the numbers. */
public final class RuleNumber implements ITypeConverter<Integer> {

  @Override
  public Integer convert(String text) {
    if (text.matches("[1-9]\\d{0,8}")) {
      return Integer.valueOf(text);
    }
    throw new TypeConversionException(
        "'%s' is not the number of a rule; 'parley community' shows the rules".formatted(text));
  }
}
