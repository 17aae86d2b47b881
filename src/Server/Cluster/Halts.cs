namespace Jarvis.Server.Cluster;

/// <summary>QEMU's words for why a virtual machine stands still although its process runs. The list of a cluster calls all of them running;
/// their nodes tell, when they are asked, and so do tasks.</summary>
internal static class Halts
{
    public const string Paused = "paused";

    /// <summary>It sleeps by its own wish.</summary>
    public const string Asleep = "suspended";

    /// <summary>Null while it runs, is off, or is about to be either.</summary>
    public static string? Of(Proxmox.Wire.GuestStatus machine) =>
        machine.Status is "running" && Is(machine.QmpStatus) ? machine.QmpStatus : null;

    /// <summary>Whether a state of QEMU is one in which a machine stands still for longer than a moment.</summary>
    public static bool Is(string? state) =>
        state is Paused or Asleep or "io-error" or "internal-error" or "guest-panicked" or "watchdog";

    /// <summary>Nobody wants that.</summary>
    public static bool IsFault(string? halt) => halt is not (null or Paused or Asleep);

    /// <summary>What it is: "web is …".</summary>
    public static string InWords(string? halt) =>
        halt switch
        {
            null or Paused => "paused",
            Asleep => "asleep",
            "io-error" => "halted by a full or failing storage",
            "guest-panicked" => "halted by a crash of its system",
            "watchdog" => "halted by its watchdog",
            _ => $"halted by an error of QEMU ({halt})",
        };

    /// <summary>Guests with what is known of those that stand still.</summary>
    /// <param name="guests">As the list of their cluster has them.</param>
    /// <param name="machines">As nodes had them that were asked since the last view.</param>
    /// <param name="before">The tasks that were known then.</param>
    /// <param name="tasks">Those that are known now.</param>
    public static IReadOnlyList<GuestView> On(
        IReadOnlyList<GuestView> guests,
        IReadOnlyList<Proxmox.Wire.GuestStatus> machines,
        IReadOnlyList<TaskView> before,
        IReadOnlyList<TaskView> tasks
    )
    {
        Dictionary<int, string?> told = [];
        foreach (var machine in machines)
        {
            told[machine.VmId] = Of(machine);
        }

        if (!ReferenceEquals(before, tasks))
        {
            var known = before
                .Where(t => t.State is not TaskState.Running)
                .Select(t => t.Upid)
                .ToHashSet(StringComparer.Ordinal);
            // Only the newest of a guest says how it is: one that was paused may have been started anew since.
            foreach (var task in tasks.GroupBy(t => t.Target).Select(g => g.MaxBy(t => t.StartedAt)!))
            {
                if (
                    task is { Type: "qmpause" or "qmresume", State: TaskState.Ok or TaskState.Warning }
                    && !known.Contains(task.Upid)
                    && int.TryParse(task.Target, out var vmid)
                )
                {
                    told[vmid] = task.Type is "qmpause" ? Paused : null;
                }
            }
        }

        return told.Count == 0
            ? guests
            : [.. guests.Select(g => told.TryGetValue(g.Vmid, out var halt) ? With(g, halt) : g)];
    }

    private static GuestView With(GuestView guest, string? halt) =>
        guest is { Type: GuestType.Vm, Status: GuestStatus.Running or GuestStatus.Paused } && guest.Halt != halt
            ? guest with
            {
                Status = halt is null ? GuestStatus.Running : GuestStatus.Paused,
                Halt = halt,
            }
            : guest;
}
