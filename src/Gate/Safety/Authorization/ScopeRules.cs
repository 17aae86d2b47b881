using System.Text.Json;

namespace Jarvis.Safety;

/// <summary>The gate's rules for callers that have an <see cref="AccessScope"/>.</summary>
internal static class ScopeRules
{
    /// <exception cref="InvalidArgumentsException">The host has not declared the tool for this scope.</exception>
    public static void RequireTool(HostDelegates host, Tool tool, AccessScope? scope)
    {
        if (scope is not null && !host.AllowsScoped(tool.Name, scope))
        {
            throw new InvalidArgumentsException(
                $"This action is not available with this scope ({scope}).",
                VerdictCode.DenyRole
            );
        }
    }

    /// <summary>Drops the targets outside the scope, which the caller then cannot tell from missing ones.</summary>
    public static IReadOnlyList<TargetState> Filter(IReadOnlyList<TargetState> matches, AccessScope? scope) =>
        scope is null ? matches : [.. matches.Where(match => IsVisible(match, scope))];

    /// <exception cref="InvalidArgumentsException">The call would affect more than the scope contains.</exception>
    public static void RequireEffect(TargetState state, Effect effect, AccessScope? scope)
    {
        var isShared = state.Target.Kind is Kind.Node or Kind.Storage;
        if (isShared && effect > Effect.Adds && scope is not null && !scope.HasWholeClusters())
        {
            throw new InvalidArgumentsException(
                $"Cannot change {state.Target}: it is shared with guests outside this scope ({scope}).",
                VerdictCode.DenyRole
            );
        }
    }

    /// <summary>
    /// A scoped user can access only the requests of callers whose scope is inside their own, because a plan can name
    /// anything that its requester can see.
    /// </summary>
    public static bool CanAccess(Approval approval, AccessScope? scope) =>
        scope is null || scope.Contains(JsonSerializer.Deserialize(approval.Caller, SafetyJson.Default.Caller)?.Access);

    private static bool IsVisible(TargetState state, AccessScope scope)
    {
        var cluster = state.Target.Cluster;
        if (cluster.Length == 0 || !scope.IncludesCluster(cluster))
        {
            return false;
        }

        return scope.HasWholeClusters()
            || state.Target.Kind switch
            {
                Kind.Guest => scope.IncludesGuest(cluster, state.Node, state.Pool, state.Tags),
                Kind.Node => scope.IncludesNode(cluster, state.Target.Id),
                Kind.Storage => state.Node is null || scope.IncludesNode(cluster, state.Node),
                // A backup belongs to its guest.
                Kind.Volume => state.Holds.Any(held => held.Target.Kind is Kind.Guest && IsVisible(held, scope)),
                _ => false,
            };
    }
}
