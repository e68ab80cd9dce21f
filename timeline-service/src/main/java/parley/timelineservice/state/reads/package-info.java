/** What queries may read of the state, and what each reader may see. */
package parley.timelineservice.state.reads;
