package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All cells of a deployment file, in alphabetical order. A file without a section {@code cells} has one. */
public record Firm(List<Deployment> cells) {
    public static final int MAX_CELLS = 16;

    /** @param file with {@code #NAME}, the result has only that cell */
    public static Firm load(Path file) {
        final List<String> names = SettingsFile.read(file).cells();
        if (names.size() > MAX_CELLS) {
            throw new IllegalArgumentException(
                    file + " has " + names.size() + " cells, but at most " + MAX_CELLS + " are supported");
        }
        return new Firm(
                names.isEmpty()
                        ? List.of(Deployment.load(file))
                        : names.stream()
                                .map(name -> Deployment.load(FirmFile.withCell(file, name)))
                                .toList());
    }

    /** The first cell of a file that has several; any other path as it is. */
    public static Path homeOf(Path file) {
        final List<String> names = SettingsFile.read(file).cells();
        return names.isEmpty() ? file : FirmFile.withCell(file, names.getFirst());
    }

    /** The cell with which the edge and the risk service are started. */
    public Deployment home() {
        return cells.getFirst();
    }

    public FirmDirectory directory() {
        return new FirmDirectory(
                home().firmName(), cells.stream().map(Firm::entry).toList());
    }

    private static FirmDirectory.Entry entry(Deployment cell) {
        final Config contents = ConfigFiles.loadPartly("cell", cell.file());
        final Stream<Integer> accounts = Stream.concat(
                objects(ConfigFiles.loadPartly("gateway", cell.file()), "accounts")
                        .map(account -> account.getInt("id")),
                objects(contents, "shards").map(shard -> shard.getInt("account")));
        return new FirmDirectory.Entry(
                cell.name(),
                accounts.distinct().sorted().toList(),
                objects(contents, "strategies")
                        .map(strategy -> strategy.getString("name"))
                        .toList());
    }

    private static Stream<Config> objects(Config section, String list) {
        return section.getList(list).stream()
                .filter(ConfigObject.class::isInstance)
                .map(value -> ((ConfigObject) value).toConfig());
    }

    /** @throws IllegalArgumentException if two cells share an account, an API key, a number or a port */
    public void requireDisjointCells() {
        final Map<String, String> owners = new HashMap<>();
        for (final Deployment cell : cells.size() > 1 ? cells : List.<Deployment>of()) {
            final Config gateway = ConfigFiles.loadPartly("gateway", cell.file());
            entry(cell)
                    .accounts()
                    .forEach(id -> claim(
                            owners,
                            cell,
                            "the account " + id,
                            "",
                            "give each cell its own account numbers, in gateway.accounts and cell.shards"));
            objects(gateway, "accounts")
                    .forEach(account -> claim(
                            owners, cell, "one API key", keyOf(account), "an account at a venue belongs to one cell"));
            claim(
                    owners,
                    cell,
                    "gateway.cell = " + gateway.getInt("cell"),
                    "",
                    "give each cell its own number, which its client order ids contain");
            for (final DeployedProcess process : cell.processes()) {
                process.ports()
                        .forEach(port ->
                                claim(owners, cell, process.host() + ":" + port, "", "move the processes of one cell"));
            }
        }
    }

    /** Where the key comes from, not its value: this machine may not be able to read it. */
    private static String keyOf(Config account) {
        final ConfigValue file = account.root().get("api-key-file");
        final ConfigValue key = file == null ? account.root().get("api-key") : file;
        return account.getString("venue") + (key == null ? "" : key.render(ConfigRenderOptions.concise()));
    }

    private static void claim(Map<String, String> owners, Deployment cell, String what, String detail, String remedy) {
        final String owner = owners.putIfAbsent(what + detail, cell.name());
        if (owner != null && !owner.equals(cell.name())) {
            throw new IllegalArgumentException(
                    "the cells " + owner + " and " + cell.name() + " both use " + what + ": " + remedy);
        }
    }
}
