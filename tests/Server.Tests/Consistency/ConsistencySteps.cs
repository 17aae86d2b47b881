using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>
/// The user actions and faults that the consistency test draws from. A feature adds its actions to <see cref="All"/>.
/// A step returns what it did, or null if it does not apply to the current state.
/// </summary>
internal static class ConsistencySteps
{
    /// <summary>No fault touches dns (101), so any alert for it is a false alarm.</summary>
    private static readonly int[] UserGuests = [101, 101, 102, 103];
    private static readonly int[] FaultGuests = [102, 103];

    public static IReadOnlyList<Func<ConsistencyWorld, Task<string?>>> All { get; } =
    [
        TogglePowerAsync,
        RestartAsync,
        BackUpAsync,
        CancelBackupAsync,
        SnapshotAsync,
        MigrateAsync,
        ConvertToTemplateAsync,
        ScheduleRestartAsync,
        RestartWithScopeAsync,
        ApproveFixAsync,
        AcknowledgeAsync,
        SilenceAsync,
        RunHealthCheckAsync,
        CrashAsync,
        CrashAsync,
        FailBackupAsync,
        PowerOffNodeAsync,
        FillStorageAsync,
        FillThinMetadataAsync,
        DisconnectStorageAsync,
        ChangeBackupServerAsync,
        BreakUpsAsync,
        EndFaultAsync,
        ScheduleSteps.ScheduleSnapshotsAsync,
        ScheduleSteps.ScheduleSnapshotsAsync,
        ScheduleSteps.PauseOrResumeAsync,
        ScheduleSteps.DeleteScheduleAsync,
        ScheduleSteps.NarrowScopeAsync,
        ScheduleSteps.DeleteUserAsync,
        ScheduleSteps.AddUserAsync,
        DeletionSteps.DeleteOrRestoreAsync,
        LateProblemSteps.CrashDuringMaintenanceAsync,
        LateProblemSteps.FailRestoreTestAsync,
        PatrolSteps.HangNetworkAdapterAsync,
        HaSteps.ToggleHaAsync,
        HaSteps.RunReplicationAsync,
        PowerSteps.ShutDownAndStartNodeAsync,
        AppSteps.BreakAsync,
        AppSteps.BreakAsync,
        AppSteps.RestartAsync,
        HardwareSteps.MoveDiskAsync,
        HardwareSteps.ApplyRecommendationAsync,
        JobSteps.EditWhileOffAsync,
        SettingSteps.ToggleStorageAsync,
        IdentitySteps.RenameAsync,
        IdentitySteps.DeleteOrReuseAsync,
    ];

    private static async Task<string?> TogglePowerAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, UserGuests);
        var verb = guest.Status is GuestStatus.Running ? world.Pick("stop", "shutdown") : "start";
        return await RunAsync(world, GetPowerTool(verb, guest), guest, new { guest = guest.Vmid });
    }

    private static async Task<string?> RestartAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, UserGuests);
        return await RunAsync(world, GetPowerTool("restart", guest), guest, new { guest = guest.Vmid });
    }

    private static async Task<string?> ConvertToTemplateAsync(ConsistencyWorld world) =>
        world.Rig.Snapshot.Guest(105) is { Missing: false } spare
            ? await RunAsync(world, "convert_to_template", spare, new { guest = spare.Vmid })
            : null;

    private static async Task<string?> BackUpAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, UserGuests);
        return await RunAsync(
            world,
            "backup_guest",
            guest,
            new
            {
                guest = guest.Vmid,
                storage = "nfs",
                mode = world.Pick("snapshot", "stop"),
            }
        );
    }

    private static async Task<string?> CancelBackupAsync(ConsistencyWorld world)
    {
        // Proxmox would fail the backup of a locked guest before the user could cancel it.
        if (world.Rig.Simulator.Cluster.Read(cluster => cluster.Guests[100].Lock is not null))
        {
            return null;
        }

        var tools = world.Rig.Tools;
        var upid = await tools.PostToProxmoxAsync("/nodes/pve1/vzdump", ("vmid", "100,101"), ("storage", "nfs"));
        await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(3));
        await tools.SendToProxmoxAsync(HttpMethod.Delete, $"/nodes/pve1/tasks/{Uri.EscapeDataString(upid!)}");
        return "a user cancels a backup in Proxmox";
    }

    private static async Task<string?> SnapshotAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, UserGuests);
        return await RunAsync(
            world,
            "create_snapshot",
            guest,
            new { guest = guest.Vmid, name = $"s{world.Random.Next()}" }
        );
    }

    /// <summary>Guests stay off pve3, whose outage is a fault.</summary>
    private static async Task<string?> MigrateAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, UserGuests);
        var target = guest.Node is "pve1" ? "pve2" : "pve1";
        return await RunAsync(world, "migrate_guest", guest, new { guest = guest.Vmid, target_node = target });
    }

    /// <summary>The run is due during a later step, and meets whatever state that step leaves.</summary>
    private static async Task<string?> ScheduleRestartAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, UserGuests);
        var due = world.Rig.Now.AddMinutes(2).UtcDateTime;
        var schedule = new
        {
            tool = GetPowerTool("restart", guest),
            args = new { guest = guest.Vmid },
            schedule = due.ToString("yyyy-MM-ddTHH:mm", CultureInfo.InvariantCulture),
            time_zone = "UTC",
        };
        return await RunAsync(world, "create_schedule", guest, schedule);
    }

    private static async Task<string?> RestartWithScopeAsync(ConsistencyWorld world) =>
        await world.TryRunAsync("restart_vm", new { guest = 102 }, ConsistencyWorld.ScopedUser)
            ? "a user with a scope restarts db (102)"
            : null;

    private static async Task<string?> ChangeBackupServerAsync(ConsistencyWorld world)
    {
        var server = world.BackupServer;
        var change = world.Pick("has a damaged snapshot", "loses a datastore", "gets its datastore back");
        world.Faulted.UnionWith(["pbs/vault/datastore/main", "pbs/vault/datastore/offsite"]);
        if (change is "has a damaged snapshot")
        {
            server.AddSnapshot("main", "", "host", "nas", world.Rig.Now, "failed");
        }
        else
        {
            server.SetDatastoreError("offsite", change is "loses a datastore" ? "unable to open chunk store" : null);
        }

        await world.SendAsync(HttpMethod.Post, "/api/pbs/vault/refresh");
        return $"the backup server {change}";
    }

    private static async Task<string?> ApproveFixAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        var incident = rig.Incidents.Open.FirstOrDefault(i =>
            i is { State: IncidentState.Proposed, Kind: "guest-crashed" }
        );
        if (incident is null)
        {
            return null;
        }

        await rig.ApproveAsync(incident.Id);
        return $"a user approves the fix for {incident.Name}";
    }

    private static Task<string?> AcknowledgeAsync(ConsistencyWorld world) =>
        HandleProblemAsync(world, "acknowledge", new { reason = "Parts are ordered" });

    private static Task<string?> SilenceAsync(ConsistencyWorld world) =>
        HandleProblemAsync(world, "silence", new { minutes = 1_000, reason = "Known" });

    public static async Task<string?> RunHealthCheckAsync(ConsistencyWorld world)
    {
        var before = (await world.GetAsync("/api/findings")).GetProperty("lastCheckAt").ToString();
        await world.SendAsync(HttpMethod.Post, "/api/findings/round");
        while ((await world.GetAsync("/api/findings")).GetProperty("lastCheckAt").ToString() == before)
        {
            await world.Rig.AdvanceAsync(TimeSpan.FromSeconds(2));
        }

        return "a user runs the health check";
    }

    private static async Task<string?> CrashAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, FaultGuests);
        if (guest is not { Status: GuestStatus.Running, Lock: null })
        {
            return null;
        }

        world.Faulted.Add(guest.Ref);
        await world.Rig.FaultAsync("guest-crash", guest.Vmid.ToString(CultureInfo.InvariantCulture));
        return $"{guest.DisplayName} crashes";
    }

    private static async Task<string?> FailBackupAsync(ConsistencyWorld world)
    {
        var guest = PickGuest(world, FaultGuests);
        world.Faulted.Add(guest.Ref);
        var fault = await world.Rig.FaultAsync(
            "backup-fail",
            guest.Vmid.ToString(CultureInfo.InvariantCulture),
            ("error", world.Pick("No space left on device", "got timeout"))
        );
        await world.TryRunAsync("backup_guest", new { guest = guest.Vmid, storage = "nfs" });
        await world.Rig.RemoveFaultAsync(fault);
        return $"a backup of {guest.DisplayName} fails";
    }

    private static async Task<string?> PowerOffNodeAsync(ConsistencyWorld world) =>
        world.Rig.Snapshot.Node("pve3")!.Status is NodeStatus.Online
            ? await InjectAsync(world, "node-off", "pve3", ["node/pve3", "guest/104"])
            : null;

    private static Task<string?> FillStorageAsync(ConsistencyWorld world) =>
        InjectAsync(world, "disk-fill", "local", ["storage/pve2/local"], ("node", "pve2"), ("to-percent", "96"));

    private static Task<string?> FillThinMetadataAsync(ConsistencyWorld world) =>
        InjectAsync(world, "thin-metadata", "local-lvm", ["node/pve2"], ("node", "pve2"));

    private static Task<string?> DisconnectStorageAsync(ConsistencyWorld world) =>
        InjectAsync(world, "storage-offline", "local", ["storage/pve3/local"], ("node", "pve3"));

    /// <summary>The battery outlasts the test, so no node loses power.</summary>
    private static async Task<string?> BreakUpsAsync(ConsistencyWorld world)
    {
        var kind = world.Pick("power-cut", "ups-no-contact", "ups-replace-battery");
        (string, string)[] parameters = kind is "power-cut" ? [("runtime", "1000000")] : [];
        return await InjectAsync(world, kind, "cluster", [await world.ConnectUpsAsync()], parameters);
    }

    private static async Task<string?> EndFaultAsync(ConsistencyWorld world)
    {
        if (world.Faults.Count == 0)
        {
            return null;
        }

        var fault = world.Pick(world.Faults);
        world.Faults.Remove(fault);
        await world.Rig.RemoveFaultAsync(fault);
        return $"fault {fault} ends";
    }

    public static async Task<string?> InjectAsync(
        ConsistencyWorld world,
        string kind,
        string target,
        string[] affected,
        params (string, string)[] parameters
    )
    {
        world.Faulted.UnionWith(affected);
        var fault = await world.Rig.FaultAsync(kind, target, parameters);

        // A node that is off stays off until a fix wakes it, which also removes the fault.
        if (kind is not "node-off")
        {
            world.Faults.Add(fault);
        }

        return $"{kind} on {target}";
    }

    private static async Task<string?> HandleProblemAsync(ConsistencyWorld world, string action, object body)
    {
        var problems = (await world.ListAsync("/api/problems")).FindAll(problem =>
            problem.GetText("alertId") is not null
        );
        if (problems.Count == 0)
        {
            return null;
        }

        var problem = world.Pick(problems);
        var id = problem.GetText("id")!;
        await world.SendAsync(HttpMethod.Post, $"/api/problems/{id}/{action}", body);
        if (action is "silence")
        {
            world.Silenced.Add(id);
        }

        return $"a user chooses {action} for: {problem.GetText("title")}";
    }

    private static async Task<string?> RunAsync(
        ConsistencyWorld world,
        string tool,
        GuestView guest,
        object arguments
    ) => await world.TryRunAsync(tool, arguments) ? $"{tool} of {guest.DisplayName}" : null;

    private static GuestView PickGuest(ConsistencyWorld world, int[] vmids) =>
        world.Rig.Snapshot.Guest(world.Pick(vmids))!;

    private static string GetPowerTool(string verb, GuestView guest) =>
        $"{verb}_{(guest.Type is GuestType.Vm ? "vm" : "container")}";
}
