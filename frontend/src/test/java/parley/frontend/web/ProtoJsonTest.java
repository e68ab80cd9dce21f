package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.User;
import parley.testing.Sampled;

/** The frontend's JSON equals that of protobuf's own printer. */
class ProtoJsonTest {
  private static final JsonFormat.Printer REFERENCE =
      JsonFormat.printer().alwaysPrintFieldsWithNoPresence();

  /** A post may quote a post, so a draw needs a bound. */
  private static final int DEPTH_MAX = 8;

  private final Random random = new Random(1);

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  @Sampled
  void eachMessageOfTheInterfaceIsPrintedAsProtobufDoes(int draws) throws Exception {
    for (Descriptor type : User.getDescriptor().getFile().getMessageTypes()) {
      for (int i = 0; i < draws; i++) {
        Message drawn = draw(type, 0);
        assertSame(drawn);
        if (type.equals(ListPostsResponse.getDescriptor())) {
          assertSame(ListPostsResponse.parseFrom(drawn.toByteString()));
        }
      }
    }
  }

  @Test
  void anEmojiSurvivesAtEachBoundaryOfThePrintersBuffers() throws Exception {
    for (String start : List.of("", "x")) {
      assertSame(User.newBuilder().setAbout(start + "🍵".repeat(9_000)).build());
    }
  }

  private static void assertSame(Message message) throws Exception {
    assertThat(JsonParser.parseString(JsonMessages.print(message)))
        .hasToString(JsonParser.parseString(REFERENCE.print(message)).toString());
  }

  private Message draw(Descriptor type, int depth) {
    if (type.equals(Timestamp.getDescriptor())) {
      return Timestamp.newBuilder()
          .setSeconds(
              random.nextLong(Timestamps.MIN_VALUE.getSeconds(), Timestamps.MAX_VALUE.getSeconds()))
          .setNanos(random.nextInt(1_000) * List.of(0, 1, 1_000, 1_000_000).get(random.nextInt(4)))
          .build();
    }
    Message.Builder message = DynamicMessage.newBuilder(type);
    for (FieldDescriptor field : type.getFields()) {
      for (int count = depth < DEPTH_MAX ? random.nextInt(3) : 0; count > 0; count--) {
        if (field.isRepeated()) {
          message.addRepeatedField(field, value(field, depth));
        } else {
          message.setField(field, value(field, depth));
        }
      }
    }
    return message.build();
  }

  private Object value(FieldDescriptor field, int depth) {
    return switch (field.getJavaType()) {
      case INT -> random.nextInt();
      case LONG -> random.nextLong();
      case FLOAT -> random.nextFloat();
      case DOUBLE -> random.nextDouble();
      case BOOLEAN -> random.nextBoolean();
      case STRING -> "\"\\\n\0<é東🍵" + random.nextInt();
      case BYTE_STRING -> ByteString.copyFromUtf8("ÿ?>".repeat(random.nextInt(50)));
      case ENUM ->
          field
              .getEnumType()
              .getValues()
              .get(random.nextInt(field.getEnumType().getValues().size()));
      case MESSAGE -> draw(field.getMessageType(), depth + 1);
    };
  }
}
