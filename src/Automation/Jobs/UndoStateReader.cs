using System.Collections.Frozen;
using System.Text.Json.Nodes;
using Jarvis.Gate.Hosting;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Monitoring.Problems;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Automation.Jobs;

/// <summary>Reads what an undo would overwrite, so that only a later change of that part refuses it.</summary>
internal sealed class UndoStateReader(
    LiveClusters clusters,
    TargetResolver resolver,
    TargetStateProvider targets,
    ServiceCheckRegistry serviceChecks,
    SettingEditReader settings
) : IUndoStateSource
{
    /// <summary>The undo of each tool that is one task, and whose arguments tell how to reverse it.</summary>
    private static readonly FrozenDictionary<string, string> ReverseTools = new Dictionary<string, string>
    {
        ["start_vm"] = "shutdown_vm",
        ["start_container"] = "shutdown_container",
        ["shutdown_vm"] = "start_vm",
        ["shutdown_container"] = "start_container",
        ["stop_vm"] = "start_vm",
        ["stop_container"] = "start_container",
        ["suspend_vm"] = "resume_vm",
        ["resume_vm"] = "suspend_vm",
        ["create_snapshot"] = "delete_snapshot",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The arguments of <c>update_guest</c> that are not named like their configuration key.</summary>
    private static readonly FrozenDictionary<string, string> SettingKeys = new Dictionary<string, string>
    {
        ["memory_mib"] = "memory",
        ["balloon_mib"] = "balloon",
        ["swap_mib"] = "swap",
        ["cpu_type"] = "cpu",
        ["os_type"] = "ostype",
        ["scsi_controller"] = "scsihw",
        ["boot_order"] = "boot",
        ["start_order"] = "startup",
        ["startup_delay_s"] = "startup",
        ["shutdown_timeout_s"] = "startup",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public ReverseCall? FindReverse(string tool, string arguments)
    {
        var kept = JsonNode
            .Parse(arguments)!
            .AsObject()
            .Where(argument => argument.Key is "guest" or "cluster" or "name")
            .Select(argument => KeyValuePair.Create(argument.Key, argument.Value?.DeepClone()));
        return ReverseTools.TryGetValue(tool, out var reverse)
            ? new(reverse, new JsonObject(kept).ToJsonString())
            : null;
    }

    public async Task<IReadOnlyList<IReadOnlyList<UndoFact>>> ReadFactsAsync(
        IReadOnlyList<ReverseCall> calls,
        CancellationToken cancellationToken
    )
    {
        Dictionary<(string, int), GuestState> guests = [];
        List<IReadOnlyList<UndoFact>> facts = [];
        foreach (var call in calls)
        {
            var arguments = JsonNode.Parse(call.Arguments)!.AsObject();
            var key = $"{arguments["cluster"]}";
            var cluster = clusters.Find(key) ?? throw new WrongStateException($"There is no cluster {key}.");
            if (call.Tool is SettingCall.Tool)
            {
                facts.Add(await ReadSettingAsync(cluster, SettingCall.FromArguments(arguments)!, cancellationToken));
                continue;
            }

            if (call.Tool is NodeNetworkTools.ChangeTool)
            {
                var client = resolver.GetClient(cluster);
                facts.Add(await NodeNetworkTools.ReadUndoFactsAsync(client, arguments, cancellationToken));
                continue;
            }

            if (call.Tool is "return_guests")
            {
                // The call leaves out a guest that is back already, so only a reused VMID makes it wrong.
                List<UndoFact> identities = [];
                foreach (var returning in arguments["guests"] as JsonArray ?? [])
                {
                    identities.Add(await ReadIdentityAsync(cluster, (int)returning!, cancellationToken));
                }

                facts.Add(identities);
                continue;
            }

            if ((int?)arguments["guest"] is not { } vmid)
            {
                // The other calls only set a flag of a backup or a repository, and their plans refuse one that is set.
                facts.Add(
                    arguments["job"] is null ? [] : await ReadBackupJobAsync(cluster, arguments, cancellationToken)
                );
                continue;
            }

            if (!guests.TryGetValue((key, vmid), out var guest))
            {
                guest = guests[(key, vmid)] = await ReadGuestAsync(cluster, vmid, cancellationToken);
            }

            facts.Add([guest.Identity, .. await ReadFactsAsync(call.Tool, arguments, guest, cancellationToken)]);
        }

        return facts;
    }

    private async Task<IEnumerable<UndoFact>> ReadFactsAsync(
        string tool,
        JsonObject arguments,
        GuestState guest,
        CancellationToken cancellationToken
    ) =>
        tool switch
        {
            // Its plan compares the files.
            GuestChangeTools.UndoTool => [],
            "delete_snapshot" => [await ReadSnapshotAsync(guest, $"{arguments["name"]}", cancellationToken)],
            _ when ReverseTools.ContainsKey(tool) => [await ReadPowerAsync(guest, cancellationToken)],
            "add_to_ha" or "remove_from_ha" => [await ReadHaAsync(guest, cancellationToken)],
            "migrate_guest" =>
            [
                guest.NodeFact,
                // Only passes the last start on to the deletion that can follow in the same undo.
                (await ReadLastStartAsync(guest, cancellationToken)) with
                {
                    AllowsUndo = true,
                },
                .. guest.ListSettings(arguments["target_storage"] is null ? [] : guest.Config.Disks.Keys),
            ],
            // Only the node on which a guest was started has that task.
            "delete_guest" =>
            [
                .. await ReadWholeGuestAsync(guest, cancellationToken),
                guest.NodeFact,
                await ReadLastStartAsync(guest, cancellationToken),
            ],
            ServiceCheckEditTools.DeleteTool =>
            [
                await ReadServiceCheckAsync(guest, $"{arguments["name"]}", cancellationToken),
            ],
            "update_guest" => guest.ListSettings(ListSettingKeys(arguments, guest)),
            "set_container_features" => guest.ListSettings(["features"]),
            _ when (arguments["device"] ?? arguments["disk"]) is { } device => guest.ListSettings(
                ListDeviceKeys($"{device}", arguments)
            ),
            _ => await ReadWholeGuestAsync(guest, cancellationToken),
        };

    private static IEnumerable<string> ListSettingKeys(JsonObject arguments, GuestState guest) =>
        arguments
            .Select(argument => argument.Key)
            .Except(["guest", "cluster", "unset", ReverseCall.RunArgument])
            .Concat((arguments["unset"] as JsonArray ?? []).Select(setting => $"{setting}"))
            .Select(name => name is "name" && guest.Handle.Guest.Type is GuestType.Container ? "hostname" : name)
            .Select(name => SettingKeys.GetValueOrDefault(name, name));

    private static IEnumerable<string> ListDeviceKeys(string device, JsonObject arguments)
    {
        yield return device;
        if (device.StartsWith("net", StringComparison.Ordinal))
        {
            yield return device.Replace("net", "ipconfig", StringComparison.Ordinal);
        }

        if (arguments["boot_position"] is not null)
        {
            yield return "boot";
        }
    }

    private static async Task<UndoFact> ReadPowerAsync(GuestState guest, CancellationToken cancellationToken)
    {
        var status = await guest.Handle.ReadStatusAsync(cancellationToken);
        var power = status.QmpStatus is "paused" or "suspended" ? "paused" : status.Status;
        return guest.CreateFact("power", $"{power}", $"{guest.Name} was started, stopped or paused");
    }

    // A guest that was started and shut down again has the same settings and power state.
    private static async Task<UndoFact> ReadLastStartAsync(GuestState guest, CancellationToken cancellationToken)
    {
        var handle = guest.Handle;
        var type = handle.Guest.Type is GuestType.Vm ? "qmstart" : "vzstart";
        var starts = await handle.Client.GetNodeTasksNowAsync(
            handle.Guest.Node,
            new() { VmId = handle.Vmid, Type = type },
            cancellationToken
        );
        var last = starts
            .Where(task => task.IsRunning || Proxmox.TaskResult.OutcomeOf(task.Status) is not Proxmox.TaskOutcome.Error)
            .MaxBy(task => task.StartTime);
        // Proxmox removes old tasks from its list.
        return guest.CreateFact("start", last?.Upid ?? "", $"{guest.Name} was started") with
        {
            AllowsUndo = last is null,
        };
    }

    private static async Task<UndoFact> ReadSnapshotAsync(
        GuestState guest,
        string name,
        CancellationToken cancellationToken
    )
    {
        var snapshot = (await guest.Handle.ReadSnapshotsAsync(cancellationToken)).FirstOrDefault(s => s.Name == name);
        var change = $"the snapshot {name} of {guest.Name} was deleted or replaced";
        return guest.CreateFact($"snapshot/{name}", $"{snapshot?.SnapTime}", change);
    }

    private async Task<UndoFact> ReadServiceCheckAsync(
        GuestState guest,
        string name,
        CancellationToken cancellationToken
    )
    {
        var check = await serviceChecks.FindAsync(guest.Handle.Cluster.Key, guest.Handle.Vmid, name, cancellationToken);
        return guest.CreateFact(
            $"service-check/{name}",
            $"{check}",
            $"a service check of {guest.Name} was changed or deleted"
        );
    }

    // The requested state is left out, because it follows the guest's starts and stops.
    private static async Task<UndoFact> ReadHaAsync(GuestState guest, CancellationToken cancellationToken)
    {
        var resources = await guest.Handle.Client.GetHaResourcesAsync(TimeSpan.Zero, cancellationToken);
        var resource = resources.FirstOrDefault(candidate => candidate.Sid == guest.Handle.Sid);
        var value = resource is null
            ? ""
            : $"{resource.Group}|{resource.MaxRestart}|{resource.MaxRelocate}|{resource.Failback}|{resource.Comment}";
        return guest.CreateFact("ha", value, $"the HA settings of {guest.Name} were changed");
    }

    // A new guest that was left running must be shut down before its deletion.
    private static async Task<UndoFact[]> ReadWholeGuestAsync(GuestState guest, CancellationToken cancellationToken)
    {
        var power = await ReadPowerAsync(guest, cancellationToken);
        var settings = guest
            .Config.Settings.Where(setting => setting.Key is not ("digest" or "lock"))
            .Select(setting => $"{setting.Key}={setting.Value}")
            .Order(StringComparer.Ordinal);
        return
        [
            guest.CreateFact("settings", string.Join('\n', settings), $"the settings of {guest.Name} were changed"),
            power with
            {
                AllowsUndo = power.Value is "stopped",
            },
        ];
    }

    private async Task<List<UndoFact>> ReadSettingAsync(
        LiveCluster cluster,
        SettingCall undo,
        CancellationToken cancellationToken
    )
    {
        if (undo.Kind is "backup-job")
        {
            var guests = undo.ListItems("vmid").Concat(undo.ListItems("exclude")).Select(vmid => JsonNode.Parse(vmid));
            JsonObject job = new() { ["job"] = undo.Id, ["guests"] = new JsonArray([.. guests]) };
            return await ReadBackupJobAsync(cluster, job, cancellationToken);
        }

        List<UndoFact> facts = [];
        foreach (var vmid in undo.Vmids)
        {
            facts.Add(await ReadIdentityAsync(cluster, vmid, cancellationToken));
        }

        return [.. facts, .. await settings.ReadUndoFactsAsync(undo, cluster, cancellationToken)];
    }

    private async Task<List<UndoFact>> ReadBackupJobAsync(
        LiveCluster cluster,
        JsonObject arguments,
        CancellationToken cancellationToken
    )
    {
        var id = $"{arguments["job"]}";
        var jobs = await resolver.GetClient(cluster).GetBackupJobsNowAsync(cancellationToken);
        var job = jobs.Where(row => row.Id == id).Select(BackupJobSettings.FromJob).FirstOrDefault()
            ?? BackupJobSettings.Empty;
        var value = string.Join('\n', job.Values.Select(setting => $"{setting.Key}={setting.Value}"));
        List<UndoFact> facts = [new($"{cluster.Key}/backup-job/{id}", value, "the backup job was changed")];
        var returning = ((arguments["guests"] ?? arguments["all_except"]) as JsonArray ?? [])
            .Select(vmid => (int)vmid!)
            .Except([.. job.Guests, .. job.Exclude])
            .Where(vmid => cluster.Current.Guest(vmid) is { Missing: false });
        foreach (var vmid in returning)
        {
            facts.Add(await ReadIdentityAsync(cluster, vmid, cancellationToken));
        }

        return facts;
    }

    private async Task<GuestState> ReadGuestAsync(LiveCluster cluster, int vmid, CancellationToken cancellationToken)
    {
        var identity = await ReadIdentityAsync(cluster, vmid, cancellationToken);
        var handle = resolver.CreateHandle(cluster, cluster.Current.Guest(vmid)!);
        return new(handle, await handle.ReadConfigAsync(cancellationToken), identity);
    }

    private async Task<UndoFact> ReadIdentityAsync(LiveCluster cluster, int vmid, CancellationToken cancellationToken)
    {
        var id = PlanText.FormatNumber(vmid);
        var query = new TargetQuery(Kind.Guest, id, cluster.Key) { Effect = Effect.Changes };
        if (await targets.FindAsync(query, cancellationToken) is not [{ Identity: { } identity } guest])
        {
            throw new WrongStateException($"Cannot identify guest {id} in {cluster.Key}.");
        }

        var change = $"{ResourceRef.FormatGuest(guest.Name, id)} was replaced by another guest with its VMID";
        return new($"{cluster.Key}/{id}/identity", identity, change) { IsIdentity = true };
    }

    private sealed record GuestState(GuestHandle Handle, GuestConfig Config, UndoFact Identity)
    {
        public string Name => Handle.Guest.DisplayName;

        public UndoFact NodeFact => CreateFact("node", Handle.Guest.Node, $"{Name} was migrated");

        public UndoFact CreateFact(string part, string value, string change) =>
            new($"{Handle.Cluster.Key}/{Handle.Vmid}/{part}", value, change);

        public IEnumerable<UndoFact> ListSettings(IEnumerable<string> keys) =>
            keys.Distinct(StringComparer.Ordinal)
                .Select(key =>
                    CreateFact($"setting/{key}", Config[key] ?? "", $"the setting “{key}” of {Name} was changed")
                );
    }
}
