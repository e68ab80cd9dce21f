package parley.acceptance.scenarios;

import org.junit.jupiter.api.BeforeEach;

/** A school's office and teachers use email and retention, on phones. */
@SingleHost.WithMail
class SchoolIT extends SingleHost implements EmailAddresses, MailInvitations, RetentionRules {
  @BeforeEach
  void closeTheCommunity() throws Exception {
    PATIENCE.await(
        "email is on",
        () -> send(request(1, "/v1/community")).body().contains("\"sendsEmail\":true"));
    operate(
        "PATCH",
        "/v1/community",
        "{'readers': 'MEMBERS', 'joiners': 'INVITED', 'name': 'Hill School'}");
  }
}
