/**
 * Generates the data folders of a large community. A number of members enters, and three restored
 * hosts with finished indexes leave. Unlike the rest of the laboratory, it uses the storage
 * directly, so it runs in its own JVM with the libraries of a built Parley. Experiments use only
 * {@code Population} and {@code Manifest}. Begin with {@code GeneratorMain}.
 */
package parley.acceptance.evaluation.million.generator;
