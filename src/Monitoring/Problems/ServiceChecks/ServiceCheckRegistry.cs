using System.Collections.Immutable;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Holds all checks in memory, loaded on first use, and writes changes through to the store. It does not apply scopes.
/// </summary>
internal sealed class ServiceCheckRegistry(ServiceCheckStore store) : IDisposable, IClusterData
{
    [Limit("Service checks per guest")]
    internal const int MaxPerGuest = 20;

    [Limit("Service checks per cluster")]
    internal const int MaxPerCluster = 2_000;
    private readonly SemaphoreSlim _lock = new(1, 1);
    private volatile ImmutableDictionary<string, TrackedCheck>? _checks;

    string IClusterData.Description => "Service checks and their history";

    public static ApiError NotFound { get; } =
        ApiError.NotFound("SERVICE_CHECK_UNKNOWN", "No service check has this ID.");

    public event Action? Saved;

    /// <summary>Whether the checks are loaded and there are none.</summary>
    public bool IsEmpty => _checks is { Count: 0 };

    public void Dispose() => _lock.Dispose();

    /// <summary>Returns the checks by ID.</summary>
    public async Task<ImmutableDictionary<string, TrackedCheck>> GetAllAsync(CancellationToken cancellationToken) =>
        _checks ?? await WithLockAsync(checks => Task.FromResult(checks), cancellationToken);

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
        WithLockAsync(
            checks => SaveAsync(checks, new(Guid.NewGuid().ToString("N"), cluster, vmid, settings)),
            cancellationToken
        );

    public Task<Result<TrackedCheck, ApiError>> UpdateAsync(
        string id,
        ServiceCheckSettings settings,
        CancellationToken cancellationToken
    ) =>
        WithLockAsync(
            checks =>
                checks.TryGetValue(id, out var check)
                    ? SaveAsync(checks, check.Definition with { Settings = settings })
                    : Task.FromResult<Result<TrackedCheck, ApiError>>(NotFound),
            cancellationToken
        );

    /// <summary>Deletes the matching checks with their history, and returns them.</summary>
    public Task<List<ServiceCheck>> DeleteAsync(
        Func<ServiceCheck, bool> matches,
        CancellationToken cancellationToken
    ) =>
        WithLockAsync(
            async checks =>
            {
                var deleted = checks.Values.Select(c => c.Definition).Where(matches).ToList();
                if (deleted.Count > 0)
                {
                    var ids = deleted.ConvertAll(c => c.Id);
                    await store.DeleteAsync(ids, CancellationToken.None);
                    _checks = checks.RemoveRange(ids);
                }

                return deleted;
            },
            cancellationToken
        );

    public void DeleteRows(AppDbContext context, string key) => ServiceCheckStore.DeleteCluster(context, key);

    public Task OnDeletedAsync(string key) => DeleteAsync(check => check.Cluster == key, CancellationToken.None);

    private async Task<Result<TrackedCheck, ApiError>> SaveAsync(
        ImmutableDictionary<string, TrackedCheck> checks,
        ServiceCheck check
    )
    {
        if (ServiceCheckValidator.GetError(check.Settings) is { } error)
        {
            return ApiError.BadRequest("SERVICE_CHECK_INVALID", error);
        }

        var inCluster = checks
            .Values.Select(c => c.Definition)
            .Where(c => c.Cluster == check.Cluster && c.Id != check.Id)
            .ToList();
        var onGuest = inCluster.FindAll(c => c.Vmid == check.Vmid);
        if (onGuest.Exists(c => c.Settings.Name.Equals(check.Settings.Name, StringComparison.OrdinalIgnoreCase)))
        {
            return ApiError.Conflict(
                "SERVICE_CHECK_EXISTS",
                $"This guest already has a check named '{check.Settings.Name}'. Choose another name."
            );
        }

        if (onGuest.Count >= MaxPerGuest || inCluster.Count >= MaxPerCluster)
        {
            return ApiError.Conflict(
                "SERVICE_CHECK_LIMIT",
                $"A guest can have {MaxPerGuest} service checks, and a cluster {MaxPerCluster}. Delete one first."
            );
        }

        await store.SaveAsync(check, CancellationToken.None);
        var tracked = new TrackedCheck(check);
        // A new name does not invalidate the results.
        if (
            checks.TryGetValue(check.Id, out var previous)
            && previous.Settings with { Name = check.Settings.Name } == check.Settings
        )
        {
            tracked.State = previous.State;
        }

        _checks = checks.SetItem(check.Id, tracked);
        Saved?.Invoke();
        return tracked;
    }

    private async Task<T> WithLockAsync<T>(
        Func<ImmutableDictionary<string, TrackedCheck>, Task<T>> action,
        CancellationToken cancellationToken
    )
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            _checks ??= (await store.ReadAllAsync(cancellationToken)).ToImmutableDictionary(
                check => check.Id,
                check => new TrackedCheck(check)
            );
            return await action(_checks);
        }
        finally
        {
            _lock.Release();
        }
    }
}
