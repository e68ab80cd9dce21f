package parley.frontend.pictures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static parley.frontend.fake.Simulation.finished;

import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageTypeSpecifier;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageInputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.fake.Simulation;
import parley.testing.Sampled;

/** Pictures of strangers are drawn anew, or refused with a reason, whatever is in their files. */
class PictureTranscoderTest {
  /** 48 x 32 pixels, red on the left and blue on the right, compressed with loss. */
  private static final byte[] WEBP =
      Base64.getDecoder()
          .decode(
              "UklGRloAAABXRUJQVlA4IE4AAADQAwCdASowACAAPrVKn0mnJCKhMAgA4BaJQBccIAfiBpgADx7KMxwA/uply5Pc"
                  + "douwF9gfwF6H89/z04023wbB7j/qXWbVHCX8BlCAAAA=");

  private static final int SCAN = 0xda;
  private static final Simulation SIMULATION = new Simulation();
  private static final PictureTranscoder TRANSCODER = new PictureTranscoder(Simulation.platform());

  /** The two pictures of a file, as people see them. */
  private record Seen(TranscodedPicture picture, BufferedImage large, BufferedImage small) {
    static Seen of(byte[] file) {
      TranscodedPicture picture = finished(TRANSCODER.transcode(file)).join();
      return new Seen(
          picture,
          decode(PictureFile.large(picture.file())),
          decode(PictureFile.small(picture.file())));
    }

    String type() {
      return PictureFile.type(PictureFile.large(picture.file()));
    }

    /** Names the color at a place, each from 0 to 1. */
    Color at(double x, double y) {
      return new Color(
          large.getRGB((int) (x * (large.getWidth() - 1)), (int) (y * (large.getHeight() - 1))),
          true);
    }
  }

  @AfterAll
  static void stop() {
    SIMULATION.close();
  }

  private static BufferedImage decode(byte[] picture) {
    try {
      return ImageIO.read(new ByteArrayInputStream(picture));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static BufferedImage image(int width, int height, int type, Color color) {
    BufferedImage image = new BufferedImage(width, height, type);
    Graphics2D graphics = image.createGraphics();
    graphics.setColor(color);
    graphics.fillRect(0, 0, width, height);
    graphics.dispose();
    return image;
  }

  private static byte[] encode(BufferedImage image, String format) {
    return encode(image, format, false);
  }

  private static byte[] encode(BufferedImage image, String format, boolean isProgressive) {
    ImageWriter writer =
        ImageIO.getImageWriters(ImageTypeSpecifier.createFromRenderedImage(image), format).next();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (MemoryCacheImageOutputStream output = new MemoryCacheImageOutputStream(out)) {
      writer.setOutput(output);
      ImageWriteParam wish = writer.getDefaultWriteParam();
      if (isProgressive) {
        wish.setProgressiveMode(ImageWriteParam.MODE_DEFAULT);
      }
      writer.write(null, new IIOImage(image, null, null), wish);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  private static byte[] jpeg(int width, int height) {
    return encode(image(width, height, BufferedImage.TYPE_INT_RGB, Color.ORANGE), "jpeg");
  }

  private static byte[] png(int width, int height) {
    return encode(image(width, height, BufferedImage.TYPE_INT_RGB, Color.ORANGE), "png");
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Stream.of(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  /** Puts a segment behind the first marker of a JPEG. */
  private static byte[] withSegment(byte[] jpeg, int marker, byte[] content) {
    byte[] head =
        ByteBuffer.allocate(4)
            .put((byte) 0xff)
            .put((byte) marker)
            .putShort((short) (content.length + 2))
            .array();
    return join(Arrays.copyOf(jpeg, 2), head, content, Arrays.copyOfRange(jpeg, 2, jpeg.length));
  }

  /** Puts a chunk behind the first one of a PNG. */
  private static byte[] withChunk(byte[] png, String name, int length, byte[] content) {
    byte[] head = ByteBuffer.allocate(8).putInt(length).put(bytes(name)).array();
    return join(
        Arrays.copyOf(png, 33),
        head,
        content,
        new byte[4],
        Arrays.copyOfRange(png, 33, png.length));
  }

  /** Says how a picture has to be turned, and where it was taken. */
  private static byte[] exif(int orientation) {
    return ByteBuffer.allocate(60)
        .put(bytes("Exif\0\0MM\0*"))
        .putInt(8)
        .putShort((short) 1)
        .putShort((short) 0x0112)
        .putShort((short) 3)
        .putInt(1)
        .putShort((short) orientation)
        .putShort((short) 0)
        .putInt(0)
        .put(bytes("48.8584 N 2.2945 E"))
        .array();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static int find(byte[] in, int marker) {
    for (int i = in.length - 2; i > 0; i--) {
      if ((in[i] & 0xff) == 0xff && (in[i + 1] & 0xff) == marker) {
        return i;
      }
    }
    throw new AssertionError("no such marker");
  }

  private static void assertNear(Color actual, Color expected) {
    assertThat(new int[] {actual.getRed(), actual.getGreen(), actual.getBlue()})
        .as(actual + " is about " + expected)
        .satisfies(rgb -> {
          assertThat(rgb[0]).isBetween(expected.getRed() - 12, expected.getRed() + 12);
          assertThat(rgb[1]).isBetween(expected.getGreen() - 12, expected.getGreen() + 12);
          assertThat(rgb[2]).isBetween(expected.getBlue() - 12, expected.getBlue() + 12);
        });
  }

  @Test
  void aPhotoBecomesALargeAndASmallJpeg() {
    Seen seen = Seen.of(jpeg(3_000, 2_000));
    assertThat(seen.type()).isEqualTo("image/jpeg");
    assertThat(seen.picture.width()).isEqualTo(seen.large.getWidth()).isEqualTo(2_508);
    assertThat(seen.picture.height()).isEqualTo(seen.large.getHeight()).isEqualTo(1_672);
    assertThat(seen.small.getWidth()).isEqualTo(640);
    assertThat(seen.small.getHeight()).isEqualTo(427);
    assertNear(seen.at(0.5, 0.5), Color.ORANGE);
  }

  /** The width of a phone stays, or at least more than half of it. */
  @ParameterizedTest
  @CsvSource({
    "1080, 12000, 614, 6827, 320",
    "12000, 1080, 6827, 614, 3558",
    "900, 4000, 900, 4000, 320"
  })
  @Sampled(3)
  void aLongChatStaysReadable(
      int width, int height, int keptWidth, int keptHeight, int smallWidth) {
    Seen seen = Seen.of(png(width, height));
    assertThat(seen.large.getWidth()).isEqualTo(keptWidth);
    assertThat(seen.large.getHeight()).isEqualTo(keptHeight);
    assertThat(seen.small.getWidth()).isEqualTo(smallWidth);
  }

  /** The decoder gives it in several parts. */
  @Test
  @Tag("exhaustive")
  void aPictureThatExceedsTheMemoryIsDrawnAsAWhole() {
    BufferedImage image = new BufferedImage(3_000, 4_000, BufferedImage.TYPE_INT_ARGB);
    Graphics2D graphics = image.createGraphics();
    graphics.setPaint(new GradientPaint(0, 0, Color.BLACK, 0, 4_000, Color.WHITE));
    graphics.fillRect(0, 0, 3_000, 4_000);
    graphics.dispose();
    Seen seen = Seen.of(encode(image, "png"));
    for (double y = 0; y <= 1; y += 1 / 64.0) {
      int shade = (int) (255 * y);
      assertNear(seen.at(0.5, y), new Color(shade, shade, shade));
    }
  }

  @Test
  void smallPicturesKeepTheirSize() {
    Seen seen = Seen.of(png(1, 300));
    assertThat(seen.large.getWidth()).isEqualTo(seen.small.getWidth()).isEqualTo(1);
    assertThat(seen.large.getHeight()).isEqualTo(seen.small.getHeight()).isEqualTo(300);
  }

  /** The corners are those of the file, line by line. R is to be seen at the top left, G beside. */
  @ParameterizedTest
  @CsvSource({
    "1, RGBW", "2, GRWB", "3, WBGR", "4, BWRG", "5, RBGW", "6, GWRB", "7, WGBR", "8, BRWG"
  })
  void picturesAreTurnedAsTheCameraWasHeld(int orientation, String corners) {
    boolean isUpright = orientation < 5;
    BufferedImage stored =
        new BufferedImage(isUpright ? 64 : 32, isUpright ? 32 : 64, BufferedImage.TYPE_INT_RGB);
    for (int y = 0; y < stored.getHeight(); y++) {
      for (int x = 0; x < stored.getWidth(); x++) {
        int corner = 2 * (2 * y / stored.getHeight()) + 2 * x / stored.getWidth();
        stored.setRGB(
            x,
            y,
            switch (corners.charAt(corner)) {
              case 'R' -> 0xff0000;
              case 'G' -> 0x00ff00;
              case 'B' -> 0x0000ff;
              default -> 0xffffff;
            });
      }
    }
    Seen seen = Seen.of(withSegment(encode(stored, "jpeg"), 0xe1, exif(orientation)));
    assertThat(seen.large.getWidth()).isEqualTo(64);
    assertThat(seen.large.getHeight()).isEqualTo(32);
    assertNear(seen.at(0, 0), Color.RED);
    assertNear(seen.at(1, 0), Color.GREEN);
    assertNear(seen.at(0, 1), Color.BLUE);
    assertNear(seen.at(1, 1), Color.WHITE);
  }

  @Test
  void onlyPixelsSurvive() {
    byte[] secret = bytes("48.8584 N 2.2945 E");
    byte[] jpeg = withSegment(withSegment(jpeg(40, 30), 0xfe, secret), 0xe1, exif(1));
    byte[] png = withChunk(png(40, 30), "tEXt", secret.length, secret);
    for (byte[] file : new byte[][] {join(jpeg, jpeg, secret), join(png, secret)}) {
      byte[] kept = finished(TRANSCODER.transcode(file)).join().file();
      assertThat(new String(kept, StandardCharsets.ISO_8859_1))
          .doesNotContain("48.8584")
          .doesNotContain("Exif");
      assertThat(kept.length).isLessThan(2_000);
    }
  }

  /** The expected texts come from the library of blurha.sh. */
  @ParameterizedTest
  @CsvSource({"20, 15, L+G[}k|_$5xGubodjtkAgvfjfQfj", "12, 15, T+Kv]3}E$5uboxjtgvf%fQtioLjt"})
  void appsGetABlurredPreview(int width, int height, String hash) {
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    for (int i = 0; i < width * height; i++) {
      image.setRGB(
          i % width, i / width, 240 - 12 * (i % width) << 16 | 240 - 16 * (i / width) << 8 | 100);
    }
    assertThat(finished(TRANSCODER.transcode(encode(image, "png"))).join().blurhash())
        .isEqualTo(hash);
  }

  @Test
  void twoUploadsOfOnePictureAreDifferentFiles() {
    byte[] jpeg = jpeg(20, 20);
    byte[] one = finished(TRANSCODER.transcode(jpeg)).join().file();
    byte[] other = finished(TRANSCODER.transcode(jpeg)).join().file();
    assertThat(one).isNotEqualTo(other).hasSameSizeAs(other);
    assertThat(PictureFile.large(one)).isEqualTo(PictureFile.large(other));
  }

  /** Phones take such photos. */
  @Test
  @Tag("exhaustive")
  void aProgressivePhotoOfTwelveMillionPixelsIsAccepted() {
    BufferedImage photo = image(4_032, 3_024, BufferedImage.TYPE_INT_RGB, Color.ORANGE);
    assertNear(Seen.of(encode(photo, "jpeg", true)).at(1, 1), Color.ORANGE);
  }

  @Test
  void aTransparentPictureStaysSo() {
    byte[] shades = {0, (byte) 200};
    IndexColorModel palette = new IndexColorModel(1, 2, shades, shades, shades, 0);
    BufferedImage image = new BufferedImage(30, 20, BufferedImage.TYPE_BYTE_BINARY, palette);
    image.getRaster().setSample(29, 19, 0, 1);
    for (String format : new String[] {"png", "gif"}) {
      Seen seen = Seen.of(encode(image, format));
      assertThat(seen.type()).isEqualTo("image/png");
      assertThat(seen.at(0, 0).getAlpha()).isZero();
      assertThat(seen.at(1, 1)).isEqualTo(new Color(200, 200, 200));
    }
  }

  @Test
  void aPictureThatOnlyCouldBeTransparentBecomesAJpeg() {
    Seen seen = Seen.of(encode(image(9, 9, BufferedImage.TYPE_INT_ARGB, Color.PINK), "png"));
    assertThat(seen.type()).isEqualTo("image/jpeg");
    assertNear(seen.at(0, 0), Color.PINK);
  }

  @Test
  @Tag("exhaustive")
  void aTransparentPictureFullOfNoiseIsMadeSmaller() {
    BufferedImage noise = new BufferedImage(1_600, 1_500, BufferedImage.TYPE_INT_ARGB);
    int[] pixels = new Random(1).ints(1_600 * 1_500).toArray();
    noise.getRaster().setDataElements(0, 0, 1_600, 1_500, pixels);
    Seen seen = Seen.of(encode(noise, "png"));
    assertThat(seen.picture.file().length).isLessThanOrEqualTo(PictureFile.BYTES_MAX);
    assertThat(seen.large.getWidth()).isEqualTo(800);
  }

  @Test
  void shadesOfGrayKeepTheirBrightness() {
    // Signature, size and kind: one pixel with two bytes.
    byte[] grayAndAlpha =
        HexFormat.of()
            .parseHex("89504e470d0a1a0a0000000d494844520000000100000001080400000000000000");
    byte[] pixels = deflate(new byte[] {0, 100, (byte) 0xff});
    byte[] file =
        withChunk(
            join(grayAndAlpha, new byte[4], bytes("IEND"), new byte[4]),
            "IDAT",
            pixels.length,
            pixels);
    assertNear(Seen.of(file).at(0, 0), new Color(100, 100, 100));
    BufferedImage deep = image(2, 2, BufferedImage.TYPE_USHORT_GRAY, Color.BLACK);
    deep.getRaster().setSample(0, 0, 0, 0x6400);
    assertNear(Seen.of(encode(deep, "png")).at(0, 0), new Color(100, 100, 100));
  }

  /** Returns a profile with the colors of newer screens. */
  private static byte[] displayP3() {
    ICC_Profile profile =
        ICC_Profile.getInstance(ICC_Profile.getInstance(ColorSpace.CS_sRGB).getData());
    profile.setData(ICC_Profile.icSigRedColorantTag, xyz(0.5151, 0.2412, -0.0011));
    profile.setData(ICC_Profile.icSigGreenColorantTag, xyz(0.2920, 0.6922, 0.0419));
    profile.setData(ICC_Profile.icSigBlueColorantTag, xyz(0.1572, 0.0666, 0.7844));
    return profile.getData();
  }

  private static byte[] xyz(double... values) {
    ByteBuffer tag = ByteBuffer.allocate(20).put(bytes("XYZ ")).putInt(0);
    DoubleStream.of(values).forEach(value -> tag.putInt((int) Math.round(value * 0x10000)));
    return tag.array();
  }

  /** Makes a profile longer than a segment of a JPEG. */
  private static byte[] lengthened(byte[] profile) {
    byte[] longer = Arrays.copyOf(profile, 100_000);
    ByteBuffer.wrap(longer).putInt(0, longer.length);
    return longer;
  }

  private static byte[] withProfile(byte[] file, byte[] profile) {
    if (file[0] == 'R') {
      byte[] chunk =
          ByteBuffer.allocate(8 + profile.length)
              .order(ByteOrder.LITTLE_ENDIAN)
              .put(bytes("ICCP"))
              .putInt(profile.length)
              .put(profile)
              .array();
      return join(Arrays.copyOf(file, 12), chunk, Arrays.copyOfRange(file, 12, file.length));
    }
    if (file[0] == (byte) 0x89) {
      byte[] packed = deflate(profile);
      return withChunk(file, "iCCP", 3 + packed.length, join(bytes("P\0\0"), packed));
    }
    byte[] all = file;
    int parts = (profile.length + 59_999) / 60_000;
    for (int i = parts; i > 0; i--) {
      byte[] part =
          Arrays.copyOfRange(profile, 60_000 * (i - 1), Math.min(profile.length, 60_000 * i));
      all =
          withSegment(
              all, 0xe2, join(bytes("ICC_PROFILE\0"), new byte[] {(byte) i, (byte) parts}, part));
    }
    return withSegment(all, 0xe2, bytes("MPF\0 is not a profile"));
  }

  private static byte[] deflate(byte[] bytes) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (DeflaterOutputStream zip = new DeflaterOutputStream(out)) {
      zip.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  @Test
  void colorsOfNewScreensAreConverted() {
    BufferedImage image = image(16, 16, BufferedImage.TYPE_INT_RGB, new Color(200, 80, 60));
    Color converted = new Color(218, 71, 51);
    for (byte[] profile : List.of(displayP3(), lengthened(displayP3()))) {
      assertNear(Seen.of(withProfile(encode(image, "png"), profile)).at(0, 0), converted);
      assertNear(Seen.of(withProfile(encode(image, "jpeg"), profile)).at(0, 0), converted);
      // This one is red, and no number of sRGB is as red as the same one of the profile.
      assertThat(Seen.of(withProfile(WEBP, profile)).at(0, 0).getRed()).isGreaterThan(230);
    }
  }

  @Test
  void transparentAndGrayPicturesAreConvertedToo() {
    byte[] linear = ICC_Profile.getInstance(ColorSpace.CS_LINEAR_RGB).getData();
    Color half = new Color(55, 55, 55, 100);
    byte[] transparent = encode(image(9, 9, BufferedImage.TYPE_INT_ARGB, half), "png");
    Color converted = Seen.of(withProfile(transparent, linear)).at(0, 0);
    assertNear(converted, new Color(128, 128, 128));
    assertThat(converted.getAlpha()).isEqualTo(100);
    byte[] gray = encode(image(9, 9, BufferedImage.TYPE_BYTE_GRAY, Color.BLACK), "png");
    byte[] linearGray = ICC_Profile.getInstance(ColorSpace.CS_GRAY).getData();
    assertNear(Seen.of(withProfile(gray, linearGray)).at(0, 0), Color.BLACK);
  }

  @Test
  void aProfileThatCannotBeUsedIsIgnored() {
    byte[] png = encode(image(9, 9, BufferedImage.TYPE_INT_RGB, Color.PINK), "png");
    byte[] gray = ICC_Profile.getInstance(ColorSpace.CS_GRAY).getData();
    byte[] half = Arrays.copyOf(displayP3(), 300);
    for (byte[] profile : List.of(gray, half, new byte[0], bytes("no profile"))) {
      assertNear(Seen.of(withProfile(png, profile)).at(0, 0), Color.PINK);
    }
    assertNear(Seen.of(withChunk(png, "iCCP", 2, bytes("P3"))).at(0, 0), Color.PINK);
  }

  @Test
  void aWebpIsKnownByItsContent() {
    Seen seen = Seen.of(WEBP);
    assertThat(seen.large.getWidth()).isEqualTo(48);
    assertNear(seen.at(0, 0), new Color(220, 30, 30));
    assertNear(seen.at(1, 1), new Color(20, 40, 200));
  }

  private static byte[] gif(Color... colors) {
    ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (MemoryCacheImageOutputStream output = new MemoryCacheImageOutputStream(out)) {
      writer.setOutput(output);
      writer.prepareWriteSequence(null);
      for (Color color : colors) {
        BufferedImage picture = image(40, 20, BufferedImage.TYPE_INT_RGB, Color.BLACK);
        Graphics2D graphics = picture.createGraphics();
        graphics.setColor(color);
        graphics.fillRect(0, 0, 20, 20);
        graphics.dispose();
        writer.writeToSequence(new IIOImage(picture, null, null), null);
      }
      writer.endWriteSequence();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  @Test
  void aGifStillMovesAndListsShowAPictureOfItWithSomethingToSee() throws IOException {
    Color[] fadingIn = {Color.BLACK, new Color(40, 40, 40), Color.WHITE, Color.BLACK};
    TranscodedPicture picture = finished(TRANSCODER.transcode(gif(fadingIn))).join();
    assertThat(picture.animated()).isTrue();
    byte[] kept = picture.file();
    assertThat(PictureFile.type(PictureFile.large(kept))).isEqualTo("image/gif");
    assertThat(new Color(decode(PictureFile.small(kept)).getRGB(5, 5)).getRed()).isGreaterThan(240);
    ImageReader reader = ImageIO.getImageReadersByFormatName("gif").next();
    reader.setInput(
        new MemoryCacheImageInputStream(new ByteArrayInputStream(PictureFile.large(kept))));
    for (int i = 0; i < fadingIn.length; i++) {
      assertNear(new Color(reader.read(i).getRGB(5, 5)), fadingIn[i]);
    }
    assertThat(reader.getNumImages(true)).isEqualTo(fadingIn.length);
  }

  @Test
  void ofAnAnimationWithoutDarkPicturesListsShowTheFirst() {
    byte[] kept =
        finished(TRANSCODER.transcode(gif(Color.RED, Color.YELLOW, Color.GREEN))).join().file();
    assertNear(new Color(decode(PictureFile.small(kept)).getRGB(5, 5)), Color.RED);
  }

  /** Browsers show them, too. */
  @Test
  void aFileThatWasCutALittleIsDrawn() {
    BufferedImage image = new BufferedImage(200, 200, BufferedImage.TYPE_INT_RGB);
    image.setRGB(0, 0, 200, 200, new Random(1).ints(40_000).toArray(), 0, 200);
    byte[][] files = {
      encode(image, "jpeg"),
      encode(image, "jpeg", true),
      encode(image, "png"),
      encode(image, "gif"),
      WEBP
    };
    for (byte[] file : files) {
      Color whole = Seen.of(file).at(0, 0);
      for (int lost : new int[] {1, 2, 3, 12, 15}) {
        assertNear(Seen.of(Arrays.copyOf(file, file.length - lost)).at(0, 0), whole);
      }
    }
  }

  @Test
  void aDecoderIsEndedThatHasWorkedForTooLong() throws IOException {
    byte[] into = new byte[5_000];
    try (TimedInput patient = new TimedInput(into, 10);
        TimedInput impatient = new TimedInput(into, 0)) {
      assertThat(patient.read(into)).isEqualTo(into.length);
      assertThatThrownBy(() -> impatient.read(into))
          .isInstanceOf(UnreadablePictureException.class)
          .hasMessage("to read this picture takes more than 0 s; send a smaller one");
    }
  }

  static Stream<Arguments> refused() {
    byte[] jpeg = jpeg(100, 100);
    byte[] hugeJpeg = jpeg.clone();
    ByteBuffer.wrap(hugeJpeg).putInt(find(jpeg, 0xc0) + 5, 30_000 << 16 | 30_000);
    byte[] hugePng = png(100, 100);
    ByteBuffer.wrap(hugePng).putInt(16, 30_000).putInt(20, 30_000);
    byte[] endlessPng = hugePng.clone();
    ByteBuffer.wrap(endlessPng).putInt(16, 24_000_000).putInt(20, 1);
    byte[] progressive =
        encode(image(1_000, 1_000, BufferedImage.TYPE_INT_RGB, Color.RED), "jpeg", true);
    byte[] scan = Arrays.copyOfRange(progressive, find(progressive, SCAN), progressive.length - 2);
    byte[][] scans = new byte[5_000][];
    Arrays.fill(scans, scan);
    byte[] printed = jpeg.clone();
    printed[find(jpeg, 0xc0) + 9] = 4;
    byte[] lossless = WEBP.clone();
    lossless[15] = 'L';
    byte[] heic = bytes("\0\0\0\u0018ftypheic\0\0\0\0");
    return Stream.of(
        Arguments.of(new byte[0], "the file is empty; send JPEG, PNG or GIF"),
        Arguments.of(bytes("Hello"), "Parley cannot read this file; send JPEG, PNG or GIF"),
        Arguments.of(heic, "Parley cannot read HEIC; send JPEG, PNG or GIF"),
        Arguments.of(bytes("\0\0\0 ftypavif"), "Parley cannot read AVIF; send JPEG, PNG or GIF"),
        Arguments.of(bytes("\0\0\0 ftypisom"), "Parley cannot read videos; send"),
        Arguments.of(hugeJpeg, "30,000 x 30,000 pixels; Parley reads up to 25 million"),
        Arguments.of(endlessPng, "24,000,000 x 1 pixels; Parley reads"),
        Arguments.of(hugePng, "30,000 x 30,000 pixels; Parley reads up to 25 million,"),
        Arguments.of(
            join(
                Arrays.copyOf(progressive, progressive.length - 2),
                join(scans),
                new byte[] {-1, -39}),
            "which are too many"),
        Arguments.of(Arrays.copyOf(jpeg, jpeg.length / 2), "it ends too early"),
        Arguments.of(Arrays.copyOf(WEBP, 60), "it ends too early"),
        Arguments.of(
            withChunk(png(9, 9), "PLTE", Integer.MAX_VALUE - 8, new byte[0]), "it ends too early"),
        Arguments.of(new byte[] {'G', 'I', 'F', '8'}, "it ends too early"),
        Arguments.of(printed, "the four colors of printers (CMYK)"),
        Arguments.of(lossless, "compressed without loss"),
        Arguments.of(
            withSegment(jpeg, 0xc0, new byte[15]), "this JPEG is damaged or of a rare kind"));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void otherFilesAreRefusedWithAReason(byte[] file, String reason) {
    assertThatThrownBy(() -> finished(TRANSCODER.transcode(file)).join())
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOf(UnreadablePictureException.class)
        .hasMessageContaining(reason);
  }
}
