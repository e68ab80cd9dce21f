package parley.frontend.v1.pages;

import java.util.OptionalInt;
import java.util.function.Consumer;
import parley.frontend.call.AccessControl;
import parley.frontend.call.PendingCall;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;

/**
 * The user for whom posts are shown.
 *
 * @param id the user's id, from 0; -1 for nobody
 * @param mayActAs whether the caller may act in the user's name, and so see bookmarks and mutes
 */
public record Viewer(String name, int id, boolean mayActAs) {
  public static final Viewer NOBODY = new Viewer("", -1, false);

  /** Returns who reads for this viewer: the caller, without what the viewer has muted. */
  public Reader reader(PendingCall call) {
    return call.reader().withoutMutedBy(mayActAs ? name : "");
  }

  /** Continues with the user of this name, or with nobody if there is no such user. */
  public static void find(PendingCall call, String name, Consumer<Viewer> then) {
    if (name.isEmpty()) {
      then.accept(NOBODY);
      return;
    }
    AccessControl access = call.services().access();
    OptionalInt id = access.provenId(call.caller(), name);
    if (id.isPresent()) {
      then.accept(new Viewer(name, id.getAsInt(), true));
      return;
    }
    Consumer<PrivateAccount> found =
        account ->
            then.accept(
                new Viewer(name, account.id(), access.admits(call.caller(), name, account)));
    access.read(name, call, found, () -> then.accept(NOBODY));
  }

  /** Returns the user of this name, or nobody if there is no such user. */
  public static Viewer find(Call call, String name) {
    return call.await(then -> find(call, name, then));
  }
}
