namespace Jarvis.Integrations.Clusters;

/// <summary>The parts of a map that need further calls to Proxmox.</summary>
[Flags]
internal enum MapParts
{
    None = 0,

    /// <summary>The guests that use a storage which one of the requested guests provides.</summary>
    Dependents = 1 << 0,

    /// <summary>The guests that provide the storages of the requested guests.</summary>
    Providers = 1 << 1,

    /// <summary>The other guests that can reach the volumes of the requested guests.</summary>
    SharedVolumes = 1 << 2,

    /// <summary>The pools and physical disks below the requested guests and nodes.</summary>
    Hardware = 1 << 3,

    /// <summary>The DNS servers of the nodes.</summary>
    Dns = 1 << 4,

    /// <summary>The guests that provide any storage.</summary>
    AllProviders = 1 << 5,
}

/// <summary>Selects what to read. Proxmox has one call per guest, so a map covers only the surroundings of its guests.</summary>
/// <param name="Guests">Their configurations are always needed, and their addresses if a storage has a server.</param>
/// <param name="Parts">What else to read.</param>
internal sealed record MapRequest(IReadOnlyList<GuestView> Guests, MapParts Parts)
{
    /// <summary>The time for each of up to three rounds of calls. What is not read in time becomes a gap.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>How old the configuration of another guest may be.</summary>
    public TimeSpan MaxAge { get; init; }

    /// <summary>How old the configurations of <see cref="Guests"/> may be. Unless zero, the nodes' DNS servers are reused too.</summary>
    public TimeSpan MaxTargetAge { get; init; }

    /// <summary>How old the addresses of a guest may be, if it has not restarted. They are always reused for a few minutes.</summary>
    public TimeSpan MaxAddressAge { get; init; }

    /// <summary>Replaces <see cref="Timeout"/> for the calls that are made for each guest.</summary>
    public TimeSpan? GuestTimeout { get; init; }

    /// <summary>Further nodes whose hardware is read.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];
}
