namespace Jarvis.Safety;

/// <summary>Repeats the gate's checks whose result an administrator can change while a call runs.</summary>
internal sealed class RunRechecker(KernelContext context, PreparedToolCall call, Caller caller)
{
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
            var state = await ReadStateAsync(touched.State, cancellationToken);
            var protectedTargets = new ProtectedTargets(context.Rules.Options.Protected);
            var notIncluded = InclusionRules.Exclude(touched with { State = state }, InclusionRules.Read(call));
            if (notIncluded.Select(protectedTargets.GetRefusalReason).OfType<string>().FirstOrDefault() is { } reason)
            {
                return reason;
            }
        }

        return context.KillSwitch.Read().Active ? "The kill switch is on." : null;
    }

    /// <summary>A guest can have moved to a protected pool.</summary>
    private async Task<TargetState> ReadStateAsync(TargetState state, CancellationToken cancellationToken)
    {
        var target = state.Target;
        if (target.Kind is not Kind.Guest)
        {
            return state;
        }

        using var unscoped = AmbientScope.Enter(null);
        var query = new TargetQuery(target.Kind, target.Id, target.Cluster) { Effect = Effect.Reads };
        var matches = await context.Host.Find(query, cancellationToken);
        return matches.Count == 1 ? matches[0] : state;
    }
}
