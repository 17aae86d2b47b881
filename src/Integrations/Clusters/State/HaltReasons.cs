using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>QEMU run states in which a VM is halted although its process runs. /cluster/resources reports them as the
/// VM's status; the node's own status call reports "running", with the run state in qmpstatus.</summary>
internal static class HaltReasons
{
    public const string Paused = "paused";

    /// <summary>The guest OS has suspended itself.</summary>
    public const string Asleep = "suspended";

    /// <summary>Returns null if the VM is running, stopped or in transition.</summary>
    public static string? FromStatus(LiveGuestStatus status) =>
        status.Status is "running" && IsHalt(status.QmpStatus) ? status.QmpStatus : null;

    /// <summary>Whether a QEMU run state means that the VM is halted for more than a moment.</summary>
    public static bool IsHalt(string? state) =>
        state is Paused or Asleep or "io-error" or "internal-error" or "guest-panicked" or "watchdog";

    /// <summary>Whether the halt was caused by a failure.</summary>
    public static bool IsFault(string? halt) => halt is not (null or Paused or Asleep);

    /// <summary>Returns a phrase that completes "web is …".</summary>
    public static string Describe(string? halt) =>
        halt switch
        {
            null or Paused => "paused",
            Asleep => "asleep",
            "io-error" => "halted by a full or failing storage",
            "guest-panicked" => "halted by a guest OS crash",
            "watchdog" => "halted by its watchdog",
            _ => $"halted by a QEMU error ({halt})",
        };
}
