package parley.client.cli.shared;

import parley.common.terminal.Terminals;
import picocli.CommandLine.Help.Ansi;

/** Adds colours on a terminal. Adds none elsewhere, or if the variable NO_COLOR is set. */
public enum Style {
  PLAIN {
    @Override
    String sequence(String codes, String text) {
      return text;
    }
  },

  COLOURED {
    @Override
    String sequence(String codes, String text) {
      return "\u001b[" + codes + "m" + text + "\u001b[0m";
    }
  };

  /** Returns the style for standard output. */
  public static Style ofOut() {
    String noColour = System.getenv("NO_COLOR");
    return Terminals.isOut() && (noColour == null || noColour.isEmpty()) ? COLOURED : PLAIN;
  }

  /** Returns the style for help texts. */
  public Ansi ansi() {
    return this == COLOURED ? Ansi.ON : Ansi.OFF;
  }

  public String strong(String text) {
    return sequence("1", text);
  }

  public String faint(String text) {
    return sequence("2", text);
  }

  public String bad(String text) {
    return sequence("31", text);
  }

  /** Uses the 256-color palette, because themes change the basic colors. */
  public String blackOnWhite(String text) {
    return sequence("38;5;16;48;5;231", text);
  }

  abstract String sequence(String codes, String text);
}
