package parley.log;

/** The bytes are not encoded entries. A replica must stop at such a batch. */
public final class MalformedEntries extends IllegalArgumentException {

  MalformedEntries(String what) {
    super(what);
  }

  MalformedEntries(String what, Throwable cause) {
    super(what, cause);
  }
}
