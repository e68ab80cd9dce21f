package parley.acceptance.fuzz;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Draws the messages of hostile clients. Every field has a value, so a message gets past the first
 * check. Then some bytes are changed. Names, cursors and tokens from answers are sent again,
 * because they lead further than anything drawn. Any thread may call.
 */
final class MessageGenerator {
  private static final int LEARNT_MAX = 400;
  private static final int DEPTH_MAX = 5;
  private static final long[] NUMBERS = {
    0, 1, 2, 3, 20, 1_000, 1_001, -1, Integer.MAX_VALUE, 1L << 32, Long.MAX_VALUE, Long.MIN_VALUE
  };

  /** A bar stands between two. */
  private static final String SHORT_TEXTS =
      "|alice|bob|Alice|Set Stream|.|..|a b|\0|\n"
          + "|%|%zz|é|\ud83d\ude00|'; --|<b>|{|null|0|-1|now|true"
          + "|99999999999999999999|1969-12-31T23:59:59.999Z|";

  private static final List<String> TEXTS =
      Stream.concat(
              Stream.of(SHORT_TEXTS.split("[|]")), Stream.of("x".repeat(64), "é".repeat(2_100)))
          .toList();

  private static final Set<String> ACTOR_FIELDS =
      Set.of("user", "author", "follower", "viewer", "name", "username");

  private final Random random;
  private final List<String> learnt = new ArrayList<>(TEXTS);

  /** Empty for strangers. */
  private volatile String actor = "";

  MessageGenerator(long seed) {
    random = new Random(seed);
  }

  synchronized int below(int bound) {
    return random.nextInt(bound);
  }

  synchronized boolean oneIn(int many) {
    return random.nextInt(many) == 0;
  }

  <T> T any(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  synchronized String text() {
    return learnt.get(random.nextInt(learnt.size()));
  }

  void actAs(String user) {
    actor = user;
    learn(user);
  }

  /** Draws a field's text. Most calls pass their access check only in the caller's own name. */
  String textFor(String field) {
    return namesActor(field) && !oneIn(5) ? actor : text();
  }

  private boolean namesActor(String field) {
    return !actor.isEmpty() && ACTOR_FIELDS.contains(field);
  }

  /** Remembers the values in an answer. */
  void learn(Message answer) {
    for (Object value : answer.getAllFields().values()) {
      for (Object each : value instanceof List<?> all ? all : List.of(value)) {
        if (each instanceof Message inner) {
          learn(inner);
        } else if (each instanceof String || each instanceof Number) {
          learn(each.toString());
        }
      }
    }
  }

  private synchronized void learn(String text) {
    if (learnt.size() < LEARNT_MAX) {
      learnt.add(text);
    } else {
      learnt.set(TEXTS.size() + random.nextInt(LEARNT_MAX - TEXTS.size()), text);
    }
  }

  /** A message of the same kind. */
  Message message(Message kind) {
    return message(kind, 0);
  }

  private Message message(Message kind, int depth) {
    Message.Builder message = kind.newBuilderForType();
    // Among many random fields, one is nearly always invalid.
    boolean isSparse = !actor.isEmpty() && oneIn(2);
    for (FieldDescriptor field : kind.getDescriptorForType().getFields()) {
      if (depth == DEPTH_MAX || (isSparse ? !namesActor(field.getName()) && !oneIn(3) : oneIn(4))) {
        continue;
      }
      if (field.isRepeated()) {
        for (int i = oneIn(50) ? 1_500 : below(3); i > 0; i--) {
          message.addRepeatedField(field, value(message, field, depth));
        }
      } else {
        message.setField(field, value(message, field, depth));
      }
    }
    return message.build();
  }

  private Object value(Message.Builder message, FieldDescriptor field, int depth) {
    return switch (field.getJavaType()) {
      case INT -> (int) number();
      case LONG -> number();
      case BOOLEAN -> oneIn(2);
      case FLOAT -> (float) number();
      case DOUBLE -> (double) number();
      case STRING -> textFor(field.getName());
      case BYTE_STRING ->
          ByteString.copyFrom(oneIn(2) ? bytes(64) : text().getBytes(StandardCharsets.UTF_8));
      case ENUM -> any(field.getEnumType().getValues());
      case MESSAGE ->
          message(message.newBuilderForField(field).getDefaultInstanceForType(), depth + 1);
    };
  }

  private synchronized long number() {
    return random.nextInt(4) == 0 ? random.nextInt(50) : NUMBERS[random.nextInt(NUMBERS.length)];
  }

  synchronized byte[] bytes(int lengthMax) {
    byte[] bytes = new byte[random.nextInt(lengthMax + 1)];
    random.nextBytes(bytes);
    return bytes;
  }

  /** The same bytes, or nearly. */
  synchronized byte[] mutated(byte[] whole) {
    byte[] bytes = whole;
    for (int i = random.nextInt(4); i > 0 && bytes.length > 0; i--) {
      bytes = mutatedOnce(bytes);
    }
    return bytes;
  }

  private byte[] mutatedOnce(byte[] bytes) {
    int from = random.nextInt(bytes.length);
    int to = from + random.nextInt(Math.min(bytes.length - from, 64) + 1);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(bytes, 0, from);
    switch (random.nextInt(5)) {
      case 0 -> out.write(bytes[from] ^ 1 << random.nextInt(8));
      case 1 -> {
        return out.toByteArray();
      }
      case 2 -> {
        for (int i = random.nextInt(20); i >= 0; i--) {
          out.write(bytes, from, to - from);
        }
      }
      case 3 -> out.writeBytes(bytes(16));
      default -> out.writeBytes(new byte[] {-1, -1, -1, -1, 7});
    }
    out.write(bytes, to, bytes.length - to);
    return out.toByteArray();
  }
}
