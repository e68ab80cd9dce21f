/** Posts with their edits, reactions, polls and pictures. Only the log holds their texts. */
package parley.timelineservice.state.posts;
