package parley.common;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.DynamicMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import parley.proto.v1.CreateUserRequest;
import parley.proto.v1.ParleyGrpc;

/** A new field that looks like a secret must be known as one, or be listed here. */
class SecretsTest {
  private static final ServiceDescriptor SERVICE =
      CreateUserRequest.getDescriptor().getFile().findServiceByName("Parley");

  private static final Set<String> HARMLESS =
      Set.of("page_token", "next_page_token", "token_id", "passkey_domain");

  @Test
  void everySecretOfARequestIsSeen() {
    for (MethodDescriptor method : SERVICE.getMethods()) {
      Descriptor request = method.getInputType();
      assertThat(Secrets.areInRequest(DynamicMessage.getDefaultInstance(request))).isFalse();
      for (FieldDescriptor field : suspects(request, new HashSet<>())) {
        assertThat(method.isClientStreaming() || method.isServerStreaming())
            .as("%s is in a stream", field)
            .isFalse();
        assertThat(field.getContainingType()).as("the holder of %s", field).isEqualTo(request);
        var filled = DynamicMessage.newBuilder(request).setField(field, "x").build();
        assertThat(Secrets.areInRequest(filled)).as(field.getFullName()).isTrue();
      }
    }
  }

  @Test
  void everySecretOfAReplyIsSeen() {
    for (var method : ParleyGrpc.getServiceDescriptor().getMethods()) {
      Descriptor reply = SERVICE.findMethodByName(method.getBareMethodName()).getOutputType();
      List<FieldDescriptor> suspects = suspects(reply, new HashSet<>());
      assertThat(Secrets.areInReply(method))
          .as("%s returns %s", method.getBareMethodName(), suspects)
          .isEqualTo(!suspects.isEmpty());
    }
  }

  private static List<FieldDescriptor> suspects(Descriptor message, Set<Descriptor> seen) {
    if (!seen.add(message)) {
      return List.of();
    }
    return message.getFields().stream()
        .flatMap(field ->
            switch (field.getJavaType()) {
              case MESSAGE -> suspects(field.getMessageType(), seen).stream();
              case STRING, BYTE_STRING -> Stream.of(field).filter(SecretsTest::isSuspect);
              default -> Stream.<FieldDescriptor>empty();
            })
        .toList();
  }

  private static boolean isSuspect(FieldDescriptor field) {
    return field.getName().matches(".*(password|token|secret|ticket|passkey|code|invitation).*")
        && !HARMLESS.contains(field.getName());
  }
}
