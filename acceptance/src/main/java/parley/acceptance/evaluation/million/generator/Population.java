package parley.acceptance.evaluation.million.generator;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import parley.log.Hash64;

/**
 * The members of a generated community, numbered from 0. A member has the same name and the same
 * number of followees at every size, and all totals grow in proportion. Immutable.
 *
 * @param people a positive multiple of {@link #PEOPLE_MIN}
 */
public record Population(int people) {
  public static final int PEOPLE_MIN = 1_000;

  /** Every second member follows her. */
  public static final int STAR = 0;

  public static final int ADMINISTRATOR = 1;

  /** Nobody follows her. */
  public static final int BYSTANDER = 2;

  /** From this member on, followers and posts fall by Zipf's law. */
  public static final int FIRST_POPULAR = 3;

  public static final String GROUP = "neighbors";

  /** All posts of the star have this word, and no others. */
  public static final String STAR_WORD = "zqxjv";

  /** The origin of all push endpoints. The path of each is its member's number. */
  public static final String PUSH_SERVICE = "http://127.0.83.1:8083";

  private static final int[] FOLLOWEES = {20, 30, 15, 10, 8, 100, 6, 5, 4, 2};

  /** Flattens the top of the power law, so that nobody outranks the star. */
  private static final double RANK_OFFSET = 10;

  private static final List<String> GIVEN_NAMES =
      List.of(
          """
          Maria Mohammed José Wei Anna David Fatima Olga Chloé Daniel Aisha Hiroshi Sofía Ivan Priya \
          Jürgen Emma Carlos Mei Ahmed Laura Kwame Zoë Peter Yuki Elena Omar Ingrid Raúl Grace Tomáš \
          Amara Lucas Noor Björn Sara Marco Leila John Thandi André Nina Arjun Marta Felix Ayşe Paul Rosa\
          """
              .split(" "));
  private static final List<String> SYLLABLES =
      List.of(
          """
          an ber ca del er fi gar ho is jen ko lan ma ner o pe qui ros son ta ul ver wa ya zi bro \
          chen da el fer gu ham in li mül na ov ri sch ton\
          """
              .split(" "));

  /**
   * @throws IllegalArgumentException if the totals would not be whole numbers
   */
  public Population {
    if (people < PEOPLE_MIN || people % PEOPLE_MIN != 0) {
      throw new IllegalArgumentException(
          "--people is %d, but must be a positive multiple of %d".formatted(people, PEOPLE_MIN));
    }
  }

  /** Returns a hundredth of this community, or the smallest possible one. */
  public Population yardstick() {
    return new Population(Math.max(1, people / 100 / PEOPLE_MIN) * PEOPLE_MIN);
  }

  public int posts() {
    return 3 * people;
  }

  public int starFollowers() {
    return people / 2;
  }

  public int viralLikes() {
    return people / 10;
  }

  public int viralReplies() {
    return people / 50;
  }

  public int groupMembers() {
    return people / 20;
  }

  /** Returns how many members have push and email. */
  public int subscribers() {
    return people / 10;
  }

  /** Returns the nth member with push and email. */
  public int subscriber(int n) {
    return n % subscribers() * 10 + 9;
  }

  /** Returns one of the members who follow 100 others. Consecutive ones are far apart. */
  public int reader(int n) {
    return shuffled(n, people / 10) * 10 + 5;
  }

  /** Permutes the numbers below a bound, because the factor is a greater prime. */
  static int shuffled(int n, int bound) {
    return (int) (n * 2_654_435_761L % bound);
  }

  public static String givenName(int member) {
    return GIVEN_NAMES.get(Math.floorMod(Hash64.mix(member), GIVEN_NAMES.size()));
  }

  public static String displayName(int member) {
    String surname = word(SYLLABLES.size() + Math.floorMod(Hash64.mix(~member), 60_000));
    return givenName(member)
        + " "
        + Character.toUpperCase(surname.charAt(0))
        + surname.substring(1);
  }

  public static String name(int member) {
    String[] parts =
        Normalizer.normalize(displayName(member), Normalizer.Form.NFD)
            .replaceAll("\\p{M}", "")
            .toLowerCase(Locale.ROOT)
            .split(" ", 2);
    return switch (member % 3) {
      case 0 -> parts[0] + "_" + parts[1] + member;
      case 1 -> parts[0].charAt(0) + parts[1] + member;
      default -> parts[0] + member;
    };
  }

  public static String token(int member) {
    return name(member) + ".secret";
  }

  /**
   * Returns a word of an invented language. Lower ranks are shorter, and more frequent in posts.
   */
  public static String word(int rank) {
    String last = SYLLABLES.get(rank % SYLLABLES.size());
    return rank < SYLLABLES.size() ? last : word(rank / SYLLABLES.size()) + last;
  }

  /** Draws a member's followees, who are 20 on average. */
  int[] followees(int member, SplittableRandom random) {
    IntStream star = member % 2 == 1 ? IntStream.of(STAR) : IntStream.empty();
    return IntStream.concat(star, IntStream.generate(() -> popular(random)))
        .filter(other -> other != member)
        .distinct()
        .limit(FOLLOWEES[member % FOLLOWEES.length])
        .toArray();
  }

  int popular(SplittableRandom random) {
    return FIRST_POPULAR + zipf(people - FIRST_POPULAR, random);
  }

  static int zipf(int bound, SplittableRandom random) {
    double rank = RANK_OFFSET * Math.expm1(random.nextDouble() * Math.log1p(bound / RANK_OFFSET));
    return Math.min(bound - 1, (int) rank);
  }
}
