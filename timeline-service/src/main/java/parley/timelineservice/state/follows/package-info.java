/** Follows, locked accounts with their requests, and who reads followers-only threads. */
package parley.timelineservice.state.follows;
