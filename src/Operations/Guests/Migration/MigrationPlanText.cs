using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Describes the migrations of a plan together: their downtime, their duration and what they leave free.</summary>
internal static class MigrationPlanText
{
    /// <summary>Guests that are down for longer get a line of their own, which would overstate the others' downtime.</summary>
    private static readonly TimeSpan MaxShortDowntime = TimeSpan.FromMinutes(5);

    public static IReadOnlyList<PlanWarning> GetWarnings(IReadOnlyList<PreparedMigration> migrations) =>
        GetWarnings([migrations], isRoundTrip: false);

    /// <summary>Describes drains whose guests return before the next drain starts, so that their needs do not add up.</summary>
    public static IReadOnlyList<PlanWarning> GetRoundTripWarnings(
        IReadOnlyList<IReadOnlyList<PreparedMigration>> drains
    ) => GetWarnings(drains, isRoundTrip: true);

    public static TimeSpan GetDuration(IEnumerable<PreparedMigration> migrations) =>
        TimeSpan.FromSeconds(migrations.Sum(migration => migration.Duration.TotalSeconds));

    public static Change ToChange(PreparedMigration migration, string suffix = "") =>
        new(migration.Handle.Guest.DisplayName, migration.Handle.Guest.Node, migration.DescribeTarget() + suffix)
        {
            Vmid = migration.Handle.Vmid,
        };

    public static PlannedTarget ToTarget(PreparedMigration migration) =>
        new(
            new(Kind.Guest, PlanText.FormatNumber(migration.Handle.Vmid), migration.Handle.Cluster.Key),
            migration.Interrupts ? Effect.Interrupts : Effect.Changes
        );

    /// <summary>Returns the nodes that can receive a guest.</summary>
    public static IEnumerable<PlannedTarget> GetReceivers(IEnumerable<PreparedMigration> migrations) =>
        migrations
            .SelectMany(m => m.HaTargets.Append(m.Target), (m, node) => (Node: node, Cluster: m.Handle.Cluster.Key))
            .Distinct()
            .OrderBy(receiver => receiver.Node, StringComparer.Ordinal)
            .Select(receiver => new PlannedTarget(new(Kind.Node, receiver.Node, receiver.Cluster), Effect.Adds));

    private static List<PlanWarning> GetWarnings(
        IReadOnlyList<IReadOnlyList<PreparedMigration>> drains,
        bool isRoundTrip
    )
    {
        var all = drains.SelectMany(drain => drain).ToList();
        List<PlanWarning> warnings =
        [
            .. all.Where(m => m.Interrupts)
                .GroupBy(m => m.Duration > MaxShortDowntime)
                .OrderByDescending(group => group.Key)
                .Select(group => DescribeDowntime([.. group], isRoundTrip)),
            .. all.SelectMany(m => m.Warnings),
        ];
        // A guest whose node HA chooses counts on each possible node, so that the figures hold for every choice.
        var arrivalsByNode = drains
            .SelectMany(drain => drain.SelectMany(m => m.Alternatives.Prepend(m)).GroupBy(m => m.Target))
            .GroupBy(arrival => arrival.Key);
        foreach (var arrivals in arrivalsByNode.OrderBy(node => node.Key, StringComparer.Ordinal))
        {
            var mostMemory = arrivals.MaxBy(arrival => arrival.Sum(m => TargetCapacity.GetMaxMemory(m.Handle.Guest)))!;
            warnings.AddRange(DescribeMemory([.. mostMemory.Where(m => m.IsRunning)]));
            warnings.AddRange(arrivals.MaxBy(arrival => arrival.Sum(m => m.DiskBytes))!.SelectMany(m => m.Space));
        }

        if (all.FindAll(m => m.Alternatives.Count > 0) is { Count: > 0 } undecided)
        {
            warnings.Add(
                PlanWarning.Note(
                    $"HA will choose the node for {FormatNames(undecided)}. The memory and space figures assume the worst case for each node."
                )
            );
        }

        if (all.FindAll(m => m.LocalDisks.Count > 0) is { Count: > 0 } copied)
        {
            warnings.Add(
                PlanWarning.Note($"The local disks of {FormatNames(copied)} will be copied over the network.")
            );
        }

        if (all.FindAll(m => m.Handle.Guest.HaState is not (null or "ignored")) is { Count: > 0 } managed)
        {
            warnings.Add(PlanWarning.Note($"HA will perform the migration of {FormatNames(managed)}."));
        }

        return warnings;
    }

    private static PlanWarning DescribeDowntime(List<PreparedMigration> containers, bool isRoundTrip)
    {
        var downtime = TransferTime.Format(containers.Max(m => m.Duration));
        return PlanWarning.Downtime(
            $"{FormatNames(containers)} will be down {(isRoundTrip ? "twice " : "")}for up to {downtime}"
                + $"{(containers.Count > 1 ? " each" : "")}, because containers restart to migrate."
        );
    }

    /// <summary>Describes the memory of one target after all of these guests have arrived.</summary>
    private static IEnumerable<PlanWarning> DescribeMemory(List<PreparedMigration> arriving)
    {
        if (arriving is not [{ Headroom: { Bytes: not null } headroom } first, ..])
        {
            yield break;
        }

        var node = first.Handle.Cluster.Current.Node(first.Target);
        var free = node?.MaxMemory - node?.Memory;
        var used = arriving.Sum(m => MemoryHeadroom.GetUsage(m.Handle.Guest) ?? 0);
        yield return headroom.DescribeUse(first.Target, arriving.Sum(m => m.Handle.Guest.MaxMemory ?? 0));

        // The headroom includes a ZFS cache that has yet to shrink.
        if (used > free && !headroom.IsEstimate)
        {
            var verb = arriving.Exists(m => m.HaTargets.Count > 1) ? "may move" : "move";
            yield return $"The guests that {verb} to {first.Target} use {Sizes.FormatGib(used)} of memory. "
                + "They fit only if its ZFS cache (ARC) frees enough.";
        }
    }

    private static string FormatNames(IEnumerable<PreparedMigration> migrations) =>
        PlanText.FormatList(migrations.Select(m => m.Handle.Guest).OrderBy(g => g.Vmid).Select(g => g.DisplayName));
}
