package parley.common.config;

import java.util.Locale;
import parley.log.CommunitySettings;
import parley.log.CommunitySettings.Joiners;

/**
 * The two settings that keep strangers out of a community, and that a restore must not undo.
 * Immutable.
 *
 * @param closed whether only members read
 */
public record Restriction(boolean closed, Joiners joiners) {
  /** Everybody reads, and anybody joins. */
  public static final Restriction NONE = of(CommunitySettings.OPEN);

  /** Only members read, and only invited people join. */
  public static final Restriction STRICTEST = new Restriction(true, Joiners.INVITED);

  /** Returns the restriction that a community has. */
  public static Restriction of(CommunitySettings settings) {
    return new Restriction(settings.closed(), settings.joiners());
  }

  /** Returns the stricter value of each setting. */
  public Restriction and(Restriction other) {
    return new Restriction(
        closed || other.closed, joiners.compareTo(other.joiners) > 0 ? joiners : other.joiners);
  }

  /** Returns the options of {@code parley community} and {@code parley restore} that set it. */
  public String options() {
    String who =
        joiners == Joiners.ANYBODY ? "" : " --joiners " + joiners.name().toLowerCase(Locale.ROOT);
    return ((closed ? "--readers members" : "") + who).strip();
  }
}
