package io.lockstep.process.redundancy;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import java.util.Optional;
import java.util.stream.Stream;

/** What must outlive a machine. The paper venue stands in for an exchange, and trading does not need the edge. */
enum Service {
    CLUSTER(ProcessKind.MEMBER, "the cluster", "members"),
    ORDERS(ProcessKind.GATEWAY, "orders", "gateways"),
    MARKET_DATA(ProcessKind.FEED, "market data", "feeds"),
    BOTS(ProcessKind.RUNNER, "bots", "runners"),
    MODELS(ProcessKind.CALC, "Python models", "calc"),
    BUDGETS(ProcessKind.RISK, "risk budgets", "risk"),
    NOTIFICATIONS(ProcessKind.CONNECT, "notifications", "connectors");

    final ProcessKind kind;
    final String label;
    private final String setting;

    Service(ProcessKind kind, String label, String setting) {
        this.kind = kind;
        this.label = label;
        this.setting = setting;
    }

    static Optional<Service> of(DeployedProcess process) {
        return Stream.of(values()).filter(each -> each.kind == process.kind()).findFirst();
    }

    boolean isForTrading() {
        return this != NOTIFICATIONS;
    }

    /** The number of healthy processes that it needs. */
    int quorum(int listed) {
        return this == CLUSTER ? listed / 2 + 1 : 1;
    }

    String layoutRemedy() {
        return this == CLUSTER
                ? "Run three members, each on its own machine: ops/runbooks/grow.md"
                : "Add a process on another machine to deployment." + setting + ", and run lockstep up there.";
    }
}
