using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Runs the <see cref="IAlertCheck"/>s of one cluster in tiers, one API call at a time. A check that cannot run keeps
/// its previous result. Not thread-safe.
/// </summary>
internal sealed class PeriodicChecks
{
    /// <summary>For checks that react to events, and make no call in most of their runs.</summary>
    public static readonly TimeSpan FrequentInterval = TimeSpan.FromSeconds(15);
    public static readonly TimeSpan RoutineInterval = TimeSpan.FromMinutes(5);
    public static readonly TimeSpan BackgroundInterval = TimeSpan.FromMinutes(30);

    private readonly LiveCluster _cluster;
    private readonly TimeProvider _time;
    private readonly List<Entry> _entries;

    public PeriodicChecks(
        LiveCluster cluster,
        IEnumerable<IAlertCheck> checks,
        IReadOnlyList<Alert> active,
        TimeProvider time
    )
    {
        _cluster = cluster;
        _time = time;
        _entries = [.. checks.OrderBy(check => check.FollowsOtherChecks).Select(check => new Entry(check, active))];
        Kinds = _entries.SelectMany(entry => entry.Kinds).ToHashSet(StringComparer.Ordinal);
    }

    public IReadOnlySet<string> Kinds { get; }

    public IReadOnlyList<AlertCondition> Conditions =>
        [.. _entries.SelectMany(entry => entry.Conditions).DistinctBy(condition => condition.Identity)];

    /// <summary>Returns the interval of the tier that runs a check with the given interval.</summary>
    public static TimeSpan GetPassInterval(TimeSpan interval) =>
        interval switch
        {
            _ when interval < TimeSpan.FromMinutes(1) => FrequentInterval,
            _ when interval < BackgroundInterval => RoutineInterval,
            _ => BackgroundInterval,
        };

    public static bool IsFrequent(IAlertCheck check) => GetPassInterval(check.Interval) == FrequentInterval;

    public static bool IsDue(TimeSpan sinceLastRun, TimeSpan interval)
    {
        var pass = GetPassInterval(interval);
        return interval <= pass || TickSchedule.IsDue(sinceLastRun, interval, pass);
    }

    /// <summary>Runs the due checks of a tier. An exception does not stop the other checks; all are returned.</summary>
    public async Task<IReadOnlyList<Exception>> RunAsync(
        CheckTier tier,
        MonitorSettings settings,
        CancellationToken cancellationToken
    )
    {
        var pass = tier switch
        {
            CheckTier.Frequent => FrequentInterval,
            CheckTier.Routine => RoutineInterval,
            _ => BackgroundInterval,
        };
        List<Exception> errors = [];
        foreach (var entry in _entries)
        {
            // No later check could clear the conditions of removed resources.
            entry.Conditions = [.. entry.Conditions.Where(TargetExists)];
            if (!entry.Check.FollowsOtherChecks && !IsDueIn(pass, entry))
            {
                continue;
            }

            try
            {
                var context = new AlertCheckContext(_cluster, settings, entry.Conditions, errors.Add);
                if (await entry.Check.EvaluateAsync(context, cancellationToken) is { } conditions)
                {
                    entry.Update(ThresholdBasis.AddTo(conditions, settings), _time.GetTimestamp());
                }
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                errors.Add(exception);
            }
        }

        return errors;
    }

    private bool IsDueIn(TimeSpan pass, Entry entry) =>
        GetPassInterval(entry.Check.Interval) == pass
        && (entry.CheckedAt is not { } checkedAt || IsDue(_time.GetElapsedTime(checkedAt), entry.Check.Interval));

    private bool TargetExists(AlertCondition condition)
    {
        var snapshot = _cluster.Current;
        if (condition.Node is not null && snapshot.Node(condition.Node) is not { Missing: false })
        {
            return false;
        }

        return condition.Resource switch
        {
            { Vmid: { } vmid } => snapshot.Guest(vmid) is { Missing: false },
            { StorageId: { } id } => snapshot.Storage(id) is { Missing: false },
            _ => true,
        };
    }

    private sealed class Entry
    {
        public Entry(IAlertCheck check, IEnumerable<Alert> active)
        {
            Check = check;
            Kinds = AlertCatalog.GetDeclaredKinds(check.GetType());
            Conditions =
            [
                .. active
                    .Where(alert => Kinds.Contains(alert.Kind))
                    .Select(alert => AlertCondition.From(alert) with { HasVolatileSummary = true }),
            ];
        }

        public IAlertCheck Check { get; }

        public IReadOnlySet<string> Kinds { get; }

        public IReadOnlyList<AlertCondition> Conditions { get; set; }

        public long? CheckedAt { get; private set; }

        public void Update(IReadOnlyList<AlertCondition> conditions, long timestamp)
        {
            // An alert of an undeclared kind would have no title, and would never be cleared.
            if (conditions.FirstOrDefault(condition => !Kinds.Contains(condition.Kind)) is { } undeclared)
            {
                throw new InvalidOperationException(
                    $"{Check.GetType().Name} needs an [AlertKind] attribute for '{undeclared.Kind}'."
                );
            }

            Conditions = conditions;
            CheckedAt = timestamp;
        }
    }
}
