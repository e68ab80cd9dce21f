package parley.frontend.v1.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.rpc.ErrorInfo;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.List;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Group;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Post;

/** A signed-in user whose calls ask for groups. */
record Person(String name, ParleyClient client) {
  static Person signUp(FakeCluster cluster, String name, int host) {
    return new Person(name, cluster.groupClient(host, "Bearer " + cluster.store().signUp(name)));
  }

  static void assertRefused(ErrorReason reason, Runnable call) {
    StatusRuntimeException error = catchThrowableOfType(StatusRuntimeException.class, call::run);
    assertThat(error).as("the error %s", reason).isNotNull();
    assertThat(StatusProto.fromThrowable(error).getDetailsList())
        .as(error.getMessage())
        .last()
        .satisfies(
            info -> assertThat(info.unpack(ErrorInfo.class).getReason()).isEqualTo(reason.name()));
  }

  /** Calls a method. ME in the request stands for this user's name. */
  <R> R call(MethodDescriptor<?, R> method, String request) {
    return client.call(method, request.replaceAll("\\bME\\b", "'" + name + "'"));
  }

  /** Does the same for the group class5b, which it names in other letters. */
  <R> R inClass(MethodDescriptor<?, R> method, String rest) {
    return call(method, "group: 'Class5B' " + rest);
  }

  Group group() {
    return inClass(ParleyGrpc.getGetGroupMethod(), "");
  }

  boolean add(String member, String rest) {
    return inClass(ParleyGrpc.getSetGroupMemberMethod(), "member: '%s' %s".formatted(member, rest))
        .getChanged();
  }

  boolean remove(String member) {
    return inClass(ParleyGrpc.getRemoveGroupMemberMethod(), "member: '%s'".formatted(member))
        .getChanged();
  }

  /** The text is the request_id, too. */
  Post post(String text, String rest) {
    return inClass(
        ParleyGrpc.getCreateGroupPostMethod(),
        "post { author: ME text: '%s' request_id: '%1$s' %s }".formatted(text, rest));
  }

  long post(String text) {
    return post(text, "").getIndex();
  }

  List<String> texts(String rest) {
    return inClass(ParleyGrpc.getListGroupPostsMethod(), rest).getPostsList().stream()
        .map(Post::getText)
        .toList();
  }

  List<String> deeds() {
    return call(ParleyGrpc.getListDeedsMethod(), "").getDeedsList().stream()
        .map(deed -> deed.getBy() + " " + deed.getText())
        .toList();
  }
}
