package parley.frontend.web;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The comments of a proto file, and the rules that they state in fixed words. */
final class ProtoComments {
  private static final String PROTOS = "/parley/proto/descriptors.binpb";

  /** The comments by location, as {@code descriptor.proto} defines it. */
  private final Map<List<Integer>, String> comments = new HashMap<>();

  ProtoComments(FileDescriptor proto) {
    try (InputStream in = ProtoComments.class.getResourceAsStream(PROTOS)) {
      FileDescriptorSet.parseFrom(in).getFileList().stream()
          .filter(file -> file.getName().equals(proto.getFullName()))
          .flatMap(file -> file.getSourceCodeInfo().getLocationList().stream())
          .forEach(at -> comments.put(at.getPathList(), unwrap(at.getLeadingComments())));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + PROTOS + " from Parley's own files", e);
    }
  }

  /** Joins the lines of a paragraph. Keeps indented lines. */
  private static String unwrap(String comment) {
    return comment.replaceAll("(?m)^ ", "").strip().replaceAll("(?<!\n)\n(?![\n ])", " ");
  }

  /** Returns the comment above a declaration; empty if there is none. */
  String of(GenericDescriptor declared) {
    return comments.getOrDefault(location(declared), "");
  }

  /** Returns whether a request without this field is refused. */
  boolean isRequired(FieldDescriptor field) {
    return of(field).startsWith("Required.");
  }

  /** Returns whether a call without the header {@code parley-features} is refused. */
  boolean needsFeatures(MethodDescriptor method) {
    return of(method).endsWith("Needs the header.");
  }

  private static List<Integer> location(GenericDescriptor declared) {
    return switch (declared) {
      case FileDescriptor _ -> List.of(FileDescriptorProto.SYNTAX_FIELD_NUMBER);
      case ServiceDescriptor it -> List.of(FileDescriptorProto.SERVICE_FIELD_NUMBER, it.getIndex());
      case MethodDescriptor it ->
          inside(it.getService(), ServiceDescriptorProto.METHOD_FIELD_NUMBER, it.getIndex());
      case FieldDescriptor it ->
          inside(it.getContainingType(), DescriptorProto.FIELD_FIELD_NUMBER, it.getIndex());
      case Descriptor it when it.getContainingType() == null ->
          List.of(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, it.getIndex());
      case Descriptor it ->
          inside(it.getContainingType(), DescriptorProto.NESTED_TYPE_FIELD_NUMBER, it.getIndex());
      case EnumDescriptor it when it.getContainingType() == null ->
          List.of(FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER, it.getIndex());
      case EnumDescriptor it ->
          inside(it.getContainingType(), DescriptorProto.ENUM_TYPE_FIELD_NUMBER, it.getIndex());
      default -> throw new IllegalArgumentException("no location for " + declared.getFullName());
    };
  }

  private static List<Integer> inside(GenericDescriptor outer, int kind, int index) {
    return ImmutableList.<Integer>builder().addAll(location(outer)).add(kind, index).build();
  }
}
