namespace Jarvis.Safety;

/// <summary>Repeats the gate's checks whose result an administrator can change while a call runs.</summary>
internal sealed class RunRechecker(KernelContext context, PreparedToolCall call, Caller caller)
{
    private const string KillSwitchRefusal = "The kill switch is on.";

    public bool IsKillSwitchOn => context.KillSwitch.Read().Active;

    /// <summary>Returns the reason why the run must not continue, or null.</summary>
    public async Task<string?> FindRefusalAsync(CancellationToken cancellationToken)
    {
        var deletedAccount = await DeletedAccounts.CheckAsync(caller, context.Host, cancellationToken);
        if (deletedAccount is not null)
        {
            return deletedAccount.Why;
        }

        foreach (var touched in call.Targets)
        {
            // A guest can have moved to a protected pool.
            var target = touched.State.Target;
            var current = target.Kind is Kind.Guest ? await ReadStateAsync(target, cancellationToken) : null;
            if (FindProtection(touched with { State = current ?? touched.State }) is { } reason)
            {
                return reason;
            }
        }

        return IsKillSwitchOn ? KillSwitchRefusal : null;
    }

    /// <summary>Returns the reason why the run must not change these targets now, or null.</summary>
    public async Task<string?> FindRefusalAsync(IEnumerable<Target> targets, CancellationToken cancellationToken)
    {
        if (IsKillSwitchOn)
        {
            return KillSwitchRefusal;
        }

        foreach (var target in targets)
        {
            var state = await ReadStateAsync(target, cancellationToken) ?? FindApprovedState(target);
            foreach (var affected in state?.Holds.Prepend(state) ?? [])
            {
                if (FindProtection(new(affected, Effect.Changes)) is { } reason)
                {
                    return reason;
                }
            }
        }

        return caller.Person is { } user && !await HasAccessAsync(user, cancellationToken)
            ? $"{PlainText.Shown(user, 100)}, who requested the action, may no longer make this change."
            : null;
    }

    private async Task<bool> HasAccessAsync(string user, CancellationToken cancellationToken)
    {
        if (await DeletedAccounts.CheckAsync(caller, context.Host, cancellationToken) is not null)
        {
            return false;
        }

        var role = await context.Host.RoleOf(user, cancellationToken);
        var scope = await context.Host.ScopeOf(user, cancellationToken);
        var hasRole = role >= Role.Operator && role >= call.Tool.MinRole;
        return hasRole && (scope is null || scope.Contains(caller.Access));
    }

    private string? FindProtection(Touched touched) =>
        InclusionRules
            .Exclude(touched, InclusionRules.Read(call))
            .Select(new ProtectedTargets(context.Rules.Options.Protected).GetRefusalReason)
            .FirstOrDefault(reason => reason is not null);

    private TargetState? FindApprovedState(Target target) =>
        call
            .Targets.SelectMany(touched => touched.State.Holds.Prepend(touched.State))
            .FirstOrDefault(state => state.Target == target);

    /// <summary>Returns null if the host does not list the target at the moment.</summary>
    private async Task<TargetState?> ReadStateAsync(Target target, CancellationToken cancellationToken)
    {
        using var unscoped = AmbientScope.Enter(null);
        var query = new TargetQuery(target.Kind, target.Id, target.Cluster) { Effect = Effect.Reads };
        var matches = await context.Host.Find(query, cancellationToken);
        return matches.Count == 1 ? matches[0] : null;
    }
}
