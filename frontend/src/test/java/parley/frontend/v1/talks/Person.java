package parley.frontend.v1.talks;

import static parley.proto.v1.ParleyGrpc.getDeleteMessageMethod;
import static parley.proto.v1.ParleyGrpc.getLeaveTalkMethod;
import static parley.proto.v1.ParleyGrpc.getListMessagesMethod;
import static parley.proto.v1.ParleyGrpc.getListTalksMethod;
import static parley.proto.v1.ParleyGrpc.getMarkReadMethod;
import static parley.proto.v1.ParleyGrpc.getSendMessageMethod;

import io.grpc.MethodDescriptor;
import java.util.List;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.ParleyClient;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.Talk;
import parley.proto.v1.TalkMessage;

/** A user of a test who has signed in, and makes calls in this own name. */
record Person(String name, ParleyClient client) {
  static Person signUp(FakeCluster cluster, String name, int host) {
    return new Person(name, cluster.parleyClient(host, "Bearer " + cluster.store().signUp(name)));
  }

  /** Calls a method whose request names its {@code user}. */
  <R> R call(MethodDescriptor<?, R> method, String rest) {
    return client.call(method, "user: '%s' %s".formatted(name, rest));
  }

  TalkMessage send(String rest) {
    return client.call(getSendMessageMethod(), "author: '%s' %s".formatted(name, rest));
  }

  /** Writes to people. The text is the request_id, too. */
  TalkMessage write(String text, String... people) {
    return send(
        "text: '%s' request_id: '%1$s' people: ['%s']".formatted(text, String.join("','", people)));
  }

  /** Writes in a talk. The text is the request_id, too. */
  TalkMessage write(String text, long talk) {
    return send("text: '%s' request_id: '%1$s' talk: %d".formatted(text, talk));
  }

  List<Talk> talks() {
    return call(getListTalksMethod(), "").getTalksList();
  }

  ListMessagesResponse read(long talk) {
    return call(getListMessagesMethod(), "talk: " + talk);
  }

  List<String> texts(long talk) {
    return read(talk).getMessagesList().stream().map(TalkMessage::getText).toList();
  }

  void markRead(TalkMessage message) {
    call(
        getMarkReadMethod(),
        "talk: %d talk_index: %d".formatted(message.getTalk(), message.getIndex()));
  }

  void leave(long talk) {
    call(getLeaveTalkMethod(), "talk: " + talk);
  }

  void delete(TalkMessage message) {
    client.call(
        getDeleteMessageMethod(),
        "author: '%s' index: %d".formatted(message.getAuthor(), message.getIndex()));
  }
}
