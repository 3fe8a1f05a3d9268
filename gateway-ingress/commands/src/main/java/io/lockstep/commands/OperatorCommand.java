package io.lockstep.commands;

/**
 * A command as the user entered it: names instead of ids, and numbers as text with or without a unit. The components of each record
 * are the fields of its JSON body.
 */
public sealed interface OperatorCommand
        permits ScopedCommand,
                PlaceOrder,
                AmendOrder,
                CancelOrder,
                ClosePosition,
                CloseTrade,
                SetStop,
                AssignPosition,
                SetShardLimits,
                DecideChange,
                MoveFunds,
                SetReportingAsset,
                SetMargin,
                SetLeverage,
                AcceptBalances,
                AdoptHolding,
                SetMarginBrackets,
                Retire,
                DefineShard,
                DefineStrategy,
                ControlStrategy,
                SetParameter,
                CorrectLedger,
                SetTolerance,
                RaiseCapacity,
                RaiseLevel,
                RequestCheckpoint {}
