package parley.frontend.v1.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.frontend.fake.FakeCluster;
import parley.log.EntryCodec;

/** No header or field enters the log before all hosts can erase it. */
class ProfileUpgradeTest {
  @AutoClose private final FakeCluster cluster = new FakeCluster();

  private String update(String body) throws Exception {
    return cluster
        .browser(1)
        .send("PATCH /v1/users/ann", body.replace('\'', '"'), "content-type", "application/json")
        .body();
  }

  @Test
  void onlyTheNewPartsWaitForTheUpgrade() throws Exception {
    cluster.store().setFormat(EntryCodec.PROTECTED_FORMAT - 1);
    cluster.store().createUsers("ann");

    assertThat(update("{'fields': {'items': [{'name': 'Room'}]}}")).contains("UPGRADE_PENDING");
    assertThat(update("{'header': 1}")).contains("UPGRADE_PENDING");
    assertThat(update("{'about': 'Tea', 'header': 0, 'fields': {}}")).contains("Tea");
  }
}
