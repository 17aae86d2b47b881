using Jarvis.Platform.Core;
using Jarvis.Platform.Events;

namespace Jarvis.Platform.Auth;

/// <summary>Lets administrators change the second-factor policy and reset an account's factors.</summary>
internal sealed class SecondFactorAdministration(
    SecondFactorStore store,
    Documents<SecondFactorPolicy> policies,
    EnrollmentRequirement requirement,
    SessionService sessionService,
    EmergencySignInGuard emergencyGuard,
    IEnumerable<IFactorResetHandler> resetHandlers,
    EventLog events
)
{
    public async Task<Versioned<SecondFactorPolicyView>> GetPolicyAsync(CancellationToken cancellationToken)
    {
        var (policy, version) = await policies.GetVersionedAsync(cancellationToken);
        var view = new SecondFactorPolicyView(
            [.. Enum.GetValues<AccountRole>().Where(policy.IsRequiredFor)],
            policy.OperatorPasskeyApproval,
            await store.ListEnrolledUsersAsync(cancellationToken)
        );
        return new(view, version);
    }

    public async Task<ApiError?> SetPolicyAsync(
        SecondFactorPolicyRequest request,
        long? version,
        CurrentUser admin,
        CancellationToken cancellationToken
    )
    {
        if (request.RequiredRoles.Contains(AccountRole.Device))
        {
            return ApiError.BadRequest(
                "SECOND_FACTOR_ROLE",
                "Devices sign in unattended and cannot use a second factor. Choose from viewer, operator and admin."
            );
        }

        var requested = new SecondFactorPolicy
        {
            RequiredForViewers = request.RequiredRoles.Contains(AccountRole.Viewer),
            RequiredForOperators = request.RequiredRoles.Contains(AccountRole.Operator),
            RequiredForAdmins = request.RequiredRoles.Contains(AccountRole.Admin),
            OperatorPasskeyApproval = request.OperatorPasskeyApproval,
        };
        if (await requirement.AppliesAsync(requested, admin.Name, admin.Role, cancellationToken))
        {
            return ApiError.Conflict(
                "NO_SECOND_FACTOR",
                "Add a second factor to your own account before you require one for administrators."
            );
        }

        var saved = await policies.PutAsync(requested, version, cancellationToken);
        if (saved.Failed)
        {
            return saved.Error;
        }

        var policy = saved.Value.Value;
        var roles = string.Join(
            ", ",
            Enum.GetValues<AccountRole>().Where(policy.IsRequiredFor).Select(Policies.ForRole)
        );
        events.PostUserEvent(
            "mfa.policy-changed",
            Severity.Warning,
            admin.Name,
            $"{admin.Name} changed the second-factor policy. Required for: {(roles.Length > 0 ? roles : "no role")}. "
                + $"Passkey approval by operators: {(policy.OperatorPasskeyApproval ? "on" : "off")}"
        );
        await ApplyToSessionsAsync();
        return null;
    }

    public async Task<ApiError?> ResetAsync(string user, CurrentUser admin, CancellationToken cancellationToken)
    {
        var result = await store.ResetAsync(user, cancellationToken);
        if (result is ResetFactorsResult.UnknownAccount)
        {
            return ApiError.NotFound("USER_UNKNOWN", "No account has that name. GET /api/users lists all accounts.");
        }

        if (result is ResetFactorsResult.NoFactors)
        {
            return ApiError.Conflict("NO_SECOND_FACTOR", $"{user} has no second factor.");
        }

        emergencyGuard.Update(user, hasSecondFactor: false);
        events.PostUserEvent(
            "mfa.reset",
            Severity.Warning,
            admin.Name,
            $"{admin.Name} reset the second factors of {user}"
        );
        await sessionService.EndAllForUserAsync(user, "the account's second factors were reset");
        foreach (var handler in resetHandlers)
        {
            await handler.OnFactorsResetAsync(user);
        }

        return null;
    }

    // Ending a session also closes its hub connections and terminals.
    private async Task ApplyToSessionsAsync()
    {
        var sessions = (await sessionService.ListAsync(CancellationToken.None))
            .Select(session => (Session: session, WasRestricted: session.EnrollmentRequired is true))
            .ToList();
        foreach (var (session, wasRestricted) in sessions)
        {
            session.EnrollmentRequired = null;
            if (await requirement.EvaluateAsync(session, CancellationToken.None) is not false && !wasRestricted)
            {
                await sessionService.EndAsync(session.Id, "your role now requires a second factor");
            }
        }
    }
}
