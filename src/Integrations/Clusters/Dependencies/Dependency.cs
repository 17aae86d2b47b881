namespace Jarvis.Integrations.Clusters;

internal enum DependencyKind
{
    /// <summary>The dependent runs on, is stored on or is powered by the provider.</summary>
    Base,

    /// <summary>A guest provides a storage over the network.</summary>
    Server,

    /// <summary>A guest has a folder of a storage mounted, or an ISO image from it.</summary>
    Mount,

    /// <summary>A container uses the network of another container.</summary>
    Network,

    /// <summary>A guest lists a volume that it does not use, so an outage does not affect it.</summary>
    Unused,

    /// <summary>A node resolves names through a guest. Its own guests keep running without that.</summary>
    Dns,
}

internal sealed record Dependency(
    MapResource Dependent,
    MapResource Provider,
    DependencyKind Kind = DependencyKind.Base
)
{
    public bool PassesOutage => Kind is not (DependencyKind.Unused or DependencyKind.Dns);
}

/// <summary>A volume that <c>Other</c> also has in its configuration.</summary>
internal sealed record SharedVolume(string VolumeId, MapResource Other);
