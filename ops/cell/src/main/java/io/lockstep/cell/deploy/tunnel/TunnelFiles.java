package io.lockstep.cell.deploy.tunnel;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.LocalHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.XECPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The wg-quick configurations of all machines, which are numbered from 1. Every machine keeps all of them with the other secrets, so that a
 * lost machine can return under its key. Its peers learn its new address from its handshake.
 */
public record TunnelFiles(Path secrets) {
    public static final int PORT = 51_820;

    private static final String NETWORK = "10.77.0.";
    private static final int KEY_BYTES = 32;
    private static final int MAX_MACHINES = 5;

    /** Empty unless the members use the tunnel. */
    public static Optional<TunnelFiles> of(Deployment deployment) {
        return deployment
                .secretsDirectory()
                .map(TunnelFiles::new)
                .filter(files -> deployment.hosts().contains(address(1)) && Files.isDirectory(files.directory()));
    }

    /** A machine's address inside the tunnel. */
    public static String address(int machine) {
        return NETWORK + machine;
    }

    public static List<String> addresses(int machines) {
        return IntStream.rangeClosed(1, machines).mapToObj(TunnelFiles::address).toList();
    }

    /** Empty while this machine has no tunnel address. */
    public static OptionalInt runningMachine() {
        return IntStream.rangeClosed(1, MAX_MACHINES)
                .filter(machine -> LocalHost.owns(address(machine)))
                .findFirst();
    }

    public static String interfaceName(int machine) {
        return "lockstep" + machine;
    }

    public static void requireOutside(List<String> hosts) {
        if (hosts.stream().anyMatch(host -> host.startsWith(NETWORK))) {
            throw new IllegalArgumentException("--hosts is " + hosts + ", but " + NETWORK
                    + "x is the tunnel's own network. Name the machines' addresses outside it");
        }
    }

    public Path directory() {
        return secrets.resolve("wireguard");
    }

    public Path file(int machine) {
        return directory().resolve(interfaceName(machine) + ".conf");
    }

    /** Generates new keys. The hosts are the machines' addresses outside the tunnel. */
    public void create(List<String> hosts) throws IOException {
        final List<KeyPair> keys = hosts.stream().map(_ -> newKey()).toList();
        for (int machine = 1; machine <= hosts.size(); machine++) {
            final byte[] scalar = ((XECPrivateKey) keys.get(machine - 1).getPrivate())
                    .getScalar()
                    .orElseThrow();
            final StringBuilder text = new StringBuilder(
                    """
                [Interface]
                Address = %s/32
                ListenPort = %s
                PrivateKey = %s
                # Linux accepts packets for this address on every interface, so a neighbour could bypass the tunnel.
                %s
                """.formatted(address(machine), PORT, base64(scalar), String.join("\n", hooks(machine))));
            for (int peer = 1; peer <= hosts.size(); peer++) {
                if (peer != machine) {
                    text.append("""

                        [Peer]
                        PublicKey = %s
                        AllowedIPs = %s/32
                        Endpoint = %s:%s
                        PersistentKeepalive = 5
                        """.formatted(
                                    base64(keys.get(peer - 1).getPublic().getEncoded()),
                                    address(peer),
                                    hosts.get(peer - 1),
                                    PORT));
                }
            }
            write(machine, text.toString());
        }
    }

    /** The lines that wg-quick executes. */
    static List<String> hooks(int machine) {
        final String rule = " INPUT -d " + address(machine) + " ! -i %i -m addrtype ! --src-type LOCAL -j DROP";
        final String accept = " INPUT -d " + address(machine) + " -i %i -j ACCEPT";
        return List.of(
                "PostUp = iptables -I" + rule,
                "PostDown = iptables -D" + rule,
                "# A firewall that denies by default would drop the tunnel's decrypted packets.",
                "PostUp = iptables -I" + accept,
                "PostDown = iptables -D" + accept,
                "# Packets that wait for a dead neighbour's ARP reply would fill wireguard-go's only socket, and block the other peers.",
                "PostUp = [ ! -S /var/run/wireguard/%i.sock ] || echo 32768 | tee /proc/sys/net/ipv?/neigh/*/unres_qlen_bytes");
    }

    /** A machine's address outside the tunnel, as one of its peers lists it. */
    public String endpoint(int machine) throws IOException {
        return findEndpoint(machine == 1 ? 2 : 1, machine).group(2);
    }

    /** Keeps the keys, the ports and the user's additions. */
    public void setEndpoints(List<String> hosts) throws IOException {
        for (int machine = 1; machine <= hosts.size(); machine++) {
            for (int peer = 1; peer <= hosts.size(); peer++) {
                if (peer != machine) {
                    final String host = hosts.get(peer - 1);
                    write(machine, findEndpoint(machine, peer).replaceFirst(found -> found.group(1) + host));
                }
            }
        }
    }

    private Matcher findEndpoint(int machine, int peer) throws IOException {
        final String line = "AllowedIPs = " + address(peer) + "/32";
        final Matcher matcher = Pattern.compile("(" + Pattern.quote(line) + "\\s+Endpoint = )(\\S+)(?=:\\d+\\s)")
                .matcher(Files.readString(file(machine)));
        if (!matcher.find()) {
            throw new IOException(file(machine) + " must have a line Endpoint = HOST:PORT after " + line
                    + ". Correct it, or copy it from another machine");
        }
        return matcher;
    }

    private void write(int machine, String text) throws IOException {
        DurableFiles.replacePrivate(file(machine), text.getBytes(StandardCharsets.UTF_8));
        for (final Path path : List.of(directory(), file(machine))) {
            Files.setOwner(path, Files.getOwner(secrets)); // also under sudo
        }
    }

    private static KeyPair newKey() {
        try {
            return KeyPairGenerator.getInstance("X25519").generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks X25519", e);
        }
    }

    /** The X.509 encoding of a public key ends with the raw key. */
    private static String base64(byte[] key) {
        return Base64.getEncoder().encodeToString(Arrays.copyOfRange(key, key.length - KEY_BYTES, key.length));
    }
}
