/** Tests that put one stream through the frontend, the web UI and the library together. */
package parley.streams;
