namespace Jarvis.Server.Cluster;

/// <summary>QEMU run states in which a VM is halted although its process runs. /cluster/resources reports them as the
/// VM's status; the node's own status call reports "running", with the run state in qmpstatus.</summary>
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
}
