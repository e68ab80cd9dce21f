/** Turns what members write into commands. Start with {@code PostPipeline}. */
package parley.frontend.v1.writing;
