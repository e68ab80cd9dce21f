package parley.common.config;

/** A text that no log may show, so its {@code toString} leaves it out. */
public record Secret(String text) {

  /** Returns whether there is no secret. */
  public boolean isEmpty() {
    return text.isEmpty();
  }

  @Override
  public String toString() {
    return isEmpty() ? "" : "(left out)";
  }
}
