using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.Power;
using Jarvis.Platform.Core;

namespace Jarvis.Server.StartPages;

/// <summary>Adds up the verdicts of the evaluators. As on the overview, only current data counts as up or in use.</summary>
internal static class StatusSummaryFactory
{
    public static StatusSummary Create(StatusInputs inputs)
    {
        var clusters = inputs.Clusters;
        var current = clusters.Where(cluster => cluster.IsCurrent).ToList();
        var seesEverything =
            clusters.Count > 0
            && clusters.All(cluster =>
                cluster.IsCurrent
                && cluster.View.Header.Access is not ({ CanSeeNodes: false } or { CanSeeGuests: false })
            );
        var hasAllProblems =
            seesEverything
            && !inputs.MayLackProblems
            && clusters.All(cluster =>
                cluster.Health.FirstChecksFinished && cluster.Health.Level is not HealthLevel.Unknown
            );
        var nodes = current.SelectMany(cluster => cluster.View.Nodes, (cluster, node) => (cluster, node)).ToList();
        var guests = current.SelectMany(ListGuests, (cluster, guest) => (cluster, guest)).ToList();
        var online = nodes.Select(row => row.node).Where(node => IsOnline(node) is true).ToList();
        var backups = guests
            .Where(row => !row.guest.Missing)
            .Select(row => GetProtection(row.cluster, row.guest))
            .ToList();
        var ups = inputs
            .Upses.OrderBy(device => Rank(device.State))
            .ThenBy(device => device.RuntimeSeconds)
            .FirstOrDefault();
        var (health, summary) = Summarize(inputs);
        return new()
        {
            Health = health,
            Summary = summary,
            ObservedAt = clusters.Min(cluster => cluster.View.Header.ObservedAt),
            Problems = UnlessFalseZero(inputs.Problems.Count, hasAllProblems),
            CriticalProblems = UnlessFalseZero(
                inputs.Problems.Count(problem => problem.Level is HealthLevel.Critical),
                hasAllProblems
            ),
            PendingFixes = UnlessFalseZero(clusters.Sum(cluster => cluster.Health.PendingFixCount), hasAllProblems),
            PendingApprovals = inputs.PendingApprovals,
            NodesOnline = Count(nodes.Select(row => IsOnline(row.node))),
            NodesTotal = Total(clusters.Sum(cluster => cluster.View.Nodes.Count)),
            GuestsRunning = Count(guests.Select(row => IsRunning(row.guest))),
            GuestsTotal = Total(clusters.Sum(cluster => ListGuests(cluster).Count())),
            CpuPercent = GetPercent(online.Select(node => (node.Cpu * node.MaxCpu, (double?)node.MaxCpu))),
            MemoryPercent = GetPercent(online.Select(node => ((double?)node.Memory, (double?)node.MaxMemory))),
            StoragePercent = current
                .SelectMany(cluster => cluster.View.Storages)
                .Where(storage => storage.Status is StorageStatus.Available && !storage.Missing)
                .Max(storage => GetPercent([(storage.Used, storage.Total)])),
            GuestsBackedUp = CountBackups(BackupProtection.Ok),
            GuestsNotBackedUp = CountBackups(BackupProtection.None, BackupProtection.Damaged, BackupProtection.Overdue),
            NodesWithUpdates = Count(nodes.Select(row => Find(row.cluster.NodeUpdates, row.node.Name))),
            GuestsWithUpdates = Count(
                guests
                    .Where(row => row.guest.MayBeRunning())
                    .Select(row => Find(row.cluster.GuestUpdates, row.guest.Vmid))
            ),
            UpsState = ups?.State,
            UpsChargePercent = ups?.ChargePercent,
            UpsRuntimeSeconds = ups?.RuntimeSeconds,
            UpsWatts =
                ups is not null && inputs.Upses.All(device => device.Watts is not null)
                    ? inputs.Upses.Sum(device => device.Watts)
                    : null,
        };

        int? Count(IEnumerable<bool?> values)
        {
            var all = values.ToList();
            return UnlessFalseZero(all.Count(value => value is true), seesEverything && !all.Contains(null));
        }

        int? CountBackups(params BackupProtection[] counted) =>
            Count(
                backups.Select(protection =>
                    protection is BackupProtection.Unknown ? (bool?)null : counted.Contains(protection)
                )
            );

        int? Total(int count) => current.Count == 0 ? null : UnlessFalseZero(count, seesEverything);
    }

    private static (HealthLevel Level, string Summary) Summarize(StatusInputs inputs)
    {
        if (inputs.Clusters.MinBy(cluster => Rank(cluster.Health.Level)) is not { } worst)
        {
            return (HealthLevel.Unknown, "No cluster is connected.");
        }

        var (level, summary) = (worst.Health.Level, worst.Health.Summary);
        if (inputs.Clusters.Count > 1)
        {
            summary =
                level is HealthLevel.Healthy
                    ? $"All is well in {Plural.Format(inputs.Clusters.Count, "cluster")}."
                    : $"{worst.View.Header.Name}: {summary}";
        }

        // The health of an unreachable cluster is unknown, and its outage is a critical problem.
        if (inputs.Problems is [var problem, ..] && Rank(problem.Level) < Rank(level))
        {
            if (level is not HealthLevel.Unknown)
            {
                return (problem.Level, $"{problem.TrustedTitle}.");
            }

            return (problem.Level is HealthLevel.Critical ? problem.Level : level, summary);
        }

        return (level, summary);
    }

    private static int? UnlessFalseZero(int count, bool isComplete) => count > 0 || isComplete ? count : null;

    private static IEnumerable<GuestView> ListGuests(ClusterStatusInputs cluster) =>
        cluster.View.Guests.Where(guest => !guest.Template);

    private static bool? IsOnline(NodeView node) =>
        node.Missing || node.Status is NodeStatus.Unknown ? null : node.Status is NodeStatus.Online;

    private static bool? IsRunning(GuestView guest) =>
        guest.Missing || guest.Status is GuestStatus.Unknown ? null : guest.Status is GuestStatus.Running;

    private static BackupProtection GetProtection(ClusterStatusInputs cluster, GuestView guest) =>
        cluster.Backups.GetValueOrDefault(guest.Vmid, BackupProtection.Unknown);

    private static bool? Find<TKey>(IReadOnlyDictionary<TKey, bool> values, TKey key) =>
        values.TryGetValue(key, out var value) ? value : null;

    private static double? GetPercent(IEnumerable<(double? Used, double? Total)> parts)
    {
        var known = parts.Where(part => part.Used is not null && part.Total > 0).ToList();
        return known.Count == 0
            ? null
            : Math.Round(100 * known.Sum(part => part.Used!.Value) / known.Sum(part => part.Total!.Value), 1);
    }

    /// <summary>The worst level comes first.</summary>
    private static int Rank(HealthLevel level) =>
        level switch
        {
            HealthLevel.Critical => 0,
            HealthLevel.Warning => 1,
            HealthLevel.Unknown => 2,
            HealthLevel.Checking => 3,
            _ => 4,
        };

    /// <summary>The worst state comes first.</summary>
    private static int Rank(UpsState state) =>
        state switch
        {
            UpsState.OnBattery => 0,
            UpsState.Off => 1,
            UpsState.NoContact => 2,
            UpsState.Unknown => 3,
            UpsState.Calibrating => 4,
            _ => 5,
        };
}
