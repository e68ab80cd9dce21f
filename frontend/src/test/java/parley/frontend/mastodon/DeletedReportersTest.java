package parley.frontend.mastodon;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import java.util.List;
import org.junit.jupiter.api.Test;
import parley.log.Command;
import parley.log.Standing;

/** An administrator sees who wrote a report, also after the reporter was deleted. */
class DeletedReportersTest extends MastodonTest {
  @Test
  void groupedNotificationsKeepDeletedReportersApart() throws Exception {
    cluster.store().setStanding("alice", Standing.ADMINISTRATOR);
    for (String reporter : List.of("carol", "dora")) {
      json(newUser(reporter), "POST /api/v1/reports?account_id=2");
      cluster.store().commitDeed(new Command.RemoveUser(reporter), 0);
    }

    JsonElement accounts =
        json(alice, "GET /api/v2/notifications").getAsJsonObject().get("accounts");

    assertThat(fieldsOfEach(accounts, "username")).containsExactly("dora", "carol");
    for (String id : fieldsOfEach(accounts, "id")) {
      assertThat(refusal(as(alice, "GET /api/v1/accounts/" + id)))
          .isEqualTo("404 Record not found");
    }
  }
}
