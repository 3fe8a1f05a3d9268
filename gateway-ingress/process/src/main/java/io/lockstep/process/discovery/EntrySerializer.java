package io.lockstep.process.discovery;

import io.lockstep.process.status.StatusJson;
import java.nio.charset.StandardCharsets;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.ServiceType;
import org.apache.curator.x.discovery.details.InstanceSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Curator's JSON format without its field {@code @class}, with which anyone who can write to ZooKeeper could make a reader instantiate
 * any class. An entry that is not a Lockstep process is read as an instance without a payload.
 */
final class EntrySerializer implements InstanceSerializer<RegisteredProcess> {
    private record Entry(
            String name,
            String id,
            String address,
            int port,
            long registrationTimeUTC,
            ServiceType serviceType,
            RegisteredProcess payload) {}

    private record Payload(@Nullable RegisteredProcess payload) {}

    static ServiceInstance<RegisteredProcess> instanceOf(String cell, RegisteredProcess process) {
        return new ServiceInstance<>(
                cell,
                process.id(),
                process.host(),
                process.port(),
                null,
                process,
                process.startedAtMs(),
                ServiceType.DYNAMIC,
                null);
    }

    @Override
    public byte[] serialize(ServiceInstance<RegisteredProcess> instance) {
        return StatusJson.write(new Entry(
                        instance.getName(),
                        instance.getId(),
                        instance.getAddress(),
                        instance.getPort(),
                        instance.getRegistrationTimeUTC(),
                        instance.getServiceType(),
                        instance.getPayload()))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public ServiceInstance<RegisteredProcess> deserialize(byte @Nullable [] bytes) {
        final RegisteredProcess process = StatusJson.read(
                        bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8), Payload.class)
                .map(Payload::payload)
                .orElse(null);
        return new ServiceInstance<>("", "", null, null, null, process, 0, ServiceType.DYNAMIC, null);
    }
}
