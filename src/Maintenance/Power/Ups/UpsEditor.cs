using System.Security.Cryptography;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Maintenance.Power;

/// <summary>Tests and changes the connections to UPSes.</summary>
internal sealed class UpsEditor(
    ConnectionStore<UpsConnection> store,
    Documents<StoredUpsMemory> memories,
    UpsRegistry registry,
    UpsConnectionTester tester,
    LiveClusters clusters,
    ReferenceService references,
    EventLog events
) : ConnectionEditor<UpsRequest, UpsConnection, UpsTestResult>(store, events)
{
    [Limit("Connected UPSes")]
    private const int MaxConnections = 8;
    private const int KeyLength = 10;

    public static ApiError Unknown(string key) => ApiError.NotFound("UPS_UNKNOWN", $"No UPS has the key '{key}'.");

    protected override ApiError? CheckEditable(string id)
    {
        if (Store.FindIntact(id) is not null)
        {
            return null;
        }

        return registry.Find(id) is { Simulated: true }
            ? ApiError.Conflict("UPS_SIMULATED", "The simulated UPS is part of the demo cluster.")
            : Unknown(id);
    }

    protected override Result<UpsConnection, ApiError> ReadSettings(UpsRequest request, UpsConnection? previous)
    {
        var name = request.Name?.Trim() ?? "";
        if (name.Length > NutAddress.MaxUpsNameLength || name.Any(char.IsControl))
        {
            return Invalid($"The name must be one line of up to {NutAddress.MaxUpsNameLength} characters.");
        }

        var address = UpsConnectionTester.Normalize(new(request.Host, request.Port, request.UpsName));
        var upsName = address.UpsName ?? "";
        return new UpsConnection(
            previous?.Key ?? RandomNumberGenerator.GetHexString(KeyLength, lowercase: true),
            name is "" ? upsName : name,
            address.Host,
            address.Port,
            upsName,
            string.IsNullOrEmpty(request.Cluster) ? null : request.Cluster,
            [.. (request.Nodes ?? []).Distinct(StringComparer.Ordinal)]
        );
    }

    protected override ApiError? Validate(Draft draft)
    {
        var connection = draft.Settings;
        var others = Store.List().Select(other => other.Settings).Where(other => other.Key != connection.Key).ToList();
        if (others.Count >= MaxConnections)
        {
            return ApiError.Conflict("UPS_LIMIT", $"Jarvis monitors at most {MaxConnections} UPSes.");
        }

        if (ValidateNodes(connection, draft.Previous?.Settings) is { } error)
        {
            return Invalid(error);
        }

        return others.Find(other => IsDuplicate(other, connection)) is { } duplicate
            ? ApiError.Conflict("UPS_EXISTS", $"The UPS {duplicate.Name} already has this name or address.")
            : null;
    }

    // A UPS that is unreachable can still be renamed or assigned to other nodes.
    protected override bool NeedsTest(Draft draft) => draft.Previous?.Settings.IsSameDevice(draft.Settings) is not true;

    protected override async Task<Result<UpsTestResult, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    )
    {
        var ups = draft.Settings;
        var tested = await tester.TestAsync(
            new(ups.Host, ups.Port, ups.UpsName is "" ? null : ups.UpsName),
            cancellationToken
        );
        if (tested.Value is { UpsName: null } result)
        {
            var names = UpsConnectionTester.FormatNames(result.UpsNames);
            return Invalid($"The NUT server has several UPSes: {names}. Enter a name.");
        }

        return tested;
    }

    protected override UpsConnection Complete(Draft draft, UpsTestResult test) =>
        draft.Settings with
        {
            UpsName = test.UpsName!,
            Name = draft.Settings.Name is "" ? test.UpsName! : draft.Settings.Name,
        };

    protected override void OnWrite(SqliteConnection database, SavedChange change)
    {
        if (change.Current is not { } saved || change.Previous?.Settings.IsSameDevice(saved.Settings) is not true)
        {
            memories.Delete(database, change.Id);
        }
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor)
    {
        if (change.Current?.Settings is not { } ups)
        {
            return new("ups.removed", $"{actor} removed the UPS {change.Previous?.Settings.Name}.");
        }

        var (type, verb) = change.Previous is null ? ("ups.added", "added") : ("ups.changed", "changed");
        return new(type, $"{actor} {verb} the UPS {ups.Name} ({ups.UpsName}@{new NutAddress(ups.Host, ups.Port)}).");
    }

    protected override async Task ActivateAsync(SavedChange change)
    {
        await registry.ActivateAsync(change.Id, change.Current?.Settings);
        if (change.Current is null)
        {
            await references.ReleaseAsync(ReferenceKind.Ups, change.Id);
        }
    }

    private static ApiError Invalid(string detail) => ApiError.BadRequest("UPS_SETTINGS", detail);

    private static bool IsDuplicate(UpsConnection first, UpsConnection second) =>
        first.IsSameDevice(second) || first.Name.Equals(second.Name, StringComparison.OrdinalIgnoreCase);

    private string? ValidateNodes(UpsConnection connection, UpsConnection? current)
    {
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
