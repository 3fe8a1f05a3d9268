package io.lockstep.backtest.search;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.lockstep.archivetools.metrics.Returns;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * A directory with the parts of one search, each in a file {@code part-I-of-N.json}.
 *
 * @param options those of the command line that influence a result, which all parts must share
 */
public record PartFiles(Path directory, Map<String, List<String>> options) {
    private static final ObjectMapper JSON =
            JsonMapper.builder().addMixIn(Returns.class, StoredReturns.class).build();

    record Content(String version, Map<String, List<String>> options, Map<String, String> digests, SearchPart part) {}

    /** The deflated Sharpe ratio needs the exact moments. */
    @JsonAutoDetect(
            fieldVisibility = JsonAutoDetect.Visibility.ANY,
            getterVisibility = JsonAutoDetect.Visibility.NONE,
            isGetterVisibility = JsonAutoDetect.Visibility.NONE)
    abstract static class StoredReturns {
        @JsonCreator
        StoredReturns(@JsonProperty("periodNs") long periodNs) {}
    }

    /**
     * Replaces the file atomically, so a part can be retried.
     *
     * @param inputs the files that options name, by option. Market data and jars have their own digests
     */
    public Path write(SearchPart part, Map<String, Path> inputs) throws IOException {
        final Map<String, String> digests = new TreeMap<>(part.digests());
        for (final Map.Entry<String, Path> input : inputs.entrySet()) {
            final Checksum checksum = new CRC32C();
            checksum.update(Files.readAllBytes(input.getValue()));
            digests.put("file for " + input.getKey(), Long.toHexString(checksum.getValue()));
        }
        final Path file = directory.resolve("part-" + part.index() + "-of-" + part.count() + ".json");
        final Path next = Files.createDirectories(directory).resolve("." + UUID.randomUUID());
        Files.write(next, JSON.writeValueAsBytes(new Content(Release.BUILD, options, digests, part)));
        return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** @throws IOException unless the directory has all parts of this search, and no others */
    public List<SearchPart> readAll() throws IOException {
        final List<Content> contents = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "part-*-of-*.json")) {
            for (final Path file : files) {
                contents.add(read(file));
            }
        }
        final List<SearchPart> parts = contents.stream().map(Content::part).toList();
        final List<Integer> counts =
                parts.stream().map(SearchPart::count).distinct().sorted().toList();
        if (counts.size() != 1) {
            throw new IOException(
                    counts.isEmpty()
                            ? directory + " has no file part-I-of-N.json: write them with --part I/N --parts-dir "
                                    + directory
                            : directory + " mixes splits into " + counts + " parts: delete the files of all but one");
        }
        final Set<Integer> missing =
                new TreeSet<>(IntStream.range(0, counts.getFirst()).boxed().toList());
        parts.forEach(part -> missing.remove(part.index()));
        if (!missing.isEmpty() || parts.size() != counts.getFirst()) {
            throw new IOException(directory + " must have each of the " + counts.getFirst() + " parts once, but has "
                    + parts.size() + " files, and lacks the parts " + missing);
        }
        for (final Content content : contents) {
            requireSameInputs(contents.getFirst(), content);
        }
        return parts;
    }

    private static void requireSameInputs(Content first, Content other) throws IOException {
        for (final Map.Entry<String, String> digest : first.digests().entrySet()) {
            if (!digest.getValue().equals(other.digests().get(digest.getKey()))) {
                throw new IOException("the parts " + first.part().index() + " and "
                        + other.part().index() + " differ in their " + digest.getKey()
                        + ": give all machines the same files, and run the wrong parts again");
            }
        }
    }

    private Content read(Path file) throws IOException {
        final Content content;
        try {
            content = JSON.readValue(file.toFile(), Content.class);
        } catch (JsonProcessingException e) {
            throw new IOException(file + " is damaged, or of another version: run that part again", e);
        }
        if (content == null
                || content.part() == null
                || content.digests() == null
                || !Release.BUILD.equals(content.version())) {
            throw new IOException(file + " was not written by Lockstep " + Release.BUILD + ": run that part again");
        }
        if (!options.equals(content.options())) {
            throw new IOException(file + " is of a search with the options " + content.options() + ", but this one has "
                    + options + ". Give --merge and every --part the same options");
        }
        return content;
    }
}
