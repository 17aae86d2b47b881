using System.Collections.Concurrent;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>Suggests a check for each running app that has none. Only a check that has passed a trial run is suggested.</summary>
internal sealed class CheckSuggester(
    AppReader reader,
    ServiceCheckRegistry registry,
    ICheckTrial trial,
    TimeProvider time
)
{
    /// <summary>Bounds the time and the connections of one request. Later requests test the other apps.</summary>
    [Limit("Apps that one request for suggested checks tests")]
    private const int MaxTrialsPerRequest = 64;

    [Limit("Time for which the test of a suggested check is reused")]
    private static readonly TimeSpan ResultLifetime = TimeSpan.FromMinutes(10);

    /// <summary>By app ID and address. Requests share a trial that is still running.</summary>
    private readonly ConcurrentDictionary<string, TrialResult> _results = new(StringComparer.Ordinal);

    public async Task<SuggestedCheckList> ListAsync(
        IReadOnlyList<LiveCluster> clusters,
        int? vmid,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        foreach (var expired in _results.Where(entry => (now - entry.Value.At).Duration() > ResultLifetime))
        {
            _results.TryRemove(expired);
        }

        var checks = (await registry.GetAllAsync(cancellationToken)).Values.ToLookup(
            check => (check.Definition.Cluster, check.Definition.Vmid),
            check => check.Settings
        );
        var apps = (await reader.ReadAsync(clusters, vmid, cancellationToken))
            .SelectMany(guest => guest.Apps)
            .Where(app => NeedsCheck(app, checks[(app.Cluster.Key, app.Guest.Vmid)]))
            .DistinctBy(app => (app.Cluster.Key, app.Guest.Vmid, app.Address!.Port))
            .ToList();
        var deferred = apps.Where(app => !_results.ContainsKey(GetKey(app))).Skip(MaxTrialsPerRequest).ToList();
        var trials = apps.Except(deferred).Select(app => (App: app, Result: Start(app, now))).ToList();
        await Task.WhenAll(trials.Select(entry => entry.Result)).WaitAsync(cancellationToken);

        List<SuggestedCheck> items = [];
        foreach (var guest in trials.GroupBy(entry => (entry.App.Cluster.Key, entry.App.Guest.Vmid)))
        {
            var names = checks[guest.Key].Select(check => check.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
            var room = ServiceCheckRegistry.MaxPerGuest - names.Count;
            foreach (var (app, result) in guest)
            {
                if (await result is { } settings && room-- > 0)
                {
                    var renamed = CheckCandidates.Rename(settings, app.Address!.Port, names);
                    items.Add(new(app.Cluster.Key, app.Guest.Vmid, app.Guest.Name, app.Item.Id, renamed));
                }
            }
        }

        return new(items, deferred.Count);
    }

    private static bool NeedsCheck(CurrentApp app, IEnumerable<ServiceCheckSettings> existing) =>
        app.Address is { } address
        && app.Item.State is AppState.Running
        && app.App.Container?.Compose?.IsOneOff is not true
        && AppText.IsSafeName(app.App.Name)
        && !existing.Any(check => CheckCandidates.Covers(check, address));

    private static string GetKey(CurrentApp app) => $"{app.Item.Id} {app.Address}";

    private Task<ServiceCheckSettings?> Start(CurrentApp app, DateTimeOffset now) =>
        _results.GetOrAdd(GetKey(app), new TrialResult(now, new(() => FindPassingAsync(app)))).Check.Value;

    private async Task<ServiceCheckSettings?> FindPassingAsync(CurrentApp app)
    {
        var candidates = CheckCandidates.Create(app, app.Address!);
        var passes = await Task.WhenAll(
            candidates.Select(settings => trial.PassesAsync(app, settings, CancellationToken.None))
        );
        return candidates.Where((_, index) => passes[index]).FirstOrDefault();
    }

    private sealed record TrialResult(DateTimeOffset At, Lazy<Task<ServiceCheckSettings?>> Check);
}
