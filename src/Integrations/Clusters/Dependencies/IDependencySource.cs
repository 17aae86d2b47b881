namespace Jarvis.Integrations.Clusters;

/// <summary>Adds what a feature knows, such as apps or UPSes, to the <see cref="DependencyMap"/>.</summary>
internal interface IDependencySource
{
    /// <summary>Makes no calls, and ignores the caller's scope.</summary>
    Task<FeatureDependencies> ListAsync(LiveCluster cluster, CancellationToken cancellationToken);
}

internal sealed record FeatureDependencies(IReadOnlyList<Dependency> Items)
{
    /// <summary>IP addresses of guests.</summary>
    public IReadOnlyList<(int Vmid, string Address)> Addresses { get; init; } = [];

    /// <summary>The guests that answer DNS queries.</summary>
    public IReadOnlyList<int> DnsServers { get; init; } = [];
}
