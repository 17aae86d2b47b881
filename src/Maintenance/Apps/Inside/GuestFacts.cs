using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Apps;

/// <summary>A mounted file system. <c>folder</c> is the part of the source that a bind mount shows.</summary>
public sealed record GuestMount(string Path, string Source, string? Folder, string Type, bool ReadOnly, string Options);

public sealed record GuestMountList(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    IReadOnlyList<GuestMount> Mounts
);

public sealed record GuestListener(
    string Protocol,
    string Address,
    [Unit(UnitKind.Identifier)] int Port,
    string? Process,
    string? Service
);

/// <summary>The network as a guest sees it. The routes are lines of <c>ip route</c>.</summary>
public sealed record GuestNetwork(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    IReadOnlyList<string> Addresses,
    IReadOnlyList<GuestListener> Listening,
    IReadOnlyList<string> Routes,
    IReadOnlyList<string> DnsServers,
    IReadOnlyList<string> Warnings
);

public sealed record NameLookup(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    IReadOnlyList<string> Addresses
);

/// <summary>The answer of the guest <c>vmid</c> at <c>url</c>, as the guest <c>from</c> gets it.</summary>
public sealed record PortProbe(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    [Unit(UnitKind.GuestId)] int From,
    string Url,
    PortAnswer Answer
);

/// <summary>A bind mount or a volume. <c>source</c> is a path in the guest.</summary>
public sealed record ContainerMount(string? Type, string? Source, string? Path, bool ReadOnly);

public sealed record ContainerNetwork(string Name, string? Address);

/// <summary>A Docker or Podman container. <c>variables</c> has the names of its environment variables, without values.</summary>
public sealed record ContainerDetails(
    string Cluster,
    [Unit(UnitKind.GuestId)] int Vmid,
    string Name,
    AppKind Engine,
    string Image,
    string Status,
    AppHealth Health
)
{
    public string? RestartPolicy { get; init; }
    public string? ComposeProject { get; init; }
    public string? ComposeService { get; init; }
    public IReadOnlyList<string> ComposeFiles { get; init; } = [];

    /// <summary>Such as <c>0.0.0.0:8080->80/tcp</c>.</summary>
    public IReadOnlyList<string> Ports { get; init; } = [];
    public IReadOnlyList<ContainerMount> Mounts { get; init; } = [];
    public IReadOnlyList<ContainerNetwork> Networks { get; init; } = [];
    public IReadOnlyList<string> Variables { get; init; } = [];
}
