package io.lockstep.edge.api;

import io.lockstep.commands.json.Doc;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.people.SignIn;
import io.lockstep.edge.people.SignInException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Routes that enable and remove a TOTP second factor. */
public final class SecondFactorRoutes {
    record TotpEnrolment(
            @Doc("In Base32, for typing into an authenticator app")
            String secret,

            @Doc("The otpauth URI") String uri,

            @Doc("The URI as a QR code: a data URL of an SVG image")
            String qrCode) {}

    record TotpCode(
            @Doc("The current code from the authenticator app")
            String code) {}

    record RecoveryCodes(
            @Doc("Each replaces a code once. Returned only once")
            List<String> recoveryCodes) {}

    private final SignIn signIn;
    private final People people;
    private final Supplier<String> publicUrl;

    public SecondFactorRoutes(SignIn signIn, People people, Supplier<String> publicUrl) {
        this.signIn = signIn;
        this.people = people;
        this.publicUrl = publicUrl;
    }

    public List<Route> routes() {
        return List.of(
                Route.post("/v1/second-factor", "Create a TOTP secret, which PUT then confirms")
                        .requires(Scope.READ)
                        .replies(TotpEnrolment.class, this::begin, 201),
                Route.put("/v1/second-factor", "Enable the second factor with a code. This ends your other sessions")
                        .requires(Scope.READ)
                        .body(TotpCode.class)
                        .returns(RecoveryCodes.class, this::confirm),
                Route.post("/v1/second-factor/removal", "Remove your second factor with a TOTP or recovery code")
                        .requires(Scope.READ)
                        .body(TotpCode.class)
                        .returnsNothing(this::remove),
                Route.delete("/v1/people/{person}/second-factor", "Remove the second factor of a user who has lost it")
                        .requires(Scope.PEOPLE)
                        .returnsNothing(this::reset));
    }

    private Reply<TotpEnrolment> begin(Call call) {
        final Person person = call.signedIn().person();
        if (people.isSingleSignOn(person.name())) {
            throw conflict(person.name() + " signs in through the identity provider", "Set up a second factor there.");
        } else if (person.passwordHash() == null) {
            throw conflict(
                    "a second factor needs a password, but " + person.name() + " has none", "Set a password first.");
        } else if (people.hasSecondFactor(person.name())) {
            throw conflict(person.name() + " already has a second factor", "Remove it first.");
        }
        final String secret = signIn.secondFactors().begin(person.name());
        final String host = URI.create(publicUrl.get()).getHost().replace(':', '-'); // a colon ends the label's issuer
        final String uri = "otpauth://totp/Lockstep:" + Route.part(person.name() + "@" + host) + "?secret=" + secret
                + "&issuer=Lockstep";
        return Reply.of(201, new TotpEnrolment(secret, uri, QrCode.dataUrl(uri)));
    }

    private RecoveryCodes confirm(Call call) {
        final Session caller = call.signedIn();
        final String person = caller.person().name();
        final String code = call.body(TotpCode.class).code();
        if (!signIn.secondFactors().isPending(person)) {
            throw conflict(person + " has no TOTP secret to confirm", "Start the set-up again.");
        }
        final List<String> recoveryCodes = signIn.secondFactors().confirm(person, code);
        if (recoveryCodes.isEmpty()) {
            throw Problem.invalid(
                    "code",
                    "does not match the new secret",
                    "Enter the app's current code, and check your device's clock.");
        }
        signIn.endSessions(person, caller.credential().digest());
        return new RecoveryCodes(recoveryCodes);
    }

    private Map<String, String> remove(Call call) {
        final String person = call.signedIn().person().name();
        final String code = call.body(TotpCode.class).code();
        if (!people.hasSecondFactor(person)) {
            throw conflict(person + " has no second factor", "There is nothing to remove.");
        }
        try {
            signIn.secondFactors().verify(person, code);
        } catch (SignInException e) {
            throw SignInRoutes.problem(e, person);
        }
        people.removeSecondFactor(person);
        return Map.of();
    }

    private Map<String, String> reset(Call call) {
        final String person = call.path("person");
        if (person.equals(call.signedIn().person().name()) || !people.removeSecondFactor(person)) {
            throw new Problem(
                            ProblemType.NOT_FOUND,
                            "there is no other user named \"" + person + "\" with a second factor")
                    .withRemedy("GET /v1/people lists the users. Remove your own second factor with a code.");
        }
        return Map.of();
    }

    private static Problem conflict(String detail, String remedy) {
        return new Problem(ProblemType.CONFLICT, detail).withRemedy(remedy);
    }
}
