using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

/// <summary>Maps server states to API responses.</summary>
internal static class PbsViews
{
    public static PbsServerView ToView(this PbsServerState state) =>
        new(
            state.Key,
            state.Name,
            ProxmoxAddress.Format(state.Address),
            state.Key == PbsRegistry.DemoKey,
            state.Version,
            state.Error,
            state.LastSeenAt,
            state.MissingPrivileges,
            [.. state.Datastores.Select(ToView)],
            state.Jobs,
            [.. state.JobErrors.Values],
            state.IsAsleep
        );

    /// <summary>Lists the snapshots whose group contains <paramref name="search"/>, newest first.</summary>
    public static PbsSnapshotPage ListSnapshots(
        PbsNamespaceState ns,
        string? search,
        PbsVerification? verification,
        int limit
    )
    {
        var matches = (
            from entry in ns.Groups
            let name = $"{entry.Key.Type}/{entry.Key.Id}"
            where name.Contains(search ?? "", StringComparison.OrdinalIgnoreCase)
            from s in entry.Value
            where verification is null || s.Verification == verification
            select new PbsSnapshotView(name, s.Time, s.SizeBytes, s.Verification, s.VerifiedAt, s.Protected)
        ).ToList();
        return new([.. matches.OrderByDescending(s => s.Time).Take(limit)], matches.Count);
    }

    private static PbsDatastoreView ToView(PbsDatastoreState store) =>
        new(
            store.Name,
            store.TotalBytes,
            store.UsedBytes,
            store.UsedFraction,
            store.EstimatedFullAt,
            store.DeduplicationFactor,
            store.Error,
            [.. store.Namespaces.Select(ToView)],
            store.IsCache,
            store.PauseReason
        );

    private static PbsNamespaceView ToView(PbsNamespaceState ns)
    {
        if (ns.Error is not null)
        {
            return new(ns.Name, ns.Error, null, null, null, null, null);
        }

        var groups = ns.Groups.Values.ToList();
        return new(
            ns.Name,
            null,
            groups.Count,
            groups.Sum(group => group.Count),
            groups.Sum(group => group.Count(s => s.Verification is PbsVerification.Ok)),
            groups.Sum(group => group.Count(s => s.Verification is PbsVerification.Failed)),
            groups.Max(group => (DateTimeOffset?)group[0].Time)
        );
    }
}
