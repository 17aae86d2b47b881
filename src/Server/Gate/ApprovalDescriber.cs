using System.Collections.Frozen;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Events;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Gate;

/// <summary>
/// Describes an approval request for events and notifications. These reach viewers and other services, so they never
/// quote free text from the arguments, such as a command, a URL or a file's content: it can contain a secret.
/// </summary>
internal static class ApprovalDescriber
{
    private const int MaxNames = 8;
    private const int MaxActionLength = 300;

    /// <summary>The tools whose plan summary contains only names and numbers. Other tools are described by title.</summary>
    public static FrozenSet<string> ToolsWithPublicSummary { get; } =
        """
            attach_disk detach_disk eject_iso insert_iso move_disk remove_device set_firmware update_disk
            acknowledge_incident add_disk add_to_backup_job backup_guest bulk_guests clone_guest create_backup_job
            create_container create_scheduled_snapshot create_snapshot create_vm create_vm_from_template delete_backup
            delete_install_media delete_snapshot download_template evacuate_node expire_safety_snapshots
            delete_final_backup delete_guest restore_deleted_guest
            include_disk_in_backup lock_door maintain_node manage_service migrate_guest pause_rolling_update reboot_node
            refresh_container_updates refresh_updates remove_network_interface resize_disk restart_container
            restart_service restart_vm restore_backup resume_rolling_update resume_vm return_guests rollback_snapshot
            rolling_update run_backup_job run_pbs_job safe_update_guest set_network_interface set_thermostat
            shutdown_container shutdown_vm silence_alert start_container start_vm stop_container stop_vm suspend_vm
            convert_to_template restart_app
            shutdown_cluster shutdown_node start_cluster
            add_to_ha create_replication_job refresh_vm_updates remove_from_ha run_replication
            test_restore unlock_door unlock_guest upgrade_container upgrade_node wake_node
            """.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.Ordinal);

    public static string GetTitle(string tool) => ToolTitles.Describe(tool);

    public static ApprovalEventData Describe(Approval approval, IReadOnlyList<TargetState> targets)
    {
        var action = PlainText.Shown(DescribeAction(approval, targets), MaxActionLength);
        var otherGuests = targets
            .Where(state => state.Target.Kind is Kind.Guest)
            .Select(GetName)
            .Where(name => !action.Contains(name, StringComparison.Ordinal))
            .ToList();
        return new(
            action,
            DescribeRequester(approval),
            otherGuests.Count == 0 ? null : NameList.Format(otherGuests, MaxNames),
            targets.Select(state => state.Target.Cluster).FirstOrDefault(cluster => cluster.Length > 0),
            FindMainTarget(targets),
            approval.ExpiresAt
        );
    }

    private static string DescribeAction(Approval approval, IReadOnlyList<TargetState> targets)
    {
        if (!ToolsWithPublicSummary.Contains(approval.Tool))
        {
            var names = targets.Where(state => state.Target.Kind is not Kind.Path).Select(GetName).Distinct().ToList();
            var title = GetTitle(approval.Tool);
            return names.Count == 0 ? $"{title}." : $"{title}: {NameList.Format(names, MaxNames)}.";
        }

        return approval.Plan.Summary;
    }

    private static string GetName(TargetState state)
    {
        if (state.Name.Length == 0)
        {
            return state.Target.Id;
        }

        var name = PlainText.Shown(state.Name, 100);
        return state.Target.Kind is Kind.Guest ? ResourceRef.FormatGuest(name, state.Target.Id) : name;
    }

    public static string DescribeRequester(Approval approval) =>
        approval.Actor.Split(':', 2) switch
        {
            ["model", _] => $"the assistant, for {approval.Person}",
            ["mcp", var key] => $"the MCP client “{key}” of {approval.Person}",
            ["key", var key] => $"the API key “{key}” of {approval.Person}",
            ["runbook", var nameAndIncident] => $"the runbook “{nameAndIncident.Split(':')[0]}”",
            _ => approval.Person ?? approval.Actor,
        };

    /// <summary>A call on a guest can also affect nodes and storages, so guests take precedence.</summary>
    private static string? FindMainTarget(IReadOnlyList<TargetState> targets)
    {
        (Kind Kind, string Prefix)[] kinds =
        [
            (Kind.Guest, "guest"),
            (Kind.Node, "node"),
            (Kind.Storage, "storage"),
            (Kind.Entity, "home"),
        ];
        foreach (var (kind, prefix) in kinds)
        {
            if (targets.Where(state => state.Target.Kind == kind).ToList() is [var only])
            {
                return $"{prefix}/{only.Target.Id}";
            }
        }

        // A file or service is on a node.
        var isOnNode = targets.All(state => state.Target.Kind is Kind.Path or Kind.Service);
        return isOnNode && targets.Select(state => state.Node).Distinct().ToList() is [{ } node]
            ? ResourceRef.Node(node)
            : null;
    }
}
