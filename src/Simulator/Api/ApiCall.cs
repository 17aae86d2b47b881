using System.Globalization;
using Jarvis.Simulator.Access;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Api;

/// <summary>A routed request and its parameters. Handlers run while the cluster lock is held.</summary>
internal sealed class ApiCall
{
    public required ApiContext Context { get; init; }
    public required PveEndpoint Endpoint { get; init; }
    public required IDictionary<string, string> Path { get; init; }

    /// <summary>The node that received the request.</summary>
    public required string LocalNode { get; init; }
    public RequestArguments Arguments { get; set; } = [];

    /// <summary>Null if the endpoint needs no authentication and no credentials were sent.</summary>
    public EffectivePermissions? Caller { get; set; }

    /// <summary>The total row count, set by handlers of paged lists.</summary>
    public int? Total { get; set; }

    /// <summary>A diff of pending changes, returned next to the data.</summary>
    public string? Changes { get; set; }

    /// <summary>Delays the response by the time that real Proxmox would need.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>Set by a handler that cannot answer yet. It runs again at this time of the cluster's clock.</summary>
    public DateTimeOffset? BlockedUntil { get; set; }

    /// <summary>The content of a download, which is sent instead of JSON.</summary>
    public byte[]? Download { get; set; }

    public VirtualCluster Cluster => Context.Cluster;

    /// <summary>The major version of the simulated Proxmox VE.</summary>
    public int MajorVersion => Cluster.Release.Major;
    public EffectivePermissions Permissions => Caller ?? throw new PveException(401, "No ticket");
    public string User => Permissions.Principal.Name;

    public string Node => Path.TryGetValue("node", out var node) && node != "localhost" ? node : LocalNode;
    public VirtualNode LiveNode => Cluster.GetLiveNode(Node);
    public int VmId => int.Parse(Path["vmid"], CultureInfo.InvariantCulture);
    public GuestKind Kind =>
        Endpoint.Segments.Length > 2 && Endpoint.Segments[2] == "lxc" ? GuestKind.Lxc : GuestKind.Qemu;
    public VirtualGuest Guest => Cluster.GetGuestOn(Node, Kind, VmId);

    public string? GetOptional(string name)
    {
        if (Arguments.TryGetValue(name, out var values))
        {
            return values[0];
        }

        return Path.TryGetValue(name, out var value) ? value : null;
    }

    public string GetRequired(string name) =>
        GetOptional(name) ?? throw PveException.InvalidParameter(name, "property is missing and it is not optional");

    public IReadOnlyList<string> GetValues(string name) => Arguments.TryGetValue(name, out var values) ? values : [];

    public int? GetInt(string name) =>
        GetOptional(name) is { } text
            ? (int)
                Math.Clamp(
                    long.Parse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture),
                    int.MinValue,
                    int.MaxValue
                )
            : null;

    public bool GetFlag(string name, bool defaultValue = false) =>
        GetOptional(name) is { } text ? EndpointParameter.AsBoolean(text) ?? defaultValue : defaultValue;

    /// <summary>Returns the non-empty items of a list separated by commas, semicolons or spaces.</summary>
    public string[] GetList(string name) =>
        GetOptional(name)?.Split([',', ';', ' '], StringSplitOptions.RemoveEmptyEntries) ?? [];
}
