/** Groups, the roles in them, and what each role allows. */
package parley.timelineservice.state.groups;
