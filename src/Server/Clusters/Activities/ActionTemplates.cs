using System.Collections.Frozen;

namespace Jarvis.Server.Clusters.Activities;

/// <summary>
/// What each tool above GREEN does, in the imperative. Viewers read these phrases, so they never quote free text such
/// as a command, a path or a URL.
/// </summary>
/// <remarks>
/// <c>|</c> separates alternatives, of which the first with all of its values is used. A part in square brackets is left
/// out if one of its values is missing. <see cref="ActionValues.Get"/> lists the placeholders.
/// </remarks>
internal static class ActionTemplates
{
    public static FrozenDictionary<string, string> ByTool { get; } =
        new Dictionary<string, string>
        {
            ["acknowledge_incident"] = "acknowledge a problem",
            ["add_device"] = "add the device {mapping} to {guest} | add a device to {guest}",
            ["add_disk"] = "add a disk of {size_gib} GiB to {guest}",
            ["add_to_backup_job"] = "add {guests} to the backup job[ {job_name}] | add guests to a backup job",
            ["add_to_ha"] = "add {guest} to HA",
            ["analyze_camera_snapshot"] = "ask a model about a camera's image",
            ["attach_disk"] = "attach {disk} to {guest}",
            ["backup_guest"] = "back up {guest}[ to {storage}]",
            ["bulk_guests"] =
                "{action=start}start {guests} | {action=shutdown}shut down {guests} | {action=stop}stop {guests} | "
                + "{action=restart}reboot {guests} | {action=snapshot}take a snapshot of {guests} | "
                + "{action=backup}back up {guests}",
            ["call_home_service"] = "control {entity}",
            ["cancel_reminder"] = "cancel a reminder",
            ["clone_guest"] = "clone {guest} as {new_guest}",
            ["convert_to_template"] = "convert {guest} to a template",
            ["copy_file"] = "copy a file on {node}",
            ["create_backup_job"] = "create a backup job that writes to {storage}",
            ["create_container"] = "create the container {new_guest} on {node}",
            ["create_replication_job"] = "create a replication job for {guest} to {target_node}",
            ["create_schedule"] = "schedule {tool:title}[ for {guests}]",
            ["create_scheduled_snapshot"] = "take a snapshot of {guests}",
            ["create_snapshot"] = "take the snapshot {name} of {guest}",
            ["create_vm"] = "create the VM {new_guest} on {node}",
            ["create_vm_from_template"] = "create the VM {new_guest}[ from {guest}]",
            ["delete_backup"] = "delete a backup[ of {planned_guest}][ from {volume:storage}]",
            ["delete_file"] = "delete a file on {node}",
            ["delete_final_backup"] =
                "delete the final backup of {planned_guest} | delete the final backup of a deleted guest",
            ["delete_guest"] = "{final_backup=false}delete {guest} without a final backup | delete {guest}",
            ["delete_install_media"] = "delete {file:file} from {storage}",
            ["delete_schedule"] = "delete a schedule",
            ["delete_snapshot"] = "delete the snapshot {name} of {guest}",
            ["detach_disk"] = "detach {disk} from {guest}",
            ["download_file"] = "download a file to {node}",
            ["download_image"] = "download {file_name} to {storage} | download an image to {storage}",
            ["download_template"] = "download {template} to {storage}",
            ["eject_iso"] = "eject the ISO image from {guest}",
            ["evacuate_node"] = "migrate all guests from {node}",
            ["execute_command"] = "run a shell command on {node}",
            ["execute_in_guest"] = "run a shell command in {guest}",
            ["execute_ssh"] = "run a read-only command on {node}",
            ["expire_safety_snapshots"] = "delete old safety snapshots",
            ["forget"] = "{undo=true}restore a memory | delete a memory",
            ["get_container_updates"] = "check the containers on {node} for updates",
            ["get_guest_updates"] = "list the updates of {guest}",
            ["include_disk_in_backup"] = "include {disk} of {guest} in backups",
            ["insert_iso"] = "insert {iso:file} into {guest}",
            ["inspect_guest"] = "run a read-only command in {guest}",
            ["install_package"] = "install {packages} on {node}",
            ["lock_door"] = "lock {entity}",
            ["maintain_node"] = "run maintenance on {node}",
            ["manage_service"] =
                "{action=start}start {service} on {node} | {action=stop}stop {service} on {node} | "
                + "{action=restart}restart {service} on {node} | {action=reload}reload {service} on {node} | "
                + "{action=enable}enable {service} on {node} | {action=disable}disable {service} on {node} | "
                + "change {service} on {node}",
            ["migrate_guest"] = "migrate {guest} to {target_node}[, with its disks on {target_storage}]",
            ["move_disk"] = "move {disk} of {guest} to {storage}",
            ["notify"] = "send a notification",
            ["pause_rolling_update"] = "pause the rolling update",
            ["pause_schedule"] = "pause a schedule",
            ["reboot_node"] = "reboot {node}",
            ["refresh_container_updates"] = "check {guest} for updates",
            ["refresh_updates"] = "check {node} for updates",
            ["refresh_vm_updates"] = "check {guest} for updates",
            ["remember"] = "save a memory",
            ["remove_device"] = "remove {device} from {guest}",
            ["remove_from_ha"] = "remove {guest} from HA",
            ["remove_network_interface"] = "remove the network interface {device} from {guest}",
            ["resize_disk"] = "grow {disk} of {guest} by {add_gib} GiB",
            ["restart_app"] = "restart the app {app:app}[ in {guest}] | restart an app[ in {guest}]",
            ["restart_container"] = "reboot {guest}",
            ["restart_service"] = "restart {service} on {node}",
            ["restart_vm"] = "reboot {guest}",
            ["restore_backup"] = "restore a backup[ of {planned_guest}][ as guest {new_id}] on {node}",
            ["restore_deleted_guest"] =
                "restore the deleted guest {planned_guest}[ on {node}] | restore a deleted guest",
            ["resume_rolling_update"] = "resume the rolling update",
            ["resume_schedule"] = "resume a schedule",
            ["resume_vm"] = "resume {guest}",
            ["return_guests"] = "migrate {guests} back to {node}",
            ["revert_pending_changes"] = "revert pending changes of {guest}",
            ["rollback_snapshot"] = "roll back {guest} to the snapshot {name}",
            ["rolling_update"] = "run a rolling update[ of {nodes}]",
            ["run_backup_job"] = "run the backup job {job_name} | run a backup job",
            ["run_pbs_job"] = "start the {type} job {job} on the backup server[ {server}]",
            ["run_power_plan"] =
                "{step=stop_early}stop guests to save the battery | {step=shut_down}shut down the cluster | "
                + "{step=start}start the cluster | run the power plan",
            ["run_replication"] = "run the replication of {guest}[ to {target_node}]",
            ["safe_update_guest"] = "install updates in {guests}",
            ["set_container_features"] = "change the features of {guest}",
            ["set_firmware"] = "change the firmware settings of {guest}",
            ["set_network_interface"] =
                "change the network interface {device} of {guest} | add a network interface to {guest}",
            ["set_power_plan"] = "set up the power plan",
            ["set_reminder"] = "set a reminder",
            ["set_thermostat"] = "set {entity} to {temperature}° | set {entity} to {mode}",
            ["shutdown_cluster"] = "shut down the cluster",
            ["shutdown_container"] = "shut down {guest}",
            ["shutdown_node"] = "shut down {node}",
            ["shutdown_vm"] = "shut down {guest}",
            ["silence_alert"] = "silence a problem for {minutes} min",
            ["start_cluster"] = "start {node} and its guests | start the cluster",
            ["start_container"] = "start {guest}",
            ["start_vm"] = "start {guest}",
            ["stop_container"] = "stop {guest}",
            ["stop_vm"] = "stop {guest}",
            ["suspend_vm"] = "pause {guest}",
            ["test_restore"] = "run a restore test of {guest}",
            ["transfer_file"] = "copy a file from {node} to {target_node}",
            ["unlock_door"] = "unlock {entity}",
            ["unlock_guest"] = "unlock {guest}",
            ["update_backup_job"] = "change the backup job {job_name} | change a backup job",
            ["update_disk"] = "change the options of {disk} of {guest}",
            ["update_guest"] =
                "{one_setting}change the memory of {guest} to {memory_mib:mib} | "
                + "{one_setting}change the swap space of {guest} to {swap_mib:mib} | "
                + "{one_setting}change the number of cores of {guest} to {cores} | "
                + "{one_setting}rename {guest} to {name} | change the {settings} of {guest}",
            ["upgrade_container"] = "install updates in {guest}",
            ["upgrade_node"] = "install updates on {node}",
            ["upload_file"] = "upload a file to {node}",
            ["upload_iso"] = "upload {file_name} to {storage}",
            ["wake_node"] = "wake {node}",
            ["write_file"] = "write a file on {node}",
        }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The arguments whose name in <c>{settings}</c> is not their own name in words.</summary>
    public static FrozenDictionary<string, string> SettingNames { get; } =
        new Dictionary<string, string>
        {
            ["balloon_mib"] = "minimum memory",
            ["agent"] = "guest agent option",
            ["cpu_type"] = "CPU type",
            ["description"] = "notes",
            ["kvm"] = "KVM option",
            ["memory_mib"] = "memory",
            ["onboot"] = "start at boot option",
            ["os_type"] = "OS type",
            ["scsi_controller"] = "SCSI controller",
            ["shutdown_timeout_s"] = "shutdown timeout",
            ["startup_delay_s"] = "startup delay",
            ["swap_mib"] = "swap space",
        }.ToFrozenDictionary(StringComparer.Ordinal);
}
