using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Gate;
using Jarvis.Server.Gate.Targets;

namespace Jarvis.Server.Automation.RollingUpdates;

/// <summary>
/// Applies the gate's current rules between the steps of a rolling update, which runs for hours on one approval. It can
/// only skip a node or stop a run: the gate itself authorizes every run.
/// </summary>
/// <param name="getKernel">Resolved on use, because the kernel is built from the tools that use this class.</param>
/// <param name="targets">Resolves a node and its running guests.</param>
/// <param name="callers">Reads an account's current role and scope.</param>
internal sealed class RollingUpdateGuard(
    Func<SafetyKernel> getKernel,
    TargetStateProvider targets,
    CallerFactory callers
)
{
    private const string ProtectedTag = "jarvis-protected";

    public bool IsKillSwitchOn => getKernel().KillSwitch.State.Active;

    public string Redact(string text) => getKernel().Redacted(text);

    /// <summary>Explains why the node, or a guest that runs on it, is protected. Returns null if none is.</summary>
    public async Task<string?> FindProtectionAsync(string cluster, string node, CancellationToken cancellationToken)
    {
        var states = await targets.FindAsync(new(Kind.Node, node, cluster), cancellationToken);
        return states
            .SelectMany(state => state.Holds.Prepend(state))
            .Select(FindProtection)
            .FirstOrDefault(reason => reason is not null);
    }

    /// <summary>Explains why one of the guests is protected. Returns null if none is.</summary>
    public string? FindGuestProtection(string cluster, IEnumerable<int> vmids) =>
        vmids
            .Select(vmid => targets.FindGuest(cluster, vmid))
            .OfType<TargetState>()
            .Select(FindProtection)
            .FirstOrDefault(reason => reason is not null);

    /// <exception cref="WrongStateException">The user may no longer update this cluster.</exception>
    public async Task RequireAccessAsync(Caller caller, string cluster, CancellationToken cancellationToken)
    {
        if (caller.Person is not { } user)
        {
            return;
        }

        if (
            await callers.GetCurrentAccessAsync(caller, cancellationToken) is not (>= Role.Operator, var scope)
            || (scope is not null && !(scope.HasWholeClusters() && scope.IncludesCluster(cluster)))
        )
        {
            throw new WrongStateException($"{user}, who requested the update, may no longer change this cluster.");
        }
    }

    /// <summary>Explains why the target itself is protected. Returns null if it is not.</summary>
    public string? FindProtection(TargetState state)
    {
        var kernel = getKernel();
        TargetRule[] rules =
        [
            .. kernel.Own,
            .. kernel.Options.Protected,
            .. kernel.Policy.Current.Protected,
            new()
            {
                Kind = Kind.Guest,
                Tag = ProtectedTag,
                Why = $"it has the tag {ProtectedTag}",
            },
        ];
        var label = state.Target.Kind is Kind.Guest ? ResourceRef.FormatGuest(state.Name, state.Target.Id) : state.Name;
        return Array.Find(rules, rule => rule.Fits(state)) is { } match ? $"{label} is protected: {match.Why}." : null;
    }
}
