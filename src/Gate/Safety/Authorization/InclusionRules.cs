namespace Jarvis.Safety;

/// <summary>
/// The gate's rules for the protected targets that a call includes explicitly. See
/// <see cref="ToolAttribute.CanIncludeProtected"/>.
/// </summary>
internal static class InclusionRules
{
    public const string Argument = "include_protected";

    private static Verdict NotAnAdministrator { get; } =
        new(VerdictCode.DenyRole, "Only a signed-in administrator can include protected nodes and guests.");

    /// <summary>Reads the included targets from the arguments. An entry that names no node or guest includes nothing.</summary>
    public static IReadOnlyList<Target> Read(PreparedToolCall call)
    {
        if (!call.Tool.CanIncludeProtected)
        {
            return [];
        }

        var entries = call
            .Tool.Parameters.Members.Zip(call.Values)
            .Where(argument => argument.First.Name == Argument)
            .SelectMany(argument => argument.Second as IEnumerable<string> ?? []);
        return [.. entries.Select(entry => Parse(entry, call.Cluster)).OfType<Target>(), .. ListOnBattery(call)];
    }

    /// <summary>
    /// A power plan includes the nodes that it shuts down, and their guests. Protection would only leave them running
    /// until the battery is empty.
    /// </summary>
    private static IEnumerable<Target> ListOnBattery(PreparedToolCall call) =>
        from touched in call.Targets
        where (call.Schedule?.Tool ?? call.Tool).PowerPlanOnly && touched.State.Target.Kind is Kind.Node
        from state in touched.State.Holds.Prepend(touched.State)
        select state.Target;

    /// <summary>Returns what the protection rules still apply to. Nothing that a call removes can be included.</summary>
    public static IEnumerable<Touched> Exclude(Touched touched, IReadOnlyList<Target> included)
    {
        if (included.Count == 0 || touched.Effect is Effect.Removes)
        {
            return [touched];
        }

        var dependents = touched.State.Holds.Where(held => !included.Contains(held.Target)).ToList();
        if (!included.Contains(touched.State.Target))
        {
            return [touched with { State = touched.State with { Holds = dependents } }];
        }

        // Including a node does not include its guests.
        return touched.Effect is Effect.Interrupts ? dependents.Select(held => touched with { State = held }) : [];
    }

    /// <summary>Adds the way that works to the refusal of a protected target, if the tool has one.</summary>
    public static string AddAdvice(string refusal, Tool tool, Touched touched) =>
        tool.CanIncludeProtected && touched.Effect is not Effect.Removes
            ? $"{refusal} An administrator can select it under “Protected targets to include” in the dashboard "
                + $"({Argument} in the API)."
            : refusal;

    /// <summary>A runbook that a user starts has that user as its caller, so the channel is checked too.</summary>
    public static Verdict? CheckRequester(GateInput call)
    {
        var isAllowed =
            call.Caller.Role is Role.Admin
            && (
                call.Caller is Caller.PowerPlan || (call.Caller is Caller.Operator && call.Channel == Turn.RestChannel)
            );
        return call.IncludedTargets.Count == 0 || isAllowed ? null : NotAnAdministrator;
    }

    /// <summary>The approver can have edited the arguments, so both users must be administrators.</summary>
    public static async Task<Verdict?> CheckApprovalAsync(
        PreparedToolCall call,
        Approval approval,
        HostDelegates host,
        CancellationToken cancellationToken
    )
    {
        if (Read(call).Count == 0)
        {
            return null;
        }

        foreach (var user in (string?[])[approval.Person, approval.DecidedBy])
        {
            if (user is null || await host.RoleOf(user, cancellationToken) is not Role.Admin)
            {
                return NotAnAdministrator;
            }
        }

        return null;
    }

    private static Target? Parse(string entry, string cluster) =>
        entry.Split('/') switch
        {
            ["guest", var vmid] => new(cluster, Kind.Guest, vmid),
            ["node", var name] => new(cluster, Kind.Node, name),
            _ => null,
        };
}
