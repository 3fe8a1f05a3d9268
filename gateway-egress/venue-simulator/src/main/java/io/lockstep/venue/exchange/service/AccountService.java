package io.lockstep.venue.exchange.service;

import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.account.Transfers;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.MarginControl;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Caller;
import io.lockstep.venue.exchange.request.Operation;
import io.lockstep.venue.exchange.request.Parameters;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Handles account requests: balances, positions, and USD-M settings. */
public final class AccountService {
    private final RequestPipeline path;
    private final Listings listings;
    private final FundingPayments funding;
    private final Fees fees;
    private final MarginControl margins;
    private final Transfers transfers;
    private boolean sharesFundingIds;

    public AccountService(
            RequestPipeline path,
            Listings listings,
            FundingPayments funding,
            Fees fees,
            MarginControl margins,
            Transfers transfers) {
        this.transfers = transfers;
        this.path = path;
        this.listings = listings;
        this.funding = funding;
        this.fees = fees;
        this.margins = margins;
    }

    public Transfers transfers() {
        return transfers;
    }

    /** What trades cost everybody. */
    public Fees fees() {
        return fees;
    }

    public void account(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.ACCOUNT,
                parameters,
                answer,
                _ -> new Outcome.Standing(
                        path.account(caller), funding, margins, fees, !parameters.isTrue("omitZeroBalances")));
    }

    /** What orders of a symbol must keep. */
    public void filters(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.GENERAL,
                parameters,
                answer,
                _ -> new Outcome.Filters(listings.require(caller.market(), parameters.find("symbol"))));
    }

    /** How a USD-M account wants its positions to be. */
    public void settings(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.GENERAL, parameters, answer, _ -> new Outcome.Settings(path.account(caller)));
    }

    /** The same of one contract, or of all. */
    public void symbolSettings(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.GENERAL,
                parameters,
                answer,
                _ -> new Outcome.SymbolSettings(path.account(caller), wanted(caller, parameters)));
    }

    private List<Listing> wanted(Caller caller, Parameters parameters) throws Refusal {
        final String symbol = parameters.find("symbol");
        return symbol == null ? listings.in(caller.market()) : List.of(listings.require(caller.market(), symbol));
    }

    /** What the account's trades of a symbol cost. */
    public void commission(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.GENERAL,
                parameters,
                answer,
                _ -> new Outcome.Commission(listings.require(caller.market(), parameters.find("symbol")), fees));
    }

    /** What a spot order would cost. */
    public Outcome commissionOfOrder() {
        return new Outcome.OrderCommission(fees);
    }

    /** The wallet of a USD-M account. */
    public void wallet(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.WALLET, parameters, answer, _ -> new Outcome.Wallet(path.account(caller), margins));
    }

    /** The positions of a USD-M account: on one symbol, or on all. */
    public void positions(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.POSITIONS, parameters, answer, _ -> {
            final PaperAccount account = path.account(caller);
            return new Outcome.Positions(
                    account,
                    wanted(caller, parameters).stream().map(account::holding).toList(),
                    funding,
                    margins);
        });
    }

    /** The bookings on the wallet of a USD-M account. */
    public void incomes(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.INCOMES, parameters, answer, _ -> {
            final PaperAccount account = path.account(caller);
            return new Outcome.Incomes(IncomeQuery.parse(parameters).select(account).stream()
                    .map(income -> sharesFundingIds ? withSharedId(account, income) : income)
                    .toList());
        });
    }

    /** Lists an account's funding payments of one second under the id of the first. The ledger keeps their own ids. */
    public void shareFundingIds() {
        sharesFundingIds = true;
    }

    private static PaperIncome withSharedId(PaperAccount account, PaperIncome income) {
        if (income.kind() != PaperIncome.Kind.FUNDING_FEE) {
            return income;
        }
        final long second = TimeUnit.NANOSECONDS.toSeconds(income.timeNs());
        final PaperIncome first = account.incomes().stream()
                .filter(each -> each.kind() == income.kind() && TimeUnit.NANOSECONDS.toSeconds(each.timeNs()) == second)
                .findFirst()
                .orElse(income);
        return new PaperIncome(
                first.transactionId(),
                income.listing(),
                income.kind(),
                income.units(),
                income.asset(),
                income.timeNs(),
                0);
    }

    public void setLeverage(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.LEVERAGE, parameters, answer, _ -> {
            final Listing listing = listings.require(caller.market(), parameters.find("symbol"));
            parameters.require("leverage");
            final UsdmSettings settings = path.account(caller).settings();
            margins.setLeverage(path.account(caller), listing, parameters.findNumber("leverage", 0));
            return new Outcome.Leverage(listing, settings.leverage(listing));
        });
    }

    public void setMarginType(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.MARGIN_TYPE, parameters, answer, _ -> {
            final PaperAccount account = path.account(caller);
            final Listing listing = listings.require(caller.market(), parameters.find("symbol"));
            margins.setMarginType(account, listing, parameters.require("marginType"));
            return new Outcome.Done();
        });
    }

    /** Whether each contract has two positions. */
    public void positionMode(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(
                caller,
                Operation.GENERAL,
                parameters,
                answer,
                _ -> new Outcome.Flag(
                        "dualSidePosition", path.account(caller).settings().isHedged()));
    }

    public void setPositionMode(Caller caller, Parameters parameters, Outcome.Answer answer) {
        path.ask(caller, Operation.GENERAL, parameters, answer, _ -> {
            final PaperAccount account = path.account(caller);
            parameters.require("dualSidePosition");
            account.settings().setHedged(parameters.isTrue("dualSidePosition"), account.holdings(Market.USDM));
            return new Outcome.Done();
        });
    }
}
