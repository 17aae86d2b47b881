using System.Collections.Frozen;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Platform.Callers;

namespace Jarvis.Server.Gate.Scopes;

/// <summary>
/// The routes that callers with a scope can use, besides those with <see cref="AllowScopedAttribute"/>. Routes are
/// listed singly, so that a route added to a group is refused until it is declared.
/// </summary>
internal static partial class ScopedRoutes
{
    private const string AnyMethod = "ANY";

    /// <summary>Routes that return only the user's own data, or data that is filtered by scope.</summary>
    public static FrozenSet<string> ForAnyScope { get; } =
        FrozenSet.Create(
            StringComparer.Ordinal,
            "GET /api/auth/me",
            "POST /api/auth/password",
            "POST /api/auth/confirm",
            "GET /api/auth/sessions",
            "DELETE /api/auth/sessions",
            "DELETE /api/auth/sessions/{}",
            "GET /api/clusters",
            "GET /api/cluster",
            "GET /api/nodes/{}",
            "GET /api/guests/{}",
            "GET /api/metrics/{}",
            "GET /api/clusters/{}",
            "GET /api/clusters/{}/nodes/{}",
            "GET /api/clusters/{}/nodes/{}/denied-actions",
            "GET /api/clusters/{}/metrics/{}",
            "GET /api/clusters/{}/guest-addresses",
            "GET /api/clusters/{}/guests/{}",
            "GET /api/clusters/{}/guests/{}/backups",
            "GET /api/clusters/{}/guests/{}/config",
            "GET /api/clusters/{}/guests/{}/denied-actions",
            "GET /api/clusters/{}/guests/{}/migration-targets",
            "GET /api/clusters/{}/guests/{}/pending",
            "GET /api/clusters/{}/guests/{}/snapshots",
            "GET /api/clusters/{}/guests/{}/system",
            "GET /api/clusters/{}/proxmox-link",
            "GET /api/clusters/{}/storages",
            "GET /api/clusters/{}/storages/{}/content",
            "GET /api/clusters/{}/tasks/{}/log",
            "GET /api/backups/coverage",
            "GET /api/events",
            "GET /api/alerts",
            "POST /api/alerts/{}/acknowledge",
            "POST /api/alerts/{}/silence",
            "GET /api/incidents",
            "GET /api/incidents/{}",
            "POST /api/incidents/{}/acknowledge",
            "POST /api/incidents/{}/silence",
            "GET /api/findings",
            "GET /api/monitor/health",
            "GET /api/monitor/unchecked",
            "GET /api/monitor/killswitch",
            "GET /api/tools",
            "POST /api/tools/execute",
            "GET /api/tools/output/{}",
            "GET /api/tools/runs",
            "GET /api/tools/runs/{}",
            "POST /api/tools/runs/{}/cancel",
            "GET /api/approvals",
            "GET /api/approvals/{}",
            "POST /api/approvals/{}/decide",
            "POST /api/approvals/{}/extend",
            "POST /api/approvals/{}/passkey-challenge",
            "POST /api/approvals/{}/undo-denial",
            "POST /api/chat",
            "GET /api/chat/providers",
            "GET /api/chat/runs/{}",
            "POST /api/chat/runs/{}/cancel",
            "GET /api/chat/sessions",
            "GET /api/chat/sessions/{}",
            "GET /api/chat/sessions/{}/export",
            "PATCH /api/chat/sessions/{}",
            "DELETE /api/chat/sessions/{}",
            "GET /api/memory",
            "GET /api/memory/export",
            "POST /api/memory/{}/accept",
            "POST /api/memory/{}/restore",
            "PATCH /api/memory/{}",
            "DELETE /api/memory",
            "DELETE /api/memory/{}",
            "GET /api/voice",
            "GET /api/voice/challenge",
            "ANY /hubs/console/{}/{}",
            "POST /mcp"
        );

    /// <summary>Routes that return unfiltered data of one cluster.</summary>
    public static FrozenSet<string> ForWholeClusters { get; } =
        FrozenSet.Create(
            StringComparer.Ordinal,
            "GET /api/backups/jobs",
            "GET /api/cluster/at",
            "GET /api/observer",
            "GET /api/clusters/{}/at",
            "GET /api/clusters/{}/observer",
            "GET /api/clusters/{}/nodes/{}/downloadable-templates",
            "GET /api/clusters/{}/nodes/{}/provisioning-options"
        );

    public static bool Allows(RouteEndpoint endpoint, AccessScope scope) =>
        endpoint.Metadata.GetMetadata<AllowScopedAttribute>() is not null
        || GetNames(endpoint)
            .All(name => ForAnyScope.Contains(name) || (scope.HasWholeClusters() && ForWholeClusters.Contains(name)));

    /// <summary>Returns one name per HTTP method, such as <c>GET /api/guests/{}</c>.</summary>
    public static IEnumerable<string> GetNames(RouteEndpoint route)
    {
        var path = Parameter.Replace(route.RoutePattern.RawText ?? "", "{}").Trim('/');
        var methods = route.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? [];
        return methods.DefaultIfEmpty(AnyMethod).Select(method => $"{method} /{path}");
    }

    [GeneratedRegex(@"\{[^}]*\}")]
    private static partial Regex Parameter { get; }
}
