using System.Collections.Frozen;

namespace Jarvis.Simulator.Api;

/// <summary>The endpoint table describes Proxmox VE 9. These are the endpoints and parameters that older releases lack.</summary>
internal static class VersionDifferences
{
    // The method * stands for every endpoint at or below the path.
    private static readonly (string Method, string Path, Version Since)[] Endpoints =
    [
        ("*", "/cluster/mapping/pci", new(8, 0)),
        ("*", "/cluster/mapping/usb", new(8, 0)),
        ("*", "/cluster/mapping/dir", new(8, 4)),
        ("PUT", "/pools", new(8, 1)),
        ("DELETE", "/pools", new(8, 1)),
        ("GET", "/nodes/{node}/lxc/{vmid}/interfaces", new(8, 0)),
        ("GET", "/nodes/{node}/lxc/{vmid}/migrate", new(9, 0)),
        ("GET", "/cluster/ha/rules", new(9, 0)),
        ("POST", "/cluster/ha/rules", new(9, 0)),
        ("DELETE", "/cluster/ha/rules/{rule}", new(9, 0)),
        ("POST", "/cluster/ha/status/disarm-ha", new(9, 0)),
        ("POST", "/cluster/ha/status/arm-ha", new(9, 0)),
    ];

    private static readonly FrozenDictionary<string, Version> Parameters = new Dictionary<string, Version>
    {
        ["allow-move"] = new(8, 1),
        ["overrule-shutdown"] = new(8, 2),
        ["import-working-storage"] = new(8, 3),
        ["auto-rebalance"] = new(9, 0),
        ["failback"] = new(9, 0),
        ["ha-managed"] = new(9, 0),
        ["with-conntrack-state"] = new(9, 0),
    }.ToFrozenDictionary(StringComparer.Ordinal);

    // One tree for each release that added an endpoint, oldest first.
    private static readonly (Version Since, Lazy<RouteTree> Routes)[] RouteTrees =
    [
        .. Endpoints
            .Select(e => e.Since)
            .Append(new Version(0, 0))
            .Distinct()
            .Order()
            .Select(since => (since, new Lazy<RouteTree>(() => new(GetEndpoints(since))))),
    ];

    /// <summary>Returns the endpoints of a release. All simulators in the process share the result.</summary>
    public static RouteTree GetRoutes(Version release) => RouteTrees.Last(t => t.Since <= release).Routes.Value;

    public static bool HasParameter(Version release, string name) =>
        !Parameters.TryGetValue(name, out var since) || release >= since;

    public static IEnumerable<PveEndpoint> GetEndpoints(Version release) =>
        EndpointTable
            .All()
            .Where(endpoint => !Array.Exists(Endpoints, e => release < e.Since && Matches(endpoint, e.Method, e.Path)));

    private static bool Matches(PveEndpoint endpoint, string method, string path) =>
        method == "*"
            ? endpoint.Path.StartsWith(path, StringComparison.Ordinal)
            : endpoint.Method == method && endpoint.Path == path;
}
