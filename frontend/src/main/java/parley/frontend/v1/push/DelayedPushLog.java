package parley.frontend.v1.push;

import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.Requester;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.log.Command;
import parley.log.RecordKind;
import parley.log.StoredValues;
import parley.proto.records.DelayedPushes;

/**
 * Stores how far delayed devices have come, so that the mark can pass their notifications and the
 * next primary still sends them. Only users with such a device have a record. Owned by the loop.
 *
 * @param isOn whether the shift goes on
 */
record DelayedPushLog(FrontendServices services, BooleanSupplier isOn) {
  private static final RecordKind KIND = RecordKind.DELAYED_PUSHES;

  /** Reads the records of all users after this name, and then continues. */
  void readAfter(String name, BiConsumer<String, DelayedPushes> each, Runnable then) {
    services.ask(
        Reader.HOST,
        Queries.recordPage(KIND, 0, name),
        Requester.essential(isOn),
        page -> {
          page.byOwner()
              .forEach((user, stored) ->
                  each.accept(
                      user, StoredValues.decode(DelayedPushes.parser(), stored.getValue())));
          page.resumeAfter().ifPresentOrElse(last -> readAfter(last, each, then), then);
        });
  }

  /**
   * Brings a user's record up to date, and continues when that is committed. A retry that fails
   * again changes nothing, and so writes nothing.
   *
   * @param upTo the index up to which the user's round has read
   */
  void save(String user, Devices devices, long upTo, Runnable then) {
    DelayedPushes delayed = devices.delayedAt(upTo);
    if (devices.isSaved(delayed) || !services.writer().hasFormat(KIND.format())) {
      then.run();
      return;
    }
    Command write =
        delayed.getDevicesCount() == 0
            ? KIND.drop(user, 0, Command.RecordWrite.ANY)
            : KIND.put(user, 0, delayed.toByteString(), Command.RecordWrite.ANY);
    // The log refuses it only for a user who gets no notifications any more.
    devices.onSaved(delayed);
    services
        .writer()
        .send(
            Write.of(write).by(Principal.OPERATOR),
            Requester.essential(isOn),
            result -> then.run());
  }
}
