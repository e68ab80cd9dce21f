package parley.streams;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import parley.proto.v1.Post;
import parley.proto.v1.TalkMessage;
import parley.proto.v1.WatchHomeTimelineResponse;

/** Walks the schema of live events, and puts awkward values into each field that it finds. */
final class AwkwardEvents {
  /** An event with one awkward value, and the ordinary post that follows it. */
  record Case(String field, WatchHomeTimelineResponse event, WatchHomeTimelineResponse next) {}

  private static final List<String> CHARACTERS =
      Stream.of(
              IntStream.rangeClosed(0, 0x20), // C0 controls, with CR and LF
              IntStream.rangeClosed(0x7F, 0xA0), // C1 controls, with NEL
              IntStream.rangeClosed(0x200B, 0x200F), // joiners and direction marks
              IntStream.rangeClosed(0x2028, 0x202E), // separators and direction overrides
              IntStream.rangeClosed(0x2066, 0x2069), // direction isolates
              IntStream.of(0xFDD0, 0xFDEF, 0xFFFE, 0xFFFF, 0x1FFFE, 0x10FFFF), // noncharacters
              IntStream.of(0x61C, 0x301, 0xE000, 0xFEFF, 0xFFFD, 0x1F375, 0xE0001))
          .flatMap(codes -> codes.mapToObj(Character::toString))
          .toList();

  /** These mean something in a stream, JSON, HTML, an address, a selector or a translation. */
  private static final List<String> SYNTAX =
      List.of(
          "\n\nevent: lost\ndata: {}\n\n",
          "\r\nid: 0\r\n",
          "\u2028data: x",
          "\\\u2029",
          "\\u2028",
          "\"]}",
          "</script>",
          "%",
          " https://[ ",
          " #\u200D @. ",
          "{count, plural",
          "__proto__");

  /** The highest value of {@code text.bytes.max}, which limits a text and its warning. */
  private static final int TEXT_BYTES_MAX = 65_536;

  /** Names, options, descriptions and addresses all have lower limits. */
  private static final int OTHER_BYTES_MAX = 8_192;

  private static final Timestamp NOW = Timestamps.fromSeconds(1_767_225_600);

  /** No member writes these. They say where an event or a change belongs. */
  private static final List<String> POSITIONS =
      List.of("cursor", "post.index", "post.boost.index", "post.poll.sheet.changes.option");

  private final Random random;
  private final List<Case> cases = new ArrayList<>();
  private long index;

  private AwkwardEvents(long seed) {
    random = new Random(seed);
  }

  static List<Case> draw(long seed) {
    AwkwardEvents events = new AwkwardEvents(seed);
    WatchHomeTimelineResponse.getDescriptor().getFields().forEach(it -> events.walk(List.of(it)));
    return events.cases;
  }

  private void walk(List<FieldDescriptor> path) {
    FieldDescriptor field = path.get(path.size() - 1);
    String name = path.stream().map(FieldDescriptor::getName).collect(Collectors.joining("."));
    if (!isScalar(field)) {
      // A post may quote a post, so a path takes each field only once.
      for (FieldDescriptor inner : field.getMessageType().getFields()) {
        if (!path.contains(inner)) {
          walk(Stream.concat(path.stream(), Stream.of(inner)).toList());
        }
      }
    } else if (!POSITIONS.contains(name)) {
      for (Object value : awkwardValues(field)) {
        WatchHomeTimelineResponse.Builder event = nextEvent();
        put(event, path, value);
        WatchHomeTimelineResponse.Builder next = nextEvent();
        fill(next.getPostBuilder());
        next.getPostBuilder().setText("after " + name);
        cases.add(new Case(name, event.build(), next.build()));
      }
    }
  }

  private WatchHomeTimelineResponse.Builder nextEvent() {
    return WatchHomeTimelineResponse.newBuilder().setCursor("c1.0." + Long.toString(++index, 36));
  }

  private static boolean isScalar(FieldDescriptor field) {
    return field.getJavaType() != FieldDescriptor.JavaType.MESSAGE || isTime(field);
  }

  private static boolean isTime(FieldDescriptor field) {
    return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
        && field.getMessageType().equals(Timestamp.getDescriptor());
  }

  private List<?> awkwardValues(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case STRING -> awkwardTexts(field);
      case BYTE_STRING -> awkwardTexts(field).stream().map(ByteString::copyFromUtf8).toList();
      case MESSAGE -> List.of(Timestamps.MIN_VALUE, Timestamps.MAX_VALUE);
      case INT -> List.of(Integer.MAX_VALUE);
      case LONG -> List.of(Long.MAX_VALUE);
      case FLOAT -> List.of(Float.MAX_VALUE);
      case DOUBLE -> List.of(Double.MAX_VALUE);
      case BOOLEAN -> List.of(true);
      case ENUM -> field.getEnumType().getValues();
    };
  }

  /** Returns one piece alone, all pieces, and the longest text. */
  private List<String> awkwardTexts(FieldDescriptor field) {
    List<String> pieces = new ArrayList<>(CHARACTERS);
    pieces.addAll(SYNTAX);
    Collections.shuffle(pieces, random);
    String filler = pieces.get(1);
    int bytes = field.getName().matches("text|warning") ? TEXT_BYTES_MAX : OTHER_BYTES_MAX;
    int times = bytes / ByteString.copyFromUtf8(filler).size();
    return List.of(pieces.get(0), String.join("", pieces), filler.repeat(times));
  }

  private void put(Message.Builder message, List<FieldDescriptor> path, Object value) {
    FieldDescriptor field = path.get(0);
    Object content = value;
    if (path.size() > 1) {
      Message.Builder inner = message.newBuilderForField(field);
      fill(inner);
      put(inner, path.subList(1, path.size()), value);
      content = inner.build();
    }
    message.setField(field, field.isRepeated() ? List.of(content) : content);
  }

  /** Sets what a host always sends, so that a client gets as far as the awkward value. */
  private void fill(Message.Builder message) {
    if (message instanceof Post.Builder post) {
      post.setIndex(index).setAuthor("bob").setText("text").setCreateTime(NOW);
    } else if (message instanceof TalkMessage.Builder talk) {
      talk.setKind(TalkMessage.Kind.TEXT).setIndex(index).setAuthor("bob").setCreateTime(NOW);
    } else {
      for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
        Object ordinary = ordinaryValue(message, field);
        if (ordinary != null) {
          message.setField(field, field.isRepeated() ? List.of(ordinary) : ordinary);
        }
      }
    }
  }

  private Object ordinaryValue(Message.Builder message, FieldDescriptor field) {
    if (field.getName().matches("options|filter") && !isScalar(field)) {
      Message.Builder required = message.newBuilderForField(field);
      fill(required);
      return required.build();
    }
    return switch (field.getJavaType()) {
      case STRING -> field.getName().equals("url") ? "https://example.org/" : "bob";
      case INT -> field.getName().matches("option|own_choices") ? 0 : 1;
      case LONG -> index;
      case ENUM -> field.getEnumType().getValues().get(1);
      default -> isTime(field) ? NOW : null;
    };
  }
}
