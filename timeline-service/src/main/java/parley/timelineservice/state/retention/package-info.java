/** Retention rules, the clock that ages posts, and the list of pending deletions. */
package parley.timelineservice.state.retention;
