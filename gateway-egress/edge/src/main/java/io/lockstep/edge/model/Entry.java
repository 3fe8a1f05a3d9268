package io.lockstep.edge.model;

import io.lockstep.commands.json.Doc;

@Doc("An event with its cursor")
public record Entry<T>(
        @Doc("Cursor, for the parameter before and the stream's field after")
        String at,

        T data) {}
