package parley.timelineservice.store.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.ngram.NGramTokenizer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.LongPoint;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.More;
import parley.log.SearchQuery;
import parley.log.TextFolding;
import parley.timelineservice.state.reads.TimelineReads;

/**
 * Translates posts into Lucene documents, and searches into queries that find a superset of their
 * matches. A document has the 5-grams of the folded texts, without positions or stored text.
 */
final class PostSchema {
  /** Folding also depends on the Unicode tables of the JVM. */
  static final String VERSION = "2/" + TextFolding.VERSION + "/" + Runtime.version().feature();

  static final String INDEX = "index";

  private static final String TIME = "time";
  private static final String TEXT = "text";
  private static final String GROUP = "group";
  private static final Term IN_GROUP = new Term("flag", "group");
  private static final Term MEDIA = new Term("flag", "media");
  private static final Term REPLY = new Term("flag", "reply");
  private static final int GRAM = 5;

  /** Makes each short term the prefix of a gram, even at the end of a text. */
  private static final String PADDING = SearchQuery.SEPARATOR.repeat(GRAM - 1);

  // Further clauses cost more than the candidates that they exclude.
  private static final int GRAMS_MAX = 64;
  private static final int PREFIXES_MAX = 4;

  private static final FieldType GRAMS = new FieldType();

  static {
    GRAMS.setIndexOptions(IndexOptions.DOCS);
    GRAMS.setOmitNorms(true);
    GRAMS.freeze();
  }

  private PostSchema() {}

  static Analyzer analyzer() {
    return new Analyzer() {
      @Override
      protected TokenStreamComponents createComponents(String field) {
        return new TokenStreamComponents(new NGramTokenizer(GRAM, GRAM));
      }
    };
  }

  static Document document(long index, int author, Command.Post post, GroupRef group) {
    More more = More.decode(post.more());
    Document document = new Document();
    document.add(new LongPoint(INDEX, index));
    document.add(new NumericDocValuesField(INDEX, index));
    document.add(new LongPoint(TIME, post.timeMs()));
    document.add(
        new Field(TEXT, SearchQuery.fold(SearchQuery.texts(post.text(), more)) + PADDING, GRAMS));
    document.add(keyword(author(author)));
    if (!more.pictures().isEmpty()) {
      document.add(keyword(MEDIA));
    }
    if (more.isReply()) {
      document.add(keyword(REPLY));
    }
    if (!group.isNone()) {
      document.add(keyword(IN_GROUP));
      document.add(keyword(group(group.id())));
    }
    return document;
  }

  private static Field keyword(Term term) {
    return new StringField(term.field(), term.bytes(), Field.Store.NO);
  }

  private static Term group(int id) {
    return new Term(GROUP, Integer.toString(id));
  }

  static Term author(long id) {
    return new Term("author", Long.toString(id));
  }

  /** Returns the query for a selection; empty if the index cannot narrow it. */
  static Optional<Query> query(TimelineReads.Selection wanted) {
    boolean isByOneOrAll =
        wanted
            .authors()
            .map(authors -> authors.ids().length == 1 && authors.since()[0] <= wanted.behindIndex())
            .orElse(true);
    if (wanted.search().isEmpty() || wanted.withBoosts() || !isByOneOrAll) {
      return Optional.empty();
    }
    SearchQuery search = wanted.search().get();
    List<Query> clauses = textClauses(search.terms());
    if (search.needsMedia()) {
      clauses.add(new TermQuery(MEDIA));
    }
    if (search.needsReply()) {
      clauses.add(new TermQuery(REPLY));
    }
    if (search.sinceMs() != Long.MIN_VALUE || search.untilMs() != Long.MAX_VALUE) {
      clauses.add(LongPoint.newRangeQuery(TIME, search.sinceMs(), search.untilMs()));
    }
    // No posting list has the posts of one author in some groups.
    boolean needsIndex = wanted.authors().isPresent() && wanted.sources().groups().ids().length > 0;
    if (clauses.isEmpty() && !needsIndex) {
      return Optional.empty();
    }
    wanted.authors().ifPresent(authors -> clauses.add(new TermQuery(author(authors.ids()[0]))));
    BooleanQuery.Builder all = new BooleanQuery.Builder();
    clauses.forEach(clause -> all.add(clause, BooleanClause.Occur.FILTER));
    return Optional.of(all.add(clause(wanted.sources())).build());
  }

  /** A public post has no term of its own, so that indexes from before groups stay valid. */
  private static BooleanClause clause(TimelineReads.Sources sources) {
    Query inWantedGroup =
        new TermInSetQuery(
            GROUP,
            Arrays.stream(sources.groups().ids()).mapToObj(id -> group(id).bytes()).toList());
    if (!sources.withPublic()) {
      return new BooleanClause(inWantedGroup, BooleanClause.Occur.FILTER);
    }
    Query inOtherGroup =
        new BooleanQuery.Builder()
            .add(new TermQuery(IN_GROUP), BooleanClause.Occur.FILTER)
            .add(inWantedGroup, BooleanClause.Occur.MUST_NOT)
            .build();
    return new BooleanClause(inOtherGroup, BooleanClause.Occur.MUST_NOT);
  }

  private static List<Query> textClauses(List<String> terms) {
    List<String> grams = terms.stream().flatMap(PostSchema::grams).distinct().toList();
    List<Query> clauses = new ArrayList<>();
    for (int i = 0; i < grams.size(); i += 1 + grams.size() / GRAMS_MAX) {
      clauses.add(new TermQuery(new Term(TEXT, grams.get(i))));
    }
    List<String> prefixes =
        terms.stream()
            .filter(term -> term.codePointCount(0, term.length()) < GRAM)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .limit(PREFIXES_MAX)
            .toList();
    for (String prefix : prefixes) {
      // One or two letters occur in most posts, so the matcher checks them faster.
      if (clauses.isEmpty() || !prefix.matches("[A-Z]{1,2}")) {
        clauses.add(new PrefixQuery(new Term(TEXT, prefix)));
      }
    }
    return clauses;
  }

  private static Stream<String> grams(String term) {
    int[] points = term.codePoints().toArray();
    return IntStream.rangeClosed(0, points.length - GRAM)
        .mapToObj(start -> new String(points, start, GRAM));
  }
}
