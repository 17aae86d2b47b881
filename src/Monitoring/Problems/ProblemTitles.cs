using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Describes a problem by kind and target alone. An alert's summary can quote task logs and other untrusted text; a title cannot.</summary>
internal static class ProblemTitles
{
    /// <summary>A guest has the name in its record, because its VMID may be free or another guest's.</summary>
    public static string Create(ClusterSnapshot? snapshot, IProblemSubject subject) =>
        ResourceRef.Parse(subject.Target).Vmid is { } vmid && GuestResolver.IsGuestName(subject.Name, vmid)
            ? $"{subject.Name} {GetPredicate(subject.Kind)}"
            : Create(subject.IsOfEarlierGuest ? null : snapshot, subject.Kind, subject.Target);

    public static string Create(ClusterSnapshot? snapshot, string kind, string target)
    {
        var resource = ResourceRef.Parse(target);
        if (kind is AlertKinds.BackupFailed && resource.NodeName is { } node)
        {
            return $"A backup job failed on {node}";
        }

        if (kind is AlertKinds.BackupFailed && resource.StorageId is { } storage)
        {
            return $"Backups to {storage} failed";
        }

        return $"{DescribeSubject(snapshot, target)} {GetPredicate(kind)}";
    }

    /// <summary>Returns "Offline" for "Node pve2 is offline". Null if the title is about more than its target.</summary>
    public static string? CreateShort(string kind, string target)
    {
        var isBackupJob = kind is AlertKinds.BackupFailed && ResourceRef.Parse(target).Vmid is null;
        if (isBackupJob || AlertKinds.IsApp(kind) || !AlertCatalog.Kinds.TryGetValue(kind, out var alertKind))
        {
            return null;
        }

        return ProblemKind.Get(kind).ShortTitle ?? DisplayFormat.Capitalize(alertKind.Title);
    }

    private static string GetPredicate(string kind) =>
        kind is ProblemKind.PartlyVisible
            ? "is only partly visible to the API token"
            : AlertCatalog.Kinds.GetValueOrDefault(kind)?.Title ?? "has an open alert";

    private static string DescribeSubject(ClusterSnapshot? snapshot, string target)
    {
        if (target.Split('/') is ["pbs", var server, ..])
        {
            return $"Backup server {server}";
        }

        if (target.StartsWith("ups/", StringComparison.Ordinal))
        {
            return "The UPS";
        }

        var resource = ResourceRef.Parse(target);
        return resource.Kind is ResourceKind.Cluster or ResourceKind.Other
            ? "The cluster"
            : resource.DescribeCapitalized(snapshot);
    }
}
