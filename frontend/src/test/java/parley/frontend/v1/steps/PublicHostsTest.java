package parley.frontend.v1.steps;

import static io.grpc.Status.Code.FAILED_PRECONDITION;
import static org.assertj.core.api.Assertions.assertThat;
import static parley.proto.v1.ParleyGrpc.getAddInvitationsMethod;
import static parley.proto.v1.ParleyGrpc.getCreateUserMethod;
import static parley.proto.v1.ParleyGrpc.getGetClusterMethod;
import static parley.proto.v1.ParleyGrpc.getUpdateCommunityMethod;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import parley.common.host.KeyMode;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.Identity;
import parley.proto.v1.ParleyGrpc;

/** Hosts on several machines without a cluster key accept nothing private, and say so. */
class PublicHostsTest {
  @AutoClose private final FakeCluster cluster = FakeCluster.withoutKey(KeyMode.PUBLIC);
  private final ParleyClient stranger = cluster.parleyClient(1);
  private final ParleyClient operator = cluster.operator(1);

  @Test
  void everyFieldForAPasswordIsRefusedWithTheMissingStep() {
    stranger.createUsers("ann");
    long index = cluster.store().index();
    List<String> refused = new ArrayList<>();
    for (MethodDescriptor<?, ?> method : ParleyGrpc.getServiceDescriptor().getMethods()) {
      Message empty = (Message) ParleyClient.request(method, "");
      for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
        if (field.getName().contains("password")
            && field.getType() == FieldDescriptor.Type.STRING) {
          requireRefusal(() -> operator.call(method, field.getName() + ": 'long enough'"));
          refused.add(method.getBareMethodName());
        }
      }
    }

    assertThat(refused).contains("CreateUser", "SetPassword", "SignIn");
    requireRefusal(
        () -> stranger.call(getCreateUserMethod(), "name: 'ben' password: 'long enough'"));
    assertThat(cluster.store().index()).isEqualTo(index);
  }

  @Test
  void communityCannotBeRestrictedAndInvitesNobody() {
    for (String change : List.of("readers: MEMBERS", "joiners: APPROVED", "joiners: INVITED")) {
      requireRefusal(() -> operator.call(getUpdateCommunityMethod(), change));
    }
    stranger.createUsers("ann");
    requireRefusal(() -> operator.call(getAddInvitationsMethod(), ""));
    requireRefusal(() -> operator.call(getAddInvitationsMethod(), "for_user: 'ann'"));

    assertThat(operator.call(getUpdateCommunityMethod(), "name: 'Ours'").getName())
        .isEqualTo("Ours");
    assertThat(stranger.post("ann", "Hello", "1").getText()).isEqualTo("Hello");
  }

  @Test
  void accountWithSingleSignOnIsRefused() {
    Identity identity = new Identity(ByteString.copyFrom(new byte[32]));
    Command join = Command.CreateUser.linked("ann", new Command.Profile("", ""), identity);

    assertThat(PublicHosts.refuse(join)).isTrue();
  }

  @Test
  void statusSaysWhatTheHostsAreAndALaboratoryAcceptsPasswords() {
    assertThat(stranger.call(getGetClusterMethod(), "").getKeyNotice())
        .contains("everything is public", "parley certs");

    try (FakeCluster laboratory = FakeCluster.withoutKey(KeyMode.LABORATORY)) {
      ParleyClient user = laboratory.parleyClient(1);
      user.call(getCreateUserMethod(), "name: 'ann' password: 'long enough'");
      assertThat(user.call(getGetClusterMethod(), "").getKeyNotice())
          .contains("every user of this machine");
      assertThat(
              laboratory.operator(1).call(ParleyGrpc.getGetCommunityMethod(), "").getWarningsList())
          .last()
          .asString()
          .contains("every user of this machine", "parley certs");
    }
  }

  private static void requireRefusal(Runnable call) {
    ParleyClient.assertRefused(FAILED_PRECONDITION, "parley certs", call);
  }
}
