/** Direct messages, and who has a seat in each conversation. */
package parley.timelineservice.state.messages;
