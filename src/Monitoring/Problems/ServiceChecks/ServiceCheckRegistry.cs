using System.Collections.Immutable;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Monitoring.Problems;

/// <summary>Saves checks, and keeps each with its latest results in memory. It does not apply scopes.</summary>
internal sealed class ServiceCheckRegistry(Documents<ServiceCheck> documents) : IDisposable
{
    [Limit("Service checks per guest")]
    internal const int MaxPerGuest = 20;

    [Limit("Service checks per cluster")]
    internal const int MaxPerCluster = 2_000;

    [Limit("Earlier names of a service check by which a runbook still finds it")]
    private const int MaxFormerNames = 20;
    private readonly SemaphoreSlim _lock = new(1, 1);
    private volatile Snapshot? _snapshot;

    /// <summary>A foreign key deletes the history with its check.</summary>
    public static DocumentKind<ServiceCheck> Kind { get; } =
        new("service-check", ServiceChecksJson.Default.ServiceCheck)
        {
            Id = check => check.Id,
            IsEditable = true,
            Validate = check =>
                ServiceCheckValidator.GetError(check.Settings) is { } error
                    ? ApiError.BadRequest("SERVICE_CHECK_INVALID", error)
                    : null,
            Cluster = check => check.Cluster,
            ClusterLabel = "Service checks and their history",
            Vmid = check => check.Vmid,
            GuestLabel = check => $"Service check “{check.Settings.Name}”",
        };

    public static ApiError NotFound { get; } =
        ApiError.NotFound("SERVICE_CHECK_UNKNOWN", "No service check has this ID.");

    public event Action? Saved;

    /// <summary>Whether the checks are loaded and there are none.</summary>
    public bool IsEmpty => _snapshot?.Checks.Count == 0;

    public void Dispose() => _lock.Dispose();

    /// <summary>Returns the checks by ID.</summary>
    public async Task<ImmutableDictionary<string, TrackedCheck>> GetAllAsync(CancellationToken cancellationToken)
    {
        var definitions = await documents.ListAsync(cancellationToken);
        if (_snapshot is { } snapshot && ReferenceEquals(snapshot.Definitions, definitions))
        {
            return snapshot.Checks;
        }

        await _lock.WaitAsync(cancellationToken);
        try
        {
            // These can be newer than the definitions. The next call then repeats this.
            var stored = await documents.ListVersionedAsync(DocumentFilter.All, cancellationToken);
            var checks = stored.ToImmutableDictionary(document => document.Value.Id, Track);
            _snapshot = new(definitions, checks);
            return checks;
        }
        finally
        {
            _lock.Release();
        }
    }

    /// <summary>Finds a guest's check by its name, in any case.</summary>
    public async Task<ServiceCheck?> FindAsync(
        string cluster,
        int vmid,
        string name,
        CancellationToken cancellationToken
    ) =>
        (await GetAllAsync(cancellationToken))
            .Values.Select(check => check.Definition)
            .FirstOrDefault(check =>
                check.Cluster == cluster
                && check.Vmid == vmid
                && check.Settings.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
            );

    public Task<Result<TrackedCheck, ApiError>> AddAsync(
        string cluster,
        int vmid,
        ServiceCheckSettings settings,
        CancellationToken cancellationToken
    ) =>
        SaveAsync(
            connection =>
                documents.Merge(
                    connection,
                    new ServiceCheck(Guid.NewGuid().ToString("N"), cluster, vmid, settings),
                    version: null
                ),
            cancellationToken
        );

    /// <summary>Saves a form that has loaded the given version.</summary>
    public Task<Result<TrackedCheck, ApiError>> UpdateAsync(
        string id,
        ServiceCheckSettings settings,
        long? version,
        CancellationToken cancellationToken
    ) =>
        SaveAsync(
            connection =>
                documents.Find(connection, id) is null
                    ? NotFound
                    : documents.Merge(connection, id, version, loaded => Edit(loaded, settings)),
            cancellationToken
        );

    /// <summary>Deletes a check with its history. Returns the check, or null if there is none.</summary>
    public async Task<ServiceCheck?> DeleteAsync(string id, CancellationToken cancellationToken)
    {
        var check = await documents.FindAsync(id, cancellationToken);
        return check is not null && await documents.DeleteAsync(id, cancellationToken) ? check : null;
    }

    private static ServiceCheck Edit(ServiceCheck check, ServiceCheckSettings settings)
    {
        if (check.Settings.Name.Equals(settings.Name, StringComparison.OrdinalIgnoreCase))
        {
            return check with { Settings = settings };
        }

        var formerNames = (check.FormerNames ?? [])
            .Prepend(check.Settings.Name)
            .Except([settings.Name], StringComparer.OrdinalIgnoreCase);
        return check with { Settings = settings, FormerNames = [.. formerNames.Take(MaxFormerNames)] };
    }

    private async Task<Result<TrackedCheck, ApiError>> SaveAsync(
        Func<SqliteConnection, Result<Versioned<ServiceCheck>, ApiError>> merge,
        CancellationToken cancellationToken
    )
    {
        var saved = await documents.Db.WriteAsync<Result<Versioned<ServiceCheck>, ApiError>>(
            connection =>
            {
                var merged = merge(connection);
                if (merged.Failed)
                {
                    return merged.Error;
                }

                var check = merged.Value.Value;
                return CheckAgainstOthers(connection, check) is { } error ? error : documents.Save(connection, check);
            },
            cancellationToken
        );
        if (saved.Failed)
        {
            return saved.Error;
        }

        var checks = await GetAllAsync(CancellationToken.None);
        Saved?.Invoke();
        return checks.TryGetValue(saved.Value.Value.Id, out var tracked) ? tracked : NotFound;
    }

    private ApiError? CheckAgainstOthers(SqliteConnection connection, ServiceCheck check)
    {
        var onGuest = documents.List(connection, new(check.Cluster, check.Vmid)).FindAll(c => c.Id != check.Id);
        if (onGuest.Exists(c => c.Settings.Name.Equals(check.Settings.Name, StringComparison.OrdinalIgnoreCase)))
        {
            return ApiError.Conflict(
                "SERVICE_CHECK_EXISTS",
                $"This guest already has a check named '{check.Settings.Name}'. Choose another name."
            );
        }

        var countInCluster = documents.ListIds(connection, new(check.Cluster)).Count(id => id != check.Id);
        return onGuest.Count >= MaxPerGuest || countInCluster >= MaxPerCluster
            ? ApiError.Conflict(
                "SERVICE_CHECK_LIMIT",
                $"A guest can have {MaxPerGuest} service checks, and a cluster {MaxPerCluster}. Delete one first."
            )
            : null;
    }

    private TrackedCheck Track(Versioned<ServiceCheck> document)
    {
        var (check, version) = document;
        var previous = _snapshot?.Checks.GetValueOrDefault(check.Id);
        if (previous?.Version == version)
        {
            return previous;
        }

        var tracked = new TrackedCheck(check) { Version = version };

        // A new name does not invalidate the results.
        if (previous is not null && previous.Settings with { Name = check.Settings.Name } == check.Settings)
        {
            tracked.State = previous.State;
        }

        return tracked;
    }

    /// <summary>The checks that were created from one list of definitions, which is the same instance until a change.</summary>
    private sealed record Snapshot(
        IReadOnlyList<ServiceCheck> Definitions,
        ImmutableDictionary<string, TrackedCheck> Checks
    );
}
