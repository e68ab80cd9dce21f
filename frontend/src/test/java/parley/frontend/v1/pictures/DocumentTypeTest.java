package parley.frontend.v1.pictures;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DocumentTypeTest {
  @Test
  void acceptsAnOfficeFileWithAPasswordButNoRenamedLegacyFile() {
    assertThatCode(() -> DocumentType.DOCX.checkContent("piece", compoundFile("EncryptedPackage")))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> DocumentType.DOCX.checkContent("piece", compoundFile("WordDocument")))
        .hasMessageContaining("not DOCX");
  }

  private static ByteString compoundFile(String stream) {
    return ByteString.fromHex("d0cf11e0a1b11ae1" + "00".repeat(2_040))
        .concat(ByteString.copyFrom(stream, StandardCharsets.UTF_16LE));
  }
}
