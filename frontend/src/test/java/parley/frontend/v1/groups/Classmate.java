package parley.frontend.v1.groups;

import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.settle;
import static parley.proto.v1.ParleyGrpc.getCreateGroupPostMethod;
import static parley.proto.v1.ParleyGrpc.getMarkReadMethod;
import static parley.proto.v1.ParleyGrpc.getRemoveGroupMemberMethod;
import static parley.proto.v1.ParleyGrpc.getSetGroupMemberMethod;
import static parley.proto.v1.ParleyGrpc.getUpdatePostMethod;

import io.grpc.MethodDescriptor;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.ParleyClient.WatchStream;
import parley.frontend.v1.pages.ResumeToken;

/** A signed-in user of a test, whose client sends the header for groups. */
record Classmate(FakeCluster cluster, String name, String token, ParleyClient client) {
  static final String CLASS = "class5b";

  static Classmate signUp(FakeCluster cluster, String name) {
    String token = "Bearer " + cluster.store().signUp(name);
    return new Classmate(cluster, name, token, cluster.groupClient(1, token));
  }

  Classmate at(int host) {
    return new Classmate(cluster, name, token, cluster.groupClient(host, token));
  }

  Classmate withoutHeader() {
    return new Classmate(cluster, name, token, cluster.parleyClient(1, token));
  }

  /** Calls a method whose request names its {@code user}. */
  <R> R call(MethodDescriptor<?, R> method, String rest) {
    return client.call(method, "user: '%s' %s".formatted(name, rest));
  }

  <R> R inClass(MethodDescriptor<?, R> method, String rest) {
    return call(method, "group: '%s' %s".formatted(CLASS, rest));
  }

  void add(Classmate member) {
    inClass(getSetGroupMemberMethod(), "member: '%s'".formatted(member.name));
  }

  void clearNotifications() {
    call(getMarkReadMethod(), "cleared_index: " + cluster.store().index());
  }

  void remove(Classmate member) {
    inClass(getRemoveGroupMemberMethod(), "member: '%s'".formatted(member.name));
  }

  long post(String text) {
    return post(text, "");
  }

  /** Posts to the class, and returns the index. */
  long post(String text, String rest) {
    return client
        .call(
            getCreateGroupPostMethod(),
            "group: '%s' post { author: '%s' text: '%s' request_id: 'at %d' %s }"
                .formatted(CLASS, name, text, cluster.store().index(), rest))
        .getIndex();
  }

  void edit(long post, String text) {
    client.call(
        getUpdatePostMethod(), "author: '%s' index: %d text: '%s'".formatted(name, post, text));
  }

  WatchStream watch(String rest) {
    WatchStream stream = client.watch("user: '%s' %s".formatted(name, rest));
    runUntil(() -> !stream.received().isEmpty());
    settle();
    return stream;
  }

  /** Opens a stream with the user's own posts, after an index. */
  WatchStream resume(long index) {
    return watch("with_own: true cursor: '%s'".formatted(ResumeToken.CURSOR.of(0, index)));
  }
}
