/** Sign-up sheets: who holds which place. Nothing here reads a post, which is erasable. */
package parley.timelineservice.state.sheets;
