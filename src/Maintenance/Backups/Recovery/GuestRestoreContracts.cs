using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>The job that restores guests which exist only as backups.</summary>
/// <param name="Title">The job's title.</param>
/// <param name="Steps">The job's steps, one for each guest, in start order. Empty if no guest can be restored.</param>
/// <param name="Guests">The guests that the steps restore.</param>
/// <param name="Remaining">The guests that exceed the limit of steps, and need another job.</param>
/// <param name="LeftOut">The guests that cannot be restored.</param>
/// <param name="Warnings">What concerns all guests, such as a lack of space.</param>
/// <param name="Unread">The storages that could not be listed, and that may hold more or newer backups.</param>
public sealed record GuestRestorePlan(
    string Title,
    IReadOnlyList<GuestRestoreStep> Steps,
    IReadOnlyList<PlannedGuestRestore> Guests,
    IReadOnlyList<PlannedGuestRestore> Remaining,
    IReadOnlyList<LeftOutGuest> LeftOut,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<UnreadSource> Unread
);

public sealed record GuestRestoreStep(string Tool, JsonElement Args);

/// <summary>A guest that can be restored. <c>Vmid</c> is the ID in its backup.</summary>
public sealed record PlannedGuestRestore(
    [Unit(UnitKind.GuestId)] int Vmid,
    string? Name,
    GuestType Type,
    [Unit(UnitKind.GuestId)] int NewVmid,
    string Node,
    DateTimeOffset? BackupAt,
    IReadOnlyList<string> Warnings
);

/// <summary>A guest that is not restored. Its name and type are null if they are unknown.</summary>
public sealed record LeftOutGuest([Unit(UnitKind.GuestId)] int Vmid, string? Name, GuestType? Type, string Reason);

/// <summary>What to restore. Null values select all guests that do not exist, a node for each, and their own storages.</summary>
internal sealed record GuestRestoreRequest(IReadOnlyList<int>? Vmids, NodeName? Node, StorageId? Storage, bool Start);
