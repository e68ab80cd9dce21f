package parley.frontend.v1.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import parley.frontend.notifications.NotificationKind;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.log.GroupRef;
import parley.log.SheetCommands.SheetWork;
import parley.proto.store.SheetAction;
import parley.proto.store.SheetAction.KindCase;
import parley.proto.v1.Notification.Kind;
import parley.proto.v1.WatchHomeTimelineRequest;

/** No kind of notification lacks a mapping, or reaches a client that cannot show it. */
class NotificationKindTest {
  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"KIND_UNSPECIFIED", "UNRECOGNIZED"})
  void eachKindHasARowAndCanBeNamed(Kind kind) {
    var request = WatchHomeTimelineRequest.newBuilder().addKnownKinds(kind.name()).build();
    assertThat(KnownKinds.of(request).kinds()).contains(kind);
  }

  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"CLOSE", "RELEASE", "LIMITS", "KIND_NOT_SET"})
  void eachStepThatNotifiesHasARow(KindCase kind) {
    var field = SheetAction.getDescriptor().findFieldByNumber(kind.getNumber());
    SheetAction.Builder action = SheetAction.newBuilder();
    action.setField(field, action.getField(field));
    Posting step =
        Posting.other(2, GroupRef.NONE, new SheetWork("ann", 1, action, 0), Optional.empty());
    assertThat(NotificationKind.of(step, "bob").kind().name()).matches("(SHEET|SERIES)_.*");
  }

  @Test
  void releasedClientsGetNoNewKind() {
    assertThat(KnownKinds.of(WatchHomeTimelineRequest.getDefaultInstance()).kinds())
        .containsExactlyInAnyOrder(
            Kind.REPLY,
            Kind.MENTION,
            Kind.LIKED,
            Kind.BOOSTED,
            Kind.FOLLOWED,
            Kind.FOLLOW_REQUEST,
            Kind.WAITS,
            Kind.REPORTED,
            Kind.MODERATED,
            Kind.SECOND_FACTORS_RESET,
            Kind.GROUP_REQUEST,
            Kind.GROUP_JOINED,
            Kind.MESSAGE);
  }

  /** The web UI has a view for messages, and gets quotes as mentions. */
  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"KIND_UNSPECIFIED", "UNRECOGNIZED", "MESSAGE", "QUOTED"})
  void theWebUiAsksForEachKindAndWordsIt(Kind kind) throws IOException {
    assertThat(script("features/notification/lines.js"))
        .containsAnyOf("'" + kind + "'", " " + kind + ":");
    if (NotificationKind.of(kind).is(NotificationKind.Trait.ON_REQUEST)) {
      assertThat(script("store/inbox.js")).contains("'" + kind + "'");
    }
  }

  private static String script(String path) throws IOException {
    return Resources.toString(
        Resources.getResource("parley/frontend/web/" + path), StandardCharsets.UTF_8);
  }
}
