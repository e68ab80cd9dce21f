package parley.common.host;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.stream.Stream;
import parley.common.config.ClosedMarker;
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

  /**
   * Returns what a host's marker has recorded. If the file does not say it, as up to release 1.5,
   * nobody gets in without an administrator.
   */
  public static Restriction read(ClosedMarker marker) throws IOException {
    if (Files.notExists(marker.path())) {
      return NONE;
    }
    String text = marker.text();
    return Stream.of(Joiners.values())
        .flatMap(who -> Stream.of(new Restriction(true, who), new Restriction(false, who)))
        .filter(each -> !text.isEmpty() && each.options().equals(text))
        .findAny()
        .orElse(new Restriction(true, Joiners.APPROVED));
  }

  /** Records it in a host's marker. Without a restriction, there is no marker. */
  public void writeTo(ClosedMarker marker) throws IOException {
    if (equals(NONE)) {
      Files.deleteIfExists(marker.path());
    } else {
      marker.write(options());
    }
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
