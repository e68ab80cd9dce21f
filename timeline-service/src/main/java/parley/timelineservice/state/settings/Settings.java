package parley.timelineservice.state.settings;

import java.util.Map;
import java.util.TreeMap;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.timelineservice.state.core.Effect;
import parley.timelineservice.state.core.InForce;

/**
 * The community's settings, its assets and its last restore, which all follow from entries in
 * force. The replica's loop changes them, and any thread may read them meanwhile.
 */
public final class Settings {
  /**
   * The settings in force.
   *
   * @param index that of their command; 0 if there is none
   */
  public record Current(CommunitySettings settings, long index) {}

  /** The command of an asset, with its index and its cluster time. */
  public record StoredAsset(long index, long timeMs, Command.SetAsset command) {}

  private final Map<Integer, StoredAsset> assets = new TreeMap<>();
  private volatile Current current = new Current(CommunitySettings.OPEN, 0);
  private volatile LastRestore lastRestore = LastRestore.NONE;

  public Settings(InForce inForce) {
    inForce
        .on(
            Command.SetCommunity.class,
            (set, at) -> {
              current = new Current(set.settings(), at.index());
              return Effect.LASTING;
            })
        .on(
            Command.SetAsset.class,
            (set, at) -> add(new StoredAsset(at.index(), at.entry().deed().timeMs(), set)))
        .on(
            Command.NoteRestore.class,
            (note, at) -> {
              lastRestore = new LastRestore(at.index(), at.entry().deed().timeMs(), note);
              return Effect.LASTING;
            })
        .on(
            Command.SignOutEverybody.class,
            (step, at) -> {
              lastRestore = lastRestore.after(at.index(), step);
              return Effect.LASTING;
            });
  }

  public Current current() {
    return current;
  }

  public CommunitySettings values() {
    return current.settings();
  }

  /** Returns whether only members read. */
  public boolean isClosed() {
    return values().closed();
  }

  public LastRestore lastRestore() {
    return lastRestore;
  }

  /** Returns the newest version of each asset, by its kind. */
  public synchronized Map<Integer, StoredAsset> assets() {
    return new TreeMap<>(assets);
  }

  private synchronized Effect add(StoredAsset asset) {
    assets.put(asset.command().kind(), asset);
    return Effect.lasting(asset.command().bytes());
  }
}
