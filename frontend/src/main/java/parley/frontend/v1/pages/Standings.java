package parley.frontend.v1.pages;

import java.util.Optional;
import parley.frontend.call.InvalidInput;
import parley.proto.v1.Standing;

/** Converts standings between {@code parley.v1} and the log. */
public final class Standings {
  private Standings() {}

  /** Converts a standing of the log. */
  public static Standing encode(parley.log.Standing standing) {
    return switch (standing) {
      case MEMBER -> Standing.MEMBER;
      case WAITING -> Standing.WAITING;
      case SUSPENDED -> Standing.SUSPENDED;
      case ADMINISTRATOR -> Standing.ADMINISTRATOR;
    };
  }

  /** Converts the field {@code standing} of a request; empty if the request has none. */
  public static Optional<parley.log.Standing> read(Standing standing) {
    return switch (standing) {
      case STANDING_UNSPECIFIED -> Optional.empty();
      case MEMBER -> Optional.of(parley.log.Standing.MEMBER);
      case WAITING -> Optional.of(parley.log.Standing.WAITING);
      case SUSPENDED -> Optional.of(parley.log.Standing.SUSPENDED);
      case ADMINISTRATOR -> Optional.of(parley.log.Standing.ADMINISTRATOR);
      case UNRECOGNIZED ->
          throw new InvalidInput(
              "standing", "the standing can be MEMBER, WAITING, SUSPENDED or ADMINISTRATOR");
    };
  }
}
