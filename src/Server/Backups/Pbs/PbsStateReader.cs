using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Server.Backups.Inventory;

namespace Jarvis.Server.Backups.Pbs;

/// <summary>
/// Reads a server's state with seven calls, plus one per datastore and one per namespace. The number of guests does
/// not matter.
/// </summary>
internal sealed class PbsStateReader(PbsClient client, TimeProvider time)
{
    public const int MaxNamespacesPerDatastore = 256;
    private static readonly TimeSpan MaxForecast = TimeSpan.FromDays(3650);

    public static bool IsUnreachable(ProxmoxException failure) =>
        failure.Kind is ProxmoxFailure.Unreachable or ProxmoxFailure.Timeout;

    public static string Describe(string server, ProxmoxException failure) =>
        failure.Kind switch
        {
            ProxmoxFailure.Unauthorized => $"{server} rejected the API token. Check the token ID and secret, and "
                + "that the token and its user are enabled and have not expired.",
            ProxmoxFailure.Tls => $"Cannot connect to {server}: {failure.Message}. "
                + "Compare the fingerprint with the server's dashboard, then update the connection.",
            _ when IsUnreachable(failure) => $"{server} is unreachable: {failure.Message}.",
            _ => $"Cannot query {server}: {failure.Message}.",
        };

    /// <summary>Returns the state that follows <paramref name="previous"/>. A failure becomes its error.</summary>
    public async Task<PbsServerState> ReadAsync(PbsServerState previous, CancellationToken cancellationToken)
    {
        var state = new PbsServerState(previous.Key, previous.Name, previous.Address, previous.Fingerprint)
        {
            CheckedAt = time.GetUtcNow(),
            LastSeenAt = previous.LastSeenAt,
            Version = previous.Version,
        };
        try
        {
            state = await ReadContentAsync(state, cancellationToken);
        }
        catch (ProxmoxException failure)
        {
            state = state with { Error = Describe(state.Name, failure), IsUnreachable = IsUnreachable(failure) };
        }

        var isRepeated = previous.CheckedAt != default && (previous.Error is null) == (state.Error is null);
        return state with { IsRepeated = isRepeated };
    }

    /// <summary>Only a failure of the connection ends the refresh. A slow or refused list affects only itself.</summary>
    private static bool AffectsOneList(ProxmoxException failure) =>
        failure.Kind is not (ProxmoxFailure.Unreachable or ProxmoxFailure.Tls or ProxmoxFailure.Unauthorized);

    private static PbsSnapshot ToSnapshot(PbsSnapshotRow row) =>
        new(
            DateTimeOffset.FromUnixTimeSeconds(row.BackupTime),
            row.Size.GetValueOrDefault(),
            row.Verification?.State switch
            {
                "ok" => PbsVerification.Ok,
                "failed" => PbsVerification.Failed,
                _ => PbsVerification.None,
            },
            PbsUpid.GetStartTime(row.Verification?.Upid),
            row.Protected
        );

    private async Task<PbsServerState> ReadContentAsync(PbsServerState state, CancellationToken cancellationToken)
    {
        var version = await client.GetVersionAsync(cancellationToken);
        var privileges = new PbsPrivileges(await client.GetPermissionsAsync(cancellationToken));
        var rows = await client.GetDatastoresAsync(cancellationToken);
        state = state with
        {
            LastSeenAt = state.CheckedAt,
            Version =
                version.Version.Split('.').Length == 2 && version.Release is { } release
                    ? $"{version.Version}.{release}"
                    : version.Version,
            MissingPrivileges = privileges.FindMissing([.. rows.Select(row => row.Store)]),
        };
        if (rows.Count == 0 && !privileges.Has("/datastore", PbsPrivileges.Audit))
        {
            return state with
            {
                Error = $"The API token sees no datastore on {state.Name}: it lacks Datastore.Audit on /datastore.",
            };
        }

        List<PbsJobView> jobs = [];
        SortedDictionary<PbsJobType, string> jobErrors = [];
        foreach (var type in Enum.GetValues<PbsJobType>())
        {
            try
            {
                var jobRows = await client.GetJobsAsync(type.ToKind(), cancellationToken);
                jobs.AddRange(
                    jobRows
                        .Select(row => PbsJobs.Create(type, row, state.CheckedAt))
                        .OrderBy(job => job.Id, StringComparer.Ordinal)
                );
            }
            catch (ProxmoxException failure) when (AffectsOneList(failure))
            {
                var reason =
                    failure.Kind is ProxmoxFailure.NotSupported ? "this version does not list them" : failure.Message;
                jobErrors[type] = $"Cannot list {type.GetLabel()} jobs: {reason}.";
            }
        }

        List<PbsDatastoreState> datastores = [];
        foreach (var row in rows.OrderBy(row => row.Store, StringComparer.Ordinal))
        {
            datastores.Add(await ReadDatastoreAsync(row, privileges, cancellationToken));
        }

        return state with
        {
            Datastores = datastores,
            Jobs = jobs,
            JobErrors = jobErrors,
        };
    }

    private async Task<PbsDatastoreState> ReadDatastoreAsync(
        PbsUsageRow row,
        PbsPrivileges privileges,
        CancellationToken cancellationToken
    )
    {
        if (row.MountStatus is "notmounted")
        {
            return new(row.Store)
            {
                Error = $"The removable datastore {row.Store} is not mounted.",
                IsUnmounted = true,
            };
        }

        if (row.Error is not null)
        {
            return new(row.Store) { Error = $"Datastore {row.Store} is unavailable: {row.Error}" };
        }

        var fullAt = PbsJobs.ToTime(row.EstimatedFullDate);
        var timeLeft = fullAt - time.GetUtcNow();
        var store = new PbsDatastoreState(row.Store)
        {
            TotalBytes = row.Total,
            UsedBytes = row.Used,
            AvailableBytes = row.Avail,
            EstimatedFullAt = timeLeft > TimeSpan.Zero && timeLeft < MaxForecast ? fullAt : null,
            DeduplicationFactor = row.GcStatus is { DiskBytes: > 0 } gc
                ? (double?)gc.IndexDataBytes / gc.DiskBytes
                : null,
        };
        IReadOnlyList<PbsNamespaceRow> names;
        try
        {
            names = await client.GetNamespacesAsync(row.Store, cancellationToken);
        }
        catch (ProxmoxException failure) when (AffectsOneList(failure))
        {
            return store with { Error = $"Cannot list the namespaces of {row.Store}: {failure.Message}." };
        }

        List<PbsNamespaceState> namespaces = [];
        var limitError = string.Create(
            CultureInfo.InvariantCulture,
            $"Jarvis reads only the first {MaxNamespacesPerDatastore} namespaces of a datastore."
        );
        foreach (var name in names.Select(n => n.Ns).Order(StringComparer.Ordinal))
        {
            namespaces.Add(
                namespaces.Count < MaxNamespacesPerDatastore
                    ? await ReadNamespaceAsync(row.Store, name, privileges, cancellationToken)
                    : PbsNamespaceState.Unknown(name, limitError)
            );
        }

        return store with
        {
            Namespaces = namespaces,
        };
    }

    private async Task<PbsNamespaceState> ReadNamespaceAsync(
        string store,
        string name,
        PbsPrivileges privileges,
        CancellationToken cancellationToken
    )
    {
        // With Datastore.Backup alone, the server lists only the token's own snapshots and reports no error.
        var path = PbsPrivileges.GetPath(store, name);
        if (!privileges.Has(path, PbsPrivileges.Audit))
        {
            return PbsNamespaceState.Unknown(name, $"The API token lacks Datastore.Audit on {path}.");
        }

        try
        {
            var rows = await client.GetSnapshotsAsync(store, name, cancellationToken);
            return new(
                name,
                null,
                rows.Where(row => row.Size is not null && PbsJobs.ToTime(row.BackupTime) is not null)
                    .OrderByDescending(row => row.BackupTime)
                    .GroupBy(row => new PbsGroupId(row.BackupType, row.BackupId), ToSnapshot)
                    .ToDictionary(group => group.Key, group => (IReadOnlyList<PbsSnapshot>)[.. group])
            );
        }
        catch (ProxmoxException failure) when (AffectsOneList(failure))
        {
            return PbsNamespaceState.Unknown(name, $"Cannot list the snapshots in {path}: {failure.Message}.");
        }
    }
}
