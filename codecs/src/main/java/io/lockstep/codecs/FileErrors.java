package io.lockstep.codecs;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Says what is wrong with a file: some of Java's exceptions have nothing but its name as their message. */
public final class FileErrors {
    private FileErrors() {}

    public static String text(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "no permission for " + denied.getFile();
            case NoSuchFileException missing -> missing.getFile() + " does not exist, or cannot be created";
            case FileAlreadyExistsException file -> file.getFile() + " is not a directory";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            default -> String.valueOf(e.getMessage());
        };
    }
}
