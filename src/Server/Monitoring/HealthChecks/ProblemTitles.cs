using System.Collections.Frozen;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;

namespace Jarvis.Server.Monitoring.HealthChecks;

/// <summary>Describes a problem by kind and target alone. An alert's summary can quote task logs and other untrusted text; a title cannot.</summary>
internal static class ProblemTitles
{
    /// <summary>The token lacks some read privileges. No alert has this kind.</summary>
    public const string PartlyVisible = "partly-visible";

    public static FrozenDictionary<string, string> Predicates { get; } =
        new Dictionary<string, string>
        {
            [AlertKinds.GuestCrashed] = "stopped unexpectedly",
            [AlertKinds.GuestFlapping] = "keeps stopping",
            [AlertKinds.GuestPaused] = "is paused",
            [AlertKinds.GuestMissing] = "is no longer listed by Proxmox",
            [AlertKinds.GuestUnreachable] = "is in an unknown state",
            [AlertKinds.GuestDiskError] = "is halted by an I/O error",
            [AlertKinds.GuestInternalError] = "is halted by an internal error",
            [AlertKinds.NodeOffline] = "is offline",
            [AlertKinds.NodeMissing] = "is no longer listed by Proxmox",
            [AlertKinds.NodeNotReporting] = "does not report its status",
            [AlertKinds.QuorumLost] = "has no quorum",
            [AlertKinds.QDeviceLost] = "has lost its QDevice",
            [AlertKinds.CephNoout] = "still has Ceph's noout flag set",
            [AlertKinds.ClusterUnreachable] = "is unreachable",
            [AlertKinds.Cpu] = "has high CPU usage",
            [AlertKinds.Load] = "has a high load average",
            [AlertKinds.Memory] = "has high memory usage",
            [AlertKinds.Disk] = "is low on disk space",
            [AlertKinds.DiskForecast] = "is forecast to run out of disk space",
            [AlertKinds.StorageFull] = "is nearly full",
            [AlertKinds.StorageForecast] = "is forecast to run out of space",
            [AlertKinds.StorageOffline] = "is not available",
            [AlertKinds.Temperature] = "has a high CPU temperature",
            [AlertKinds.StaleLock] = "has a stale lock",
            [AlertKinds.StuckTask] = "has a stuck task",
            [AlertKinds.HighAvailability] = "has an HA problem",
            [AlertKinds.ServiceFailed] = "has a failed service",
            [AlertKinds.ServiceDown] = "has a failing service check",
            [AlertKinds.ServiceUnknown] = "has a service check that cannot run",
            [AlertKinds.ServiceCertificate] = "has a service with an expired or expiring certificate",
            [AlertKinds.Replication] = "has a failing replication job",
            [AlertKinds.DiskHealth] = "has an unhealthy disk",
            [AlertKinds.PoolHealth] = "has an unhealthy storage pool",
            [AlertKinds.BackupFailed] = "has a failed backup",
            [AlertKinds.BackupOverdue] = "has no recent backup",
            [AlertKinds.BackupVerification] = "has a backup that failed verification",
            [AlertKinds.PbsUnavailable] = "has an unavailable backup server or datastore",
            [AlertKinds.PbsJobFailed] = "has a failed backup server job",
            [AlertKinds.PbsJobOverdue] = "has an overdue backup server job",
            [AlertKinds.PbsDatastoreFull] = "has a datastore that is nearly full",
            [AlertKinds.PbsDatastoreForecast] = "has a datastore that is forecast to run out of space",
            [AlertKinds.CheckFailed] = "could not be checked completely",
            [AlertKinds.Certificate] = "has an expired or expiring certificate",
            [PartlyVisible] = "is only partly visible to the API token",
        }.ToFrozenDictionary(StringComparer.Ordinal);

    public static string Create(ClusterSnapshot snapshot, string kind, string target)
    {
        var subject = target.Split('/', 2) switch
        {
            ["node", var name] => $"Node {name}",
            ["storage", var id] => $"Storage {id}",
            ["guest", var id] when int.TryParse(id, out var vmid) && snapshot.Guest(vmid) is { } guest =>
                $"Guest {guest.Name} ({id})",
            ["guest", var id] => $"Guest {id}",
            _ => "The cluster",
        };
        return $"{subject} {(Predicates.TryGetValue(kind, out var predicate) ? predicate : "has an open alert")}";
    }
}
