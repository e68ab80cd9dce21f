package parley.common.config;

import java.util.Locale;

/**
 * The {@code clips.*} settings of {@code parley.conf}, for videos and sound files.
 *
 * @param mode clips: whether this host converts uploads, and how
 * @param videoSecondsMax clips.video.seconds.max: the longest video
 * @param soundSecondsMax clips.sound.seconds.max: the longest sound file
 * @param uploadMbMax clips.upload.mb.max: the largest original
 */
public record ClipSettings(Mode mode, int videoSecondsMax, int soundSecondsMax, int uploadMbMax) {
  /** The values of the setting {@code clips}. */
  public enum Mode {
    /** Converts only in a sandbox. */
    YES,
    /** Converts without a sandbox if the system allows none. */
    UNCONFINED,
    NO;

    /** Returns the value in the syntax of the file. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static ClipSettings read(Settings.Keys keys) throws ConfigException {
    return new ClipSettings(
        Mode.valueOf(keys.word("clips", "yes", "unconfined", "no").toUpperCase(Locale.ROOT)),
        keys.number("clips.video.seconds.max", 180, 1, 600),
        keys.number("clips.sound.seconds.max", 600, 1, 7_200),
        keys.number("clips.upload.mb.max", 300, 1, 2_000));
  }

  /** Returns the size of the largest original, in bytes. */
  public long uploadBytesMax() {
    return (long) uploadMbMax << 20;
  }
}
