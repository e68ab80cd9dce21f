package parley.timelineservice.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import parley.timelineservice.traces.BrokenCore;
import parley.timelineservice.traces.Mutation;

/** All replicas have the community that the design describes, and the runs notice if they don't. */
class CommunityRandomTest {

  @Test
  void replicasAgreeWithADumbReadingOfTheDesign() {
    CommunityRuns runs = new CommunityRuns();
    assertThat(runs.get()).isEmpty();
    assertThat(runs.seen)
        .contains("CreateUser NOT_INVITED", "CreateUser USER_EXISTS", "RemoveUser DONE")
        .contains("SetCommunity DONE", "SetCommunity OUT_OF_SEQUENCE", "SetStanding DONE")
        .contains("AddLinks DONE", "AddLinks ALREADY_POSTED", "RemoveLinks DONE")
        .contains("SetPassword NOT_INVITED", "Block DONE", "Report DONE", "CloseReport DONE")
        .contains("SetJoinReason DONE", "UseLink DONE", "UseLink NOT_INVITED");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a link is not counted | a link works | Invitations.java \
            | link.used() + 1, usedBy, usedUp, false | link.used(), usedBy, false, false
          an index is dropped too early | after a restart | InvitationRules.java \
            | ? without(List.of(one)) \
            | ? without(List.of(one)) : true ? join(at.inForce(), ended(at.index()))
          old removals free names | USER_REMOVED | AccountErasure.java \
            | at.format() >= EntryCodec.SAFEGUARD_FORMAT && | ''
          blocks hold one way | is hidden | Visibility.java \
            | return hasBlocks && community.blocks().since(author, user) != 0; | return false;
          """)
  @Tag("exhaustive")
  void brokenVariantIsNoticed(String what, String check, String source, String from, String to)
      throws Exception {
    Mutation mutation = new Mutation("", what, List.of(new Mutation.Change(source, from, to)));
    assertThat(new BrokenCore(mutation).run(CommunityRuns.class)).asString().contains(check);
  }
}
