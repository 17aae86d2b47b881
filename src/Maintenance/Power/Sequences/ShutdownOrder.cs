using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

/// <summary>A cluster's settings for every shutdown.</summary>
/// <param name="Stages">The VMIDs of each stage, in the order in which they stop. Null uses the suggested order.</param>
/// <param name="TimeoutSeconds">When a guest without a shutdown timeout in Proxmox is forced off.</param>
/// <param name="JarvisGuest">The guest that runs Jarvis, for an installation that cannot detect it.</param>
/// <param name="JarvisOutside">Whether a user has confirmed that Jarvis runs outside the cluster.</param>
public sealed record ShutdownSettings(
    IReadOnlyList<IReadOnlyList<int>>? Stages = null,
    int TimeoutSeconds = 120,
    int? JarvisGuest = null,
    bool JarvisOutside = false
)
{
    [Limit("Shortest guest timeout that you can set in the shutdown order")]
    private const int MinTimeoutSeconds = 10;

    [Limit("Longest guest timeout that you can set in the shutdown order")]
    private const int MaxTimeoutSeconds = 1800;

    internal static ApiError CreateError(string detail) => ApiError.BadRequest("POWER_ORDER_INVALID", detail);

    /// <summary>Checks what does not depend on the cluster's guests.</summary>
    internal ApiError? Validate()
    {
        if (TimeoutSeconds is < MinTimeoutSeconds or > MaxTimeoutSeconds)
        {
            return CreateError($"The timeout must be {MinTimeoutSeconds} to {MaxTimeoutSeconds} seconds.");
        }

        if (Stages?.Any(stage => stage is null or { Count: 0 }) is true)
        {
            return CreateError("Each stage needs at least one guest.");
        }

        var vmids = Stages?.SelectMany(stage => stage).ToList() ?? [];
        if (vmids.Distinct().Count() < vmids.Count)
        {
            return CreateError("A guest can be in only one stage.");
        }

        return JarvisGuest is not null && JarvisOutside
            ? CreateError("Jarvis cannot run both in a guest and outside the cluster.")
            : null;
    }
}

/// <summary>Orders the guests of a shutdown across all nodes, and estimates its duration.</summary>
internal static class ShutdownOrder
{
    [Limit("Guests per node that shut down at a time")]
    public const int MaxParallelPerNode = 8;

    private const int TypicalVmSeconds = 30;
    private const int TypicalContainerSeconds = 10;
    private const int ForcedStopSeconds = 15;
    private const int HaSeconds = 30;
    private const int PowerOffSeconds = 60;

    /// <summary>Sets the stage of each guest, and sorts the guests by it.</summary>
    /// <param name="guests">The guests, with their roles.</param>
    /// <param name="startOrders">Proxmox's start order by VMID, for the guests that have one.</param>
    /// <param name="saved">The stages that a user has saved, or null.</param>
    public static List<SequenceGuest> Assign(
        IReadOnlyList<SequenceGuest> guests,
        IReadOnlyDictionary<int, int> startOrders,
        IReadOnlyList<IReadOnlyList<int>>? saved
    )
    {
        var served = guests.SelectMany(guest => guest.ServedStorages).ToHashSet(StringComparer.Ordinal);
        var savedStages = (saved ?? [])
            .SelectMany((stage, index) => stage.Select(vmid => (Vmid: vmid, Index: index)))
            .ToDictionary(entry => entry.Vmid, entry => entry.Index);
        var late = guests.Where(guest => guest is { IsProtected: true, StopsWithNode: false }).ToList();
        var lateStorages = late.SelectMany(guest => guest.Storages).ToHashSet(StringComparer.Ordinal);
        var lastOrdinary = guests
            .Where(g => g is { IsProtected: false, StopsWithNode: false, ServesDns: false, ServedStorages.Count: 0 })
            .Select(GetUsualKey)
            .DefaultIfEmpty((Group: -1, Position: 0))
            .Max();
        return
        [
            .. guests
                .GroupBy(GetSortKey)
                .OrderBy(stage => stage.Key)
                .SelectMany((stage, index) => stage.OrderBy(g => g.Vmid).Select(g => g with { Stage = index + 1 })),
        ];

        // Protected guests stop after all ordinary ones, also in a saved order, and take their storage servers along.
        ((int, int) After, int Rank, (int, int) Usual) GetSortKey(SequenceGuest guest)
        {
            var usual = GetUsualKey(guest);
            var isLate = late.Contains(guest) || guest.ServedStorages.Any(lateStorages.Contains);
            if (!isLate || usual.CompareTo(lastOrdinary) > 0)
            {
                return (usual, 0, usual);
            }

            return (lastOrdinary, guest.ServedStorages.Count == 0 ? 1 : 2, usual);
        }

        (int Group, int Position) GetUsualKey(SequenceGuest guest)
        {
            if (savedStages.TryGetValue(guest.Vmid, out var index))
            {
                return (0, index);
            }

            if (guest.ServedStorages.Count > 0)
            {
                // A backup server can itself have a disk on the NAS.
                return (guest.Storages.Except(guest.ServedStorages).Any(served.Contains) ? 2 : 3, 0);
            }

            if (guest.ServesDns)
            {
                return (1, 0);
            }

            // Proxmox stops the guests without a start order first, and then the highest order.
            return (0, saved is null ? -startOrders.GetValueOrDefault(guest.Vmid, int.MaxValue) : 0);
        }
    }

    /// <summary>Returns the guests that Jarvis stops itself, by stage.</summary>
    public static List<List<SequenceGuest>> GetStopStages(IEnumerable<SequenceGuest> guests) =>
        GetStages(guests.Where(guest => guest is { WasRunning: true, StopsWithNode: false }));

    public static List<List<SequenceGuest>> GetStages(IEnumerable<SequenceGuest> guests) =>
        [.. guests.GroupBy(guest => guest.Stage).OrderBy(stage => stage.Key).Select(stage => stage.ToList())];

    /// <summary>Returns the last stage that has a running guest.</summary>
    public static int GetLastStage(IEnumerable<SequenceGuest> guests) =>
        guests.Where(guest => guest.WasRunning).Max(guest => (int?)guest.Stage) ?? 0;

    /// <summary>
    /// Whether the guest is protected, or other guests or Jarvis may need it. It keeps "Start at boot", and the message about the
    /// shutdown is sent while it still runs.
    /// </summary>
    public static bool IsEssential(SequenceGuest guest, int lastStage)
    {
        var isInLastStage = guest.Stage > 1 && guest.Stage >= lastStage;
        return guest.WasRunning
            && (
                guest.StopsWithNode
                || guest.IsProtected
                || guest.ServesDns
                || guest.ServedStorages.Count > 0
                || isInLastStage
            );
    }

    /// <summary>Returns the usual duration, and the duration if every guest has to be forced off.</summary>
    public static (int ExpectedSeconds, int MaxSeconds) Estimate(IEnumerable<SequenceGuest> guests, bool hasHa)
    {
        var stages = GetStopStages(guests);
        var fixedSeconds = PowerOffSeconds + (hasHa ? HaSeconds : 0);
        return (
            fixedSeconds + Sum(g => Math.Min(g.TimeoutSeconds, GetTypicalSeconds(g))),
            fixedSeconds + Sum(g => g.TimeoutSeconds + ForcedStopSeconds)
        );

        int Sum(Func<SequenceGuest, int> getSeconds) =>
            stages.Sum(stage =>
                stage
                    .GroupBy(g => g.Node)
                    .Max(node => node.Chunk(MaxParallelPerNode).Sum(batch => batch.Max(getSeconds)))
            );
    }

    /// <summary>Warns of guests that would lose a storage while they still run.</summary>
    public static IEnumerable<string> FindConflicts(IReadOnlyList<SequenceGuest> guests) =>
        from server in guests
        where server is { WasRunning: true, StopsWithNode: false }
        from storage in server.ServedStorages
        let users = guests
            .Where(g => g.WasRunning && g != server && g.Stage >= server.Stage && g.Storages.Contains(storage))
            .Select(g => g.GetDisplayName())
            .ToList()
        where users.Count > 0
        select $"{server.GetDisplayName()} provides the storage {storage}, but does not stop after "
            + $"{NameList.Format(users, 5)}. Change the shutdown order.";

    private static int GetTypicalSeconds(SequenceGuest guest) =>
        guest.Type is GuestType.Vm ? TypicalVmSeconds : TypicalContainerSeconds;
}
