/**
 * Sign-up sheets in the state machine: {@code SheetRules} judges their commands, {@code
 * SheetChanges} says what these change, and {@code Sheets} is their memory. None of them reads a
 * post, which is erasable.
 */
package parley.timelineservice.state.sheets;
