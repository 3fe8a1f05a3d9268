package io.lockstep.clusternode.config;

import io.lockstep.process.HostPort;
import io.lockstep.process.log.ClusterAddress;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The members' addresses: host and base port each, by member id. */
public record MemberAddresses(List<Address> addresses) {
    /** A member uses the nine ports after its first one. */
    private static final int LAST_BASE_PORT = 65_535 - 9;

    /** Where one member is. */
    public record Address(String host, int basePort) {
        public String archive() {
            return host + ":" + (basePort + 1);
        }

        String ingress() {
            return host + ":" + (basePort + 2);
        }

        public String consensus() {
            return host + ":" + consensusPort();
        }

        public int consensusPort() {
            return basePort + 3;
        }

        String log() {
            return host + ":" + logPort();
        }

        public int logPort() {
            return basePort + 4;
        }

        String catchup() {
            return host + ":" + (basePort + 5);
        }

        public int httpPort() {
            return basePort + 6;
        }

        /** Where other members answer while it takes a copy from them. */
        public int copiesPort() {
            return basePort + 7;
        }

        /** UDP: where other members request its profile. */
        public int profilePort() {
            return basePort + 8;
        }

        /** @param setting where it stands */
        public static Address parse(String setting, String text) {
            final HostPort address = HostPort.parse(setting, text);
            if (address.port() > LAST_BASE_PORT) {
                throw new IllegalArgumentException(
                        setting + ": a member also uses the next nine ports, so the port must be " + LAST_BASE_PORT
                                + " or less, but is " + address.port());
            }
            return new Address(address.host(), address.port());
        }

        /** As settings say it. */
        @Override
        public String toString() {
            return host + ":" + basePort;
        }
    }

    public MemberAddresses {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty() || addresses.size() % 2 == 0) {
            throw new IllegalArgumentException(
                    "members must list an odd number of addresses, usually 3, but lists " + addresses.size());
        }
    }

    /** @param members each {@code host:basePort} */
    public static MemberAddresses parse(List<String> members) {
        return new MemberAddresses(
                members.stream().map(member -> Address.parse("members", member)).toList());
    }

    public int count() {
        return addresses.size();
    }

    public Address get(int id) {
        return addresses.get(id);
    }

    /** As one of them reaches all. */
    public ClusterAddress seenFrom(int id) {
        return new ClusterAddress(addresses.stream().map(Address::toString).toList(), get(id).host());
    }

    /** As the consensus module wants it. */
    public String clusterMembers() {
        return IntStream.range(0, count())
                .mapToObj(id -> {
                    final Address a = addresses.get(id);
                    return String.join(
                            ",", Integer.toString(id), a.ingress(), a.consensus(), a.log(), a.catchup(), a.archive());
                })
                .collect(Collectors.joining("|"));
    }

    /** As a client of the cluster wants it. */
    public String ingressEndpoints() {
        return IntStream.range(0, count())
                .mapToObj(id -> id + "=" + addresses.get(id).ingress())
                .collect(Collectors.joining(","));
    }
}
