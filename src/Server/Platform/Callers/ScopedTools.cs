using System.Collections.Frozen;
using Jarvis.Safety;

namespace Jarvis.Server.Platform.Callers;

/// <summary>The tools that callers with a scope can use. The safety gate refuses all others.</summary>
internal static class ScopedTools
{
    /// <summary>Tools that act only on guests in scope, or read only data that is filtered by scope.</summary>
    public static FrozenSet<string> ForAnyScope { get; } =
        FrozenSet.Create(
            StringComparer.Ordinal,
            "acknowledge_incident",
            "add_disk",
            "backup_guest",
            "bulk_guests",
            "create_snapshot",
            "delete_backup",
            "delete_snapshot",
            "execute_in_guest",
            "find_guest_placement",
            "find_resource",
            "forget",
            "get_alerts",
            "get_backups",
            "get_cluster_resources",
            "get_cluster_status",
            "get_containers",
            "get_events",
            "get_guest_config",
            "get_guest_status",
            "get_incidents",
            "get_metrics_history",
            "get_node_status",
            "get_recent_tasks",
            "get_snapshots",
            "get_storage",
            "get_storage_content",
            "get_task_log",
            "get_vms",
            "inspect_guest",
            "migrate_guest",
            "open_url",
            "recall",
            "refresh_container_updates",
            "remember",
            "resize_disk",
            "restart_container",
            "restart_vm",
            "resume_vm",
            "rollback_snapshot",
            "shutdown_container",
            "shutdown_vm",
            "silence_alert",
            "start_container",
            "start_vm",
            "stop_container",
            "stop_vm",
            "suspend_vm",
            "unlock_guest",
            "update_guest",
            "upgrade_container",
            "web_search"
        );

    /// <summary>Tools that act on nodes or networks, create guests, or return unfiltered data of a cluster.</summary>
    public static FrozenSet<string> ForWholeClusters { get; } =
        FrozenSet.Create(
            StringComparer.Ordinal,
            "clone_guest",
            "create_container",
            "create_vm",
            "create_vm_from_template",
            "delete_install_media",
            "download_image",
            "download_template",
            "evacuate_node",
            "get_capacity",
            "get_ceph_status",
            "get_certificates",
            "get_cluster_at",
            "get_disks",
            "get_ha_status",
            "get_journal",
            "get_network",
            "get_replication",
            "get_rightsizing",
            "get_services",
            "get_updates",
            "get_zfs_pools",
            "maintain_node",
            "predict_node_loss",
            "reboot_node",
            "refresh_updates",
            "remove_network_interface",
            "restore_backup",
            "return_guests",
            "set_network_interface",
            "upgrade_node",
            "wake_node"
        );

    public static bool Allows(string tool, AccessScope? scope) =>
        scope is null || ForAnyScope.Contains(tool) || (scope.HasWholeClusters() && ForWholeClusters.Contains(tool));
}
