using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// A migration that has passed its checks. <c>Warnings</c> are those of this guest alone, to which
/// <see cref="MigrationPlanText"/> adds what the migrations of a plan have in common.
/// </summary>
internal sealed record PreparedMigration(
    GuestHandle Handle,
    string Target,
    bool IsRunning,
    IReadOnlyList<PlanWarning> Warnings
)
{
    /// <summary>
    /// A running container is stopped on the source node and started on the target. A VM keeps running.
    /// </summary>
    public bool Interrupts => IsRunning && Handle.Type is ApiGuestType.Lxc;

    /// <summary>The guests that HA migrates along with this one.</summary>
    public IReadOnlyList<HaDependent> Dependents { get; init; } = [];

    /// <summary>The snapshots that block the migration, and are deleted first.</summary>
    public IReadOnlyList<SnapshotDeletion> Deletions { get; init; } = [];

    /// <summary>The storage for the local disks. Null keeps each on the storage of the same name.</summary>
    public string? TargetStorage { get; init; }

    /// <summary>The disks that are copied, with their storage on the source node.</summary>
    public IReadOnlyList<LocalVolume> LocalDisks { get; init; } = [];

    /// <summary>What the disks take of each storage of the target. A plan shows the sum for each storage.</summary>
    public IReadOnlyList<PlanWarning> Space { get; init; } = [];

    /// <summary>The target's memory before any guest arrives. Null for a guest that needs none.</summary>
    public MemoryHeadroom? Headroom { get; init; }

    /// <summary>Whether the guest can move to the target, but not start there.</summary>
    public bool CannotStart { get; init; }

    /// <summary>
    /// The nodes among which HA chooses, if its maintenance mode moves the guest instead of a request. <see cref="Target"/>
    /// is then only an assumption.
    /// </summary>
    public IReadOnlyList<string> HaTargets { get; init; } = [];

    /// <summary>The same migration to each of the other <see cref="HaTargets"/>.</summary>
    public IReadOnlyList<PreparedMigration> Alternatives { get; init; } = [];

    /// <summary>The most that the disks take. Proxmox reports the used part only of a container's root disk.</summary>
    public long DiskBytes =>
        LocalDisks.Sum(disk =>
            disk.Volume.Slot == "rootfs" && Handle.Guest.Disk is > 0 and var used
                ? used
                : StorageSpace.GetSize([disk.Volume])
        );

    /// <summary>For a guest that is interrupted, this is also its downtime.</summary>
    public TimeSpan Duration =>
        TransferTime.Estimate(DiskBytes + (IsRunning && !Interrupts ? Handle.Guest.MaxMemory ?? 0 : 0));

    public string DescribeTarget() => HaTargets.Count > 1 ? string.Join(" or ", HaTargets) : Target;
}
