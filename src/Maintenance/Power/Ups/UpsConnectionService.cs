using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Power;

/// <summary>Validates, tests and records changes to the connections, one at a time.</summary>
internal sealed class UpsConnectionService(
    UpsRegistry registry,
    UpsConnectionTester tester,
    UpsMonitor monitor,
    LiveClusters clusters,
    ReferenceService references,
    EventLog events
)
{
    [Limit("Connected UPSes")]
    private const int MaxConnections = 8;
    private const int KeyLength = 10;
    private readonly EditLock _lock = new();

    public static ApiError Unknown(string key) => ApiError.NotFound("UPS_UNKNOWN", $"No UPS has the key '{key}'.");

    /// <summary>Returns the connections that an administrator has added.</summary>
    public async Task<List<UpsConnection>> ListAsync(CancellationToken cancellationToken)
    {
        await registry.LoadAsync(cancellationToken);
        return [.. registry.Entries.Select(entry => entry.Connection).Where(connection => !connection.IsDemo)];
    }

    /// <summary>Changes the connection with this key, or adds a connection if the key is null.</summary>
    public async Task<Result<UpsStatus, ApiError>> SaveAsync(
        string? key,
        UpsRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var all = await ListAsync(cancellationToken);
        var current = all.Find(connection => connection.Key == key);
        if (key is not null && current is null)
        {
            return DescribeMissing(key);
        }

        all.RemoveAll(other => other.Key == key);
        if (all.Count >= MaxConnections)
        {
            return ApiError.Conflict("UPS_LIMIT", $"Jarvis monitors at most {MaxConnections} UPSes.");
        }

        var created = await CreateConnectionAsync(request, current, cancellationToken);
        if (created.Value is not { } saved)
        {
            return created.Error!;
        }

        if (all.Find(other => IsDuplicate(other, saved)) is { } duplicate)
        {
            return ApiError.Conflict("UPS_EXISTS", $"The UPS {duplicate.Name} already has this name or address.");
        }

        await registry.SaveAsync(saved, cancellationToken);
        var (type, verb) = current is null ? ("ups.added", "added") : ("ups.changed", "changed");
        var address = new NutAddress(saved.Host, saved.Port);
        events.PostUserEvent(
            type,
            Severity.Info,
            actor,
            $"{actor} {verb} the UPS {saved.Name} ({saved.UpsName}@{address})."
        );
        await monitor.PollAsync(cancellationToken);
        return registry.Find(saved.Key)!;
    }

    public async Task<ApiError?> RemoveAsync(string key, string actor, CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var removed = (await ListAsync(cancellationToken)).Find(connection => connection.Key == key);
        if (removed is null)
        {
            return DescribeMissing(key);
        }

        await registry.RemoveAsync(key, cancellationToken);
        await references.ReleaseAsync(ReferenceKind.Ups, key);
        events.PostUserEvent("ups.removed", Severity.Info, actor, $"{actor} removed the UPS {removed.Name}.");
        await monitor.PollAsync(cancellationToken);
        return null;
    }

    private static bool IsDuplicate(UpsConnection first, UpsConnection second) =>
        first.IsSameDevice(second) || first.Name.Equals(second.Name, StringComparison.OrdinalIgnoreCase);

    private ApiError DescribeMissing(string key) =>
        registry.Find(key) is { Simulated: true }
            ? ApiError.Conflict("UPS_SIMULATED", "The simulated UPS is part of the demo cluster.")
            : Unknown(key);

    private async Task<Result<UpsConnection, ApiError>> CreateConnectionAsync(
        UpsRequest request,
        UpsConnection? current,
        CancellationToken cancellationToken
    )
    {
        var address = UpsConnectionTester.Normalize(new(request.Host, request.Port, request.UpsName));
        var connection = new UpsConnection(
            current?.Key ?? RandomNumberGenerator.GetHexString(KeyLength, lowercase: true),
            request.Name?.Trim() ?? "",
            address.Host,
            address.Port,
            address.UpsName ?? "",
            string.IsNullOrEmpty(request.Cluster) ? null : request.Cluster,
            [.. (request.Nodes ?? []).Distinct(StringComparer.Ordinal)]
        );
        if (Validate(connection, current) is { } error)
        {
            return ApiError.BadRequest("UPS_SETTINGS", error);
        }

        // A UPS that is unreachable can still be renamed or assigned to other nodes.
        if (current is null || !current.IsSameDevice(connection))
        {
            var tested = await tester.TestAsync(address, cancellationToken);
            if (tested.Value is not { } result)
            {
                return tested.Error!;
            }

            if (result.UpsName is null)
            {
                var names = UpsConnectionTester.FormatNames(result.UpsNames);
                return ApiError.BadRequest("UPS_SETTINGS", $"The NUT server has several UPSes: {names}. Enter a name.");
            }

            connection = connection with { UpsName = result.UpsName };
        }

        return connection.Name is "" ? connection with { Name = connection.UpsName } : connection;
    }

    private string? Validate(UpsConnection connection, UpsConnection? current)
    {
        if (connection.Name.Length > NutAddress.MaxUpsNameLength || connection.Name.Any(char.IsControl))
        {
            return $"The name must be one line of up to {NutAddress.MaxUpsNameLength} characters.";
        }

        if (connection.Cluster is null)
        {
            return connection.Nodes.Count == 0 ? null : "Select the cluster that the nodes belong to.";
        }

        if (clusters.Find(connection.Cluster) is not { } cluster)
        {
            return connection.Cluster == current?.Cluster
                ? null
                : $"There is no cluster with the key '{connection.Cluster}'.";
        }

        var unknown = connection.Nodes.Except(cluster.Current.View.Nodes.Select(node => node.Name)).ToList();
        return unknown.Count == 0
            ? null
            : $"{cluster.Entry.Name} has no node {UpsConnectionTester.FormatNames(unknown)}.";
    }
}
