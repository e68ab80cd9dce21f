package parley.frontend.call;

/** The callers whom the {@link Gate} lets through to a method. */
public enum Audience {
  /** Also strangers in a closed community. The method itself must keep members' data secret. */
  ANYBODY,
  /** As {@link #MEMBERS}, and also users who wait for approval or must add a second factor. */
  SIGNED_IN,
  /** Everybody in an open community, and members and operators in a closed one. */
  MEMBERS,
  /** Administrators and operators. */
  ADMINISTRATORS
}
