using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Faults;

/// <summary>An active fault.</summary>
internal sealed record Fault(
    string Id,
    string Kind,
    string Target,
    IReadOnlyDictionary<string, string> Parameters,
    DateTimeOffset Since
);

/// <summary>Injects faults into the cluster and clears them.</summary>
internal sealed class FaultInjector(VirtualCluster cluster)
{
    private static readonly TimeSpan RenewedCertificateLifetime = TimeSpan.FromDays(365);
    private readonly List<Fault> active = [];
    private readonly FaultEffects effects = new(cluster);
    private int nextId = 1;

    public IReadOnlyList<Fault> Active => active;

    public bool IsActive(string kind) => active.Exists(f => f.Kind == kind);

    public IEnumerable<Fault> OfKind(string kind) => active.Where(f => f.Kind == kind);

    /// <summary>Whether a partition separates this node from the majority.</summary>
    public bool IsPartitioned(string node) =>
        active.Exists(f => f.Kind == "partition" && f.Target.Split(',').Contains(node));

    /// <summary>Returns when a partition isolated the node, or null if the node is not isolated.</summary>
    public DateTimeOffset? PartitionedSince(string node) =>
        active.Find(f => f.Kind == "partition" && f.Target.Split(',').Contains(node))?.Since;

    /// <summary>Returns when the node's pvestatd stalled, or null if it is working.</summary>
    public DateTimeOffset? StalledSince(string node) =>
        active.Find(f => f.Kind == "pvestatd-stalled" && f.Target == node)?.Since;

    /// <summary>
    /// Injects a fault and returns its ID. Invalid input causes an <see cref="ArgumentException"/> that lists the valid
    /// values.
    /// </summary>
    public string Add(string kind, string target, IReadOnlyDictionary<string, string>? parameters = null)
    {
        using var scope = cluster.Enter();
        var values = parameters ?? new Dictionary<string, string>();
        FaultKind.Validate(cluster, kind, target, values);
        var fault = new Fault($"f{nextId++}", kind, target, values, cluster.Now);
        active.Add(fault);
        effects.Apply(fault);
        return fault.Id;
    }

    /// <summary>
    /// Clears a fault without repairing the damage it caused. Returns false if there is no such fault.
    /// </summary>
    public bool Remove(string id)
    {
        using var scope = cluster.Enter();
        var fault = active.Find(f => f.Id == id);
        if (fault is null)
        {
            return false;
        }

        active.Remove(fault);
        effects.Revert(fault);
        return true;
    }

    public IReadOnlyList<Fault> List()
    {
        using var scope = cluster.Enter();
        return [.. active];
    }

    /// <summary>Whether a token (user@realm!id) has been revoked by a fault.</summary>
    public bool IsTokenRevoked(string token) =>
        active.Exists(f => f.Kind == "token-revoked" && (f.Target == "*" || f.Target == token));

    internal void Discard(Fault fault) => active.Remove(fault);

    internal void Discard(string kind, string target) => active.RemoveAll(f => f.Kind == kind && f.Target == target);

    /// <summary>
    /// Repairs the damage that remains on a node after a fault is cleared: disks, ZFS pools, certificates and services.
    /// </summary>
    public void RepairNode(string name)
    {
        using var scope = cluster.Enter();
        if (!cluster.Nodes.TryGetValue(name, out var node))
        {
            throw new ArgumentException(
                $"unknown node '{name}'; valid nodes: {string.Join(", ", cluster.Nodes.Keys)}",
                nameof(name)
            );
        }

        active.RemoveAll(f =>
            f.Target == name
            && f.Kind is "smart-fail" or "zfs-degraded" or "zfs-errors" or "cert-expiring" or "service-fail"
        );
        foreach (var disk in node.Disks.Where(d => d.IsMissing || d.Health == "FAILED!" || d.PendingSectors > 0))
        {
            disk.IsMissing = false;
            disk.Health = "PASSED";
            disk.ReallocatedSectors = 0;
            disk.PendingSectors = 0;
        }

        foreach (
            var disk in node.Disks.Where(d =>
                d.Health == HealthCheckFaults.SmartDisabled || d.Wearout == HealthCheckFaults.WornLifeLeft
            )
        )
        {
            disk.Health = "PASSED";
            disk.Wearout = disk.Type == "hdd" ? null : 100;
        }

        foreach (var pool in node.Zpools)
        {
            pool.Health = "ONLINE";
            pool.FaultedDevice = null;
            pool.ChecksumErrors = 0;
            pool.DataErrors = 0;
        }

        foreach (var leaf in node.Certificates.Where(c => c.NotAfter < cluster.Now + RenewedCertificateLifetime))
        {
            leaf.NotAfter = cluster.Now + RenewedCertificateLifetime;
        }

        foreach (var service in node.Services.Where(s => s.ActiveState == "failed"))
        {
            service.State = "running";
            service.ActiveState = "active";
        }
    }

    internal void OnGuestStarted(VirtualGuest guest)
    {
        if (FindGuestFault("guest-hang", guest) is not null)
        {
            guest.HungSince = cluster.Now;
        }

        if (guest is { Unbootable: true, Kind: GuestKind.Qemu })
        {
            guest.HungSince = cluster.Now;
        }
        else if (guest.Unbootable)
        {
            cluster.ScheduleAfter(TimeSpan.FromSeconds(5), () => guest.MarkStopped(cluster.Now));
        }

        if (FindGuestFault("guest-oom-loop", guest) is { } leak)
        {
            effects.StartMemoryLeak(guest, leak);
        }
    }

    /// <summary>Returns the error with which the guest's backup fails, or null if no fault applies.</summary>
    internal string? GetBackupError(VirtualGuest guest) =>
        OfKind("backup-fail").FirstOrDefault(f => f.Target == "*" || FaultKind.FindGuest(cluster, f.Target) == guest)
            is { } fault
            ? fault.Parameters.GetValueOrDefault("error", "vma_queue_write: write error - No space left on device")
            : null;

    /// <summary>Returns the fault of this kind that applies to a guest, or null.</summary>
    internal Fault? FindGuestFault(string kind, int? vmid) =>
        OfKind(kind).FirstOrDefault(f => f.Target == "*" || f.Target == VirtualGuest.FormatVmId(vmid ?? 0));

    /// <summary>Whether the node's consoles reject API tokens.</summary>
    internal bool ConsolesRejectTokens(string node) =>
        cluster.Release.Major < 8 || OfKind("old-consoles").Any(f => f.Target == "*" || f.Target == node);

    /// <summary>The Ceph health status and the name of the failing check. HEALTH_OK unless a fault is active.</summary>
    public (string Health, string? Check) CephHealth =>
        OfKind("ceph-warn").FirstOrDefault() is { } fault
            ? (
                fault.Parameters.GetValueOrDefault("health", "HEALTH_WARN"),
                fault.Parameters.GetValueOrDefault("check", "OSD_NEARFULL")
            )
            : ("HEALTH_OK", null);

    private Fault? FindGuestFault(string kind, VirtualGuest guest) =>
        OfKind(kind).FirstOrDefault(f => FaultKind.FindGuest(cluster, f.Target) == guest);
}
