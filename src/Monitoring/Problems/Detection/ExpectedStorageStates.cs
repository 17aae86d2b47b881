using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>A state of a storage that looks like a fault, but that a user chose.</summary>
internal enum ExpectedStorageState
{
    /// <summary>The storage's server is powered off, or its disk is unplugged or in maintenance.</summary>
    Offline,

    /// <summary>The storage reports the usage of a cache, which fills up by design.</summary>
    Cache,
}

/// <summary>Implemented by a feature that knows what is behind a cluster's storages.</summary>
internal interface IExpectedStorageStateSource
{
    /// <summary>Returns the expected states by target, such as <c>storage/pbs</c>.</summary>
    Task<IReadOnlyList<(string Target, ExpectedStorageState State)>> GetAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    );

    /// <summary>Returns the names of the storages whose server is sometimes powered off, including disabled ones.</summary>
    Task<IReadOnlyList<string>> ListSometimesOffAsync(LiveCluster cluster, CancellationToken cancellationToken);
}

/// <summary>Remembers which states of storages are expected, so that they are not reported as problems.</summary>
internal sealed class ExpectedStorageStates(IEnumerable<IExpectedStorageStateSource> sources)
{
    private readonly ConditionalWeakTable<LiveCluster, HashSet<(string Target, ExpectedStorageState State)>> _states =
    [];

    public async Task RefreshAsync(LiveCluster cluster, CancellationToken cancellationToken)
    {
        HashSet<(string, ExpectedStorageState)> states = [];
        foreach (var source in sources)
        {
            states.UnionWith(await source.GetAsync(cluster, cancellationToken));
        }

        _states.AddOrUpdate(cluster, states);
    }

    public async Task<IReadOnlyList<string>> ListSometimesOffAsync(
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        List<string> names = [];
        foreach (var source in sources)
        {
            names.AddRange(await source.ListSometimesOffAsync(cluster, cancellationToken));
        }

        return names;
    }

    /// <summary>Returns the targets that were expected to be in a state at the last refresh.</summary>
    public IReadOnlyList<string> List(LiveCluster cluster, ExpectedStorageState state) =>
        _states.TryGetValue(cluster, out var states)
            ?
            [
                .. states
                    .Where(entry => entry.State == state)
                    .Select(entry => entry.Target)
                    .Order(StringComparer.Ordinal),
            ]
            : [];

    /// <summary>Whether an expected state explains a problem of this alert kind on this target.</summary>
    public bool Explains(LiveCluster cluster, string kind, string target) =>
        _states.TryGetValue(cluster, out var states)
        && kind switch
        {
            AlertKinds.StorageOffline or AlertKinds.CheckFailed => states.Contains(
                (target, ExpectedStorageState.Offline)
            ),
            AlertKinds.StorageFull or AlertKinds.StorageForecast => states.Contains(
                (target, ExpectedStorageState.Cache)
            ),
            _ => false,
        };
}
