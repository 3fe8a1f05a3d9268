package io.lockstep.services;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** MinIO, an S3-compatible server, with one bucket. It contacts no other host. */
public final class MinioServer extends Server {
    public static final String BUCKET = "backups";
    public static final String ACCESS_KEY = "test";
    public static final String SECRET_KEY = "test-secret";

    private final Path program;

    public MinioServer() throws IOException {
        program = Programs.require("minio");
        super("minio", "API: http");
        Files.createDirectories(directory().resolve("data").resolve(BUCKET));
    }

    @Override
    protected List<String> command() {
        return List.of(
                "env",
                "HOME=" + directory(),
                "MINIO_UPDATE=off",
                "MINIO_CALLHOME_ENABLE=off",
                "MINIO_BROWSER=off",
                "MINIO_ROOT_USER=" + ACCESS_KEY,
                "MINIO_ROOT_PASSWORD=" + SECRET_KEY,
                program.toString(),
                "server",
                "--address",
                LOOPBACK + ":" + port(),
                "data");
    }

    public String url() {
        return "http://" + LOOPBACK + ":" + port();
    }
}
