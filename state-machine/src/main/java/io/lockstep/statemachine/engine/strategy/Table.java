package io.lockstep.statemachine.engine.strategy;

/** A persistent table of numbers, initially 0. */
public final class Table {
    private final Memory memory;
    private final int at;
    private final int rows;
    private final int columns;

    Table(Memory memory, int rows, int columns) {
        if (rows < 1 || columns < 1) {
            throw new IllegalArgumentException(
                    "a table needs at least one row and column, but has " + rows + " rows and " + columns + " columns");
        }
        this.memory = memory;
        this.rows = rows;
        this.columns = columns;
        at = memory.declare(Math.multiplyExact(rows, columns), 0);
    }

    /** Rows and columns are numbered from 0. */
    public long get(int row, int column) {
        return memory.values[place(row, column)];
    }

    public void set(int row, int column, long value) {
        memory.values[place(row, column)] = value;
    }

    private int place(int row, int column) {
        if (row < 0 || row >= rows || column < 0 || column >= columns) {
            throw new IndexOutOfBoundsException(
                    "row " + row + ", column " + column + " of " + rows + " rows and " + columns + " columns");
        }
        return at + row * columns + column;
    }

    public int rows() {
        return rows;
    }

    public int columns() {
        return columns;
    }
}
