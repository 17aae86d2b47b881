using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// Reads a server's state with eight calls, plus one per datastore and one per namespace. The number of guests does
/// not matter. Use one instance per refresh.
/// </summary>
internal sealed class PbsStateReader(PbsClient client, TimeProvider time)
{
    [Limit("Namespaces per datastore")]
    public const int MaxNamespacesPerDatastore = 256;

    /// <summary>Each timeout takes minutes, so a datastore that hangs would use up the time of the whole refresh.</summary>
    [Limit("Timeouts after which a datastore's other namespaces are unknown until the next refresh")]
    private const int MaxTimeoutsPerDatastore = 2;
    private static readonly TimeSpan MaxForecast = TimeSpan.FromDays(3650);
    private readonly List<PbsListFailure> _failures = [];

    public static bool IsUnreachable(ProxmoxException failure) =>
        failure.Kind is ProxmoxFailure.Unreachable or ProxmoxFailure.Timeout;

    public static string Describe(string server, ProxmoxException failure)
    {
        var advice = failure.Kind switch
        {
            ProxmoxFailure.Unauthorized =>
                " Check the token ID and secret, and that the token and its user are enabled and have not expired.",
            ProxmoxFailure.Tls => " Compare the fingerprint with the server's dashboard, then update the connection.",
            _ => "",
        };
        return DescribeCause(server, failure) + advice;
    }

    /// <summary>Returns the server's error text without the HTTP status.</summary>
    public static string GetReason(ProxmoxException failure) =>
        string.IsNullOrEmpty(failure.Reason) ? failure.Message : failure.Reason;

    /// <summary>Returns the state that follows <paramref name="previous"/>. A failure becomes its error.</summary>
    public async Task<PbsServerState> ReadAsync(PbsServerState previous, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var state = new PbsServerState(previous.Key, previous.Name, previous.Address, previous.Fingerprint)
        {
            CheckedAt = now,
            LastSeenAt = previous.LastSeenAt,
            Version = previous.Version,
            MayBeOffline = previous.MayBeOffline,
            ResumedAt = previous.CheckedAt != default && previous.Error is not null ? now : previous.ResumedAt,
        };
        try
        {
            state = await ReadContentAsync(state, previous, cancellationToken);
        }
        catch (ProxmoxException failure)
        {
            state = state with
            {
                Error = Describe(state.Name, failure),
                ErrorCause = DescribeCause(state.Name, failure),
                IsUnreachable = IsUnreachable(failure),
            };
        }

        var isRepeated = previous.CheckedAt != default && (previous.Error is null) == (state.Error is null);
        return state with { IsRepeated = isRepeated };
    }

    private static string DescribeCause(string server, ProxmoxException failure) =>
        failure.Kind switch
        {
            ProxmoxFailure.Unauthorized => $"{server} rejected the API token.",
            ProxmoxFailure.Tls => $"Cannot connect to {server}: {failure.Message}.",
            _ when IsUnreachable(failure) => $"{server} is unreachable: {failure.Message}.",
            _ => $"Cannot query {server}: {failure.Message}.",
        };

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
        )
        {
            KeyFingerprint = row.Fingerprint,
        };

    private async Task<PbsServerState> ReadContentAsync(
        PbsServerState state,
        PbsServerState previous,
        CancellationToken cancellationToken
    )
    {
        var version = await client.GetVersionAsync(cancellationToken);
        var privileges = new PbsPrivileges(await client.GetPermissionsAsync(cancellationToken));
        var listed = await new PbsDatastoreLister(client, privileges).ListAsync(cancellationToken);
        state = state with
        {
            LastSeenAt = state.CheckedAt,
            Version =
                version.Version.Split('.').Length == 2 && version.Release is { } release
                    ? $"{version.Version}.{release}"
                    : version.Version,
            MissingPrivileges = privileges.FindMissing([.. listed.Select(store => store.Name)]),
        };
        if (listed.Count == 0 && !privileges.Has("/datastore", PbsPrivileges.Audit))
        {
            return state with
            {
                Error = $"The API token sees no datastore on {state.Name}: it lacks Datastore.Audit on /datastore.",
            };
        }

        List<PbsDatastoreState> datastores = [];
        foreach (var store in listed)
        {
            var before = previous.FindDatastore(store.Name);
            var wasStopped = before is { IsPaused: true } or { Fault: not null } && store.Fault is null;
            var timeLeft = store.EstimatedFullAt - state.CheckedAt;
            var current = store with
            {
                ResumedAt = wasStopped ? state.CheckedAt : before?.ResumedAt,
                EstimatedFullAt = timeLeft > TimeSpan.Zero && timeLeft < MaxForecast ? store.EstimatedFullAt : null,
            };
            datastores.Add(
                current.Error is null ? await ReadNamespacesAsync(current, privileges, cancellationToken) : current
            );
        }

        state = await ReadJobsAsync(state with { Datastores = datastores }, privileges, cancellationToken);
        return state with
        {
            ListFailures = _failures.ConvertAll(failure =>
                failure with
                {
                    IsRepeated = previous.ListFailures.Any(earlier => earlier.Path == failure.Path),
                }
            ),
        };
    }

    private async Task<PbsServerState> ReadJobsAsync(
        PbsServerState state,
        PbsPrivileges privileges,
        CancellationToken cancellationToken
    )
    {
        List<PbsJobView> jobs = [];
        List<PbsMissingPrivilege> missing = [.. state.MissingPrivileges];
        SortedDictionary<PbsJobType, string> errors = [];
        foreach (var type in Enum.GetValues<PbsJobType>())
        {
            var (rows, failure) = await client.TryAsync(
                client.GetJobsAsync(type.ToKind(), cancellationToken),
                cancellationToken
            );
            if (failure is not null)
            {
                var reason =
                    failure.Kind is ProxmoxFailure.NotSupported ? "this version does not list them" : failure.Message;
                errors[type] = $"Cannot list {type.GetLabel()} jobs: {reason}.";
                if (failure.Kind is not (ProxmoxFailure.NotSupported or ProxmoxFailure.Forbidden))
                {
                    _failures.Add(new(type.GetPath(), $"{type.GetLabel()} jobs", GetReason(failure), false));
                }
            }

            foreach (var row in (rows ?? []).OrderBy(row => row.Id ?? row.Store, StringComparer.Ordinal))
            {
                var completed = type is PbsJobType.Gc ? await AddFailedRunAsync(row, cancellationToken) : row;
                jobs.Add(PbsJobs.Create(type, completed, state));
                missing.AddRange(type is PbsJobType.Sync ? privileges.FindMissingToRun(type, row) : []);
            }
        }

        return state with
        {
            Jobs = jobs,
            JobErrors = errors,
            MissingPrivileges = [.. missing.DistinctBy(privilege => (privilege.Privilege, privilege.Path))],
        };
    }

    /// <summary>Until one garbage collection has succeeded, only the task list shows its runs.</summary>
    private async Task<PbsJobRow> AddFailedRunAsync(PbsJobRow row, CancellationToken cancellationToken)
    {
        if (row.Schedule is null || row.Upid is not null || row.LastRunState is not null)
        {
            return row;
        }

        var (tasks, _) = await client.TryAsync(
            client.GetGarbageCollectionTasksAsync(row.Store, cancellationToken),
            cancellationToken
        );
        return tasks?.FirstOrDefault(task => task.WorkerId == row.Store) is { } last
            ? row with
            {
                LastRunUpid = last.Upid,
                LastRunState = last.Status,
                LastRunEndtime = last.Endtime,
            }
            : row;
    }

    private async Task<PbsDatastoreState> ReadNamespacesAsync(
        PbsDatastoreState store,
        PbsPrivileges privileges,
        CancellationToken cancellationToken
    )
    {
        var (rows, listFailure) = await client.TryAsync(
            client.GetNamespacesAsync(store.Name, cancellationToken),
            cancellationToken
        );
        if (listFailure is not null)
        {
            AddFailure(store, $"namespaces of datastore {store.Name}", listFailure);
            return store with { Error = $"Cannot list the namespaces of {store.Name}: {listFailure.Message}." };
        }

        List<PbsNamespaceState> namespaces = [];
        var timeouts = 0;
        foreach (var name in rows!.Select(row => row.Ns).Order(StringComparer.Ordinal))
        {
            var path = PbsPrivileges.GetPath(store.Name, name);
            if (FindSkipReason(path, namespaces.Count, timeouts, privileges) is { } reason)
            {
                namespaces.Add(PbsNamespaceState.Unknown(name, reason));
                continue;
            }

            var (snapshots, failure) = await client.TryAsync(
                client.GetSnapshotsAsync(store.Name, name, cancellationToken),
                cancellationToken
            );
            if (failure is null)
            {
                namespaces.Add(CreateNamespace(name, snapshots!));
                continue;
            }

            timeouts +=
                failure.Kind is ProxmoxFailure.Timeout || failure.Status is StatusCodes.Status504GatewayTimeout ? 1 : 0;
            AddFailure(store, $"snapshots in {PbsJobs.DescribeLocation(store.Name, name)}", failure);
            namespaces.Add(PbsNamespaceState.Unknown(name, $"Cannot list the snapshots in {path}: {failure.Message}."));
        }

        return store with
        {
            Namespaces = namespaces,
        };
    }

    private void AddFailure(PbsDatastoreState store, string content, ProxmoxException failure)
    {
        if (failure.Kind is not ProxmoxFailure.Forbidden)
        {
            _failures.Add(new($"datastore/{store.Name}", content, GetReason(failure), false));
        }
    }

    private static string? FindSkipReason(string path, int index, int timeouts, PbsPrivileges privileges)
    {
        if (index >= MaxNamespacesPerDatastore)
        {
            return string.Create(
                CultureInfo.InvariantCulture,
                $"Jarvis reads only the first {MaxNamespacesPerDatastore} namespaces of a datastore."
            );
        }

        if (timeouts >= MaxTimeoutsPerDatastore)
        {
            return $"The snapshots in {path} were not listed, because other namespaces of the datastore timed out.";
        }

        // With Datastore.Backup alone, the server lists only the token's own snapshots and reports no error.
        return privileges.Has(path, PbsPrivileges.Audit) ? null : $"The API token lacks Datastore.Audit on {path}.";
    }

    private static PbsNamespaceState CreateNamespace(string name, IReadOnlyList<PbsSnapshotRow> rows) =>
        new(
            name,
            null,
            rows.Where(row => row.Size is not null && PbsJobs.ToTime(row.BackupTime) is not null)
                .OrderByDescending(row => row.BackupTime)
                .GroupBy(row => new PbsGroupId(row.BackupType, row.BackupId), ToSnapshot)
                .ToDictionary(group => group.Key, group => (IReadOnlyList<PbsSnapshot>)[.. group])
        );
}
