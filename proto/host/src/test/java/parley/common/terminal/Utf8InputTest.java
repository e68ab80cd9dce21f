package parley.common.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Input is read as it was written, and bytes that are not UTF-8 never pass for text. */
class Utf8InputTest {
  private static final String TEXT = "Zoë \uD83D\uDC4B\n\n大家好\r\nlast";
  private static final List<String> LINES = List.of("Zoë \uD83D\uDC4B", "", "大家好", "last");

  @ParameterizedTest
  @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF"})
  void linesAreReadAsWrittenWhateverAnEditorPutsBeforeThem(Charset encoding, String mark)
      throws IOException {
    assertThat(lines((mark + TEXT).getBytes(encoding))).isEqualTo(LINES);
    // More than any buffer holds, so that its end falls on each part of a character.
    String line = "aë大\uD83D\uDC4B".repeat(9_999);
    assertThat(lines((mark + line + "\nb").getBytes(encoding))).containsExactly(line, "b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32"})
  void inputOfWhichNoLineCanBeTrustedIsRefusedAsAWhole(Charset encoding) {
    for (String text : List.of(TEXT, "大家好\n你好\n")) {
      assertThatThrownBy(() -> lines(text.getBytes(encoding)))
          .isInstanceOf(UnsupportedEncodingException.class)
          .hasMessageContaining("UTF-16")
          .hasMessageEndingWith("save it as UTF-8");
    }
  }

  @Test
  void filesPutTogetherHaveMarksBetweenTheirLines() throws IOException {
    String joined = "\uFEFFone\n\uFEFFtwo\r\n\uFEFF\uFEFFthree\n\uFEFF";
    assertThat(lines(joined.getBytes(StandardCharsets.UTF_8)))
        .startsWith("one", "two", "three")
        .doesNotContain("\uFEFF");
    assertThat(lines("a\uFEFFb".getBytes(StandardCharsets.UTF_8))).containsExactly("a\uFEFFb");
  }

  @Test
  void invalidBytesCanBeToldFromText() throws IOException {
    byte[] latin1 = "good\nZoë\ngood".getBytes(StandardCharsets.ISO_8859_1);
    assertThat(lines(latin1)).map(Utf8Input::isText).containsExactly(true, false, true);
    assertThat(Utf8Input.isText("a\0b")).isFalse();
    assertThat(lines(new byte[0])).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  @SuppressWarnings("InputStreamSlowMultibyteRead") // A pipe calls read() for the first byte only.
  void aLineIsThereBeforeTheNextOneIsWritten(Charset encoding) throws IOException {
    String mark = encoding.equals(StandardCharsets.UTF_8) ? "" : "\uFEFF";
    PipedInputStream pipe =
        new PipedInputStream() {
          @Override
          public synchronized int read() throws IOException {
            assertThat(available())
                .as("bytes in the pipe, without which a read blocks")
                .isPositive();
            return super.read();
          }
        };
    try (PipedOutputStream writer = new PipedOutputStream(pipe);
        BufferedReader reader = Utf8Input.reader(pipe)) {
      for (String line : List.of(mark + "\n", "a\n", "大\n")) {
        writer.write(line.getBytes(encoding));
        writer.flush();
        assertThat(reader.readLine()).isEqualTo(line.substring(mark.length()).strip());
        mark = "";
      }
    }
  }

  @Test
  void wholeFilesAreReadInTheSameWay(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("settings");
    Files.write(file, ("\uFEFF" + TEXT).getBytes(StandardCharsets.UTF_16LE));
    assertThat(Utf8Input.text(file)).isEqualTo(TEXT);
  }

  private static List<String> lines(byte[] input) throws IOException {
    try (BufferedReader reader = Utf8Input.reader(new ByteArrayInputStream(input))) {
      List<String> lines = new ArrayList<>();
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        lines.add(line);
      }
      return lines;
    }
  }
}
