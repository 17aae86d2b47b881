using System.Collections.Frozen;

namespace Jarvis.Server.Assistant.Actions;

/// <summary>How long an answer waits for an action before the action continues in the background.</summary>
internal sealed record ActionWaits
{
    /// <summary>Shared by all actions of one model response. Leaves time to answer within two seconds.</summary>
    public TimeSpan Interactive { get; init; } = TimeSpan.FromSeconds(1.5);

    /// <summary>Per action, for a client that receives one JSON response and does not see later messages.</summary>
    public TimeSpan SingleResponse { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Per call of a <see cref="ForegroundTools">foreground tool</see>.</summary>
    public TimeSpan Foreground { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Tools that usually take far longer than a client would wait, so no client waits for them.</summary>
    public static readonly FrozenSet<string> SlowTools = FrozenSet.Create(
        StringComparer.Ordinal,
        "backup_guest",
        "copy_file",
        "download_file",
        "refresh_container_updates",
        "refresh_updates",
        "refresh_vm_updates",
        "run_replication",
        "shutdown_cluster",
        "shutdown_node",
        "start_cluster",
        "transfer_file",
        "wake_node"
    );

    /// <summary>Tools above the green tier that only collect information or edit memories. The answer needs their output.</summary>
    public static readonly FrozenSet<string> ForegroundTools = FrozenSet.Create(
        StringComparer.Ordinal,
        "analyze_camera_snapshot",
        "execute_ssh",
        "forget",
        "get_container_updates",
        "get_guest_updates",
        "inspect_guest",
        "remember"
    );
}
