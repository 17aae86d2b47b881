using System.Collections.Frozen;
using Jarvis.Safety;

namespace Jarvis.Server.Platform.Formatting;

/// <summary>Formats a tool's name for users.</summary>
internal static class ToolTitles
{
    /// <summary>Titles for the tools whose name is unclear or misleading. <c>make gen</c> exports them to the web UI.</summary>
    public static FrozenDictionary<string, string> Replacements { get; } =
        new Dictionary<string, string>
        {
            ["backup_guest"] = "Back up guest",
            ["bulk_guests"] = "Bulk action",
            ["call_home_service"] = "Control a smart home device",
            ["delete_install_media"] = "Delete ISO image or template",
            ["eject_iso"] = "Eject ISO",
            ["evacuate_node"] = "Migrate all guests",
            ["execute_command"] = "Run shell command on node",
            ["execute_in_guest"] = "Run shell command in guest",
            ["execute_ssh"] = "Run SSH command",
            ["expire_safety_snapshots"] = "Delete old safety snapshots",
            ["forget"] = "Delete or restore a memory",
            ["get_pbs_status"] = "Get backup server status",
            ["insert_iso"] = "Insert ISO",
            ["inspect_guest"] = "Run read-only command in guest",
            ["maintain_node"] = "Run node maintenance",
            ["notify"] = "Send a notification",
            ["remember"] = "Save a memory",
            ["restart_container"] = "Reboot container",
            ["restart_vm"] = "Reboot VM",
            ["return_guests"] = "Migrate guests back",
            ["rollback_snapshot"] = "Roll back to snapshot",
            ["rolling_update"] = "Run rolling update",
            ["run_pbs_job"] = "Run backup server job",
            ["safe_update_guest"] = "Install guest updates",
            ["set_power_plan"] = "Set up power plan",
            ["shutdown_cluster"] = "Shut down cluster",
            ["shutdown_container"] = "Shut down container",
            ["shutdown_node"] = "Shut down node",
            ["shutdown_vm"] = "Shut down VM",
            ["start_cluster"] = "Start after shutdown",
            ["suspend_vm"] = "Pause VM",
            ["test_restore"] = "Run restore test",
            ["update_backup_job"] = "Change backup job",
            ["update_disk"] = "Change disk options",
            ["update_guest"] = "Change guest settings",
        }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Returns the title of an action for messages.</summary>
    public static string Describe(string tool) => Replacements.GetValueOrDefault(tool) ?? Format(tool);

    /// <summary>A call without a plan of its own, such as a refused one, has the tool's name and description as its summary.</summary>
    public static ShownPlan? ReplaceToolName(ShownPlan? plan) =>
        plan is not null && plan.Summary.StartsWith($"{plan.Tool}: ", StringComparison.Ordinal)
            ? plan with
            {
                Summary = $"{Describe(plan.Tool)}.",
            }
            : plan;

    /// <summary>Returns “Restart crashed VM”, with the quotation marks, for the runbook <c>restart-crashed-vm</c>.</summary>
    public static string QuoteRunbook(string? name) => $"“{Format((name ?? "").Replace('-', '_'))}”";

    /// <summary>Returns "Stop VM" for <c>stop_vm</c>.</summary>
    public static string Format(string tool)
    {
        var words = tool.Split('_').Select(FormatWord);
        var title = string.Join(' ', words);
        return title.Length == 0 ? title : char.ToUpperInvariant(title[0]) + title[1..];
    }

    private static string FormatWord(string word) =>
        word switch
        {
            "vm" or "ssh" or "pbs" or "ups" or "zfs" or "ha" or "nvr" or "url" or "iso" => word.ToUpperInvariant(),
            "vms" => "VMs",
            "ceph" => "Ceph",
            _ => word,
        };
}
