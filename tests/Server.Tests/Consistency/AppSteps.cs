using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Server.Tests.Maintenance.Apps;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>Breaks and restarts the apps of db (102) and ci (104), and checks that all features agree on them.</summary>
internal static class AppSteps
{
    private const int Ci = 104;
    private static readonly (int Vmid, string Name)[] Apps = [(102, "postgresql@16-main"), (Ci, "gitea")];

    public static Task EnableDiscoveryAsync(ConsistencyWorld world) =>
        world.SendAsync(
            HttpMethod.Put,
            "/api/apps/settings",
            new { enabled = true, selector = new { names = Apps.Select(app => app.Vmid) } }
        );

    public static Task<string?> BreakAsync(ConsistencyWorld world) =>
        BreakAsync(
            world,
            world.Pick("app-exit", "app-unhealthy", "app-restart-loop", "app-stopped"),
            world.Pick(Apps).Vmid
        );

    public static async Task<string?> BreakAsync(ConsistencyWorld world, string fault, int vmid)
    {
        var app = Apps.Single(entry => entry.Vmid == vmid).Name;
        await RefreshAsync(world, vmid);
        // An app that a user stopped must raise no alert.
        if (fault is not "app-stopped")
        {
            world.Faulted.Add(ResourceRef.Guest(vmid));
        }

        await world.Rig.Tools.AddAppFaultAsync(fault, vmid, app);
        await RefreshAsync(world, vmid);
        return $"{fault} of {app}";
    }

    public static async Task<string?> RestartAsync(ConsistencyWorld world)
    {
        var (guest, app) = world.Pick(Apps);
        return await world.TryRunAsync("restart_app", new { app, guest }) ? $"a user restarts the app {app}" : null;
    }

    /// <summary>The node returns before its guest has started. An app of a stopped guest is not a problem.</summary>
    public static async Task<string?> PowerCycleNodeAsync(ConsistencyWorld world)
    {
        var rig = world.Rig;
        world.Faulted.Add(ResourceRef.Node("pve3"));
        await rig.WaitUntilAsync(() => FindAlert() is not null, "the app's alert");
        await rig.FaultAsync("node-off", "pve3");
        await rig.WaitUntilAsync(
            () => FindAlert() is { Cause: not null, IsNotChecked: true },
            "the alert to join the outage"
        );
        await rig.WaitUntilAsync(() => FindWakeProposal() is not null, "the proposal to wake the node");
        await rig.ApproveAsync(FindWakeProposal()!.Id);
        await rig.WaitUntilAsync(() => FindAlert()!.Cause is null, "the end of the outage");
        Assert.True(FindAlert()!.IsNotChecked);
        return "pve3 loses power and returns";

        Alert? FindAlert() => rig.Alerts.Active.SingleOrDefault(alert => AlertKinds.IsApp(alert.Kind));

        Incident? FindWakeProposal() =>
            rig.Incidents.Open.SingleOrDefault(i =>
                i is { Kind: AlertKinds.NodeOffline, State: IncidentState.Proposed }
            );
    }

    public static async Task<string?> MigrateGuestAsync(ConsistencyWorld world)
    {
        Assert.True(await world.TryRunAsync("migrate_guest", new { guest = Ci, target_node = "pve2" }));
        return "a user migrates ci (104)";
    }

    public static async Task<string?> StopGuestAsync(ConsistencyWorld world)
    {
        Assert.True(await world.TryRunAsync("stop_vm", new { guest = Ci }));
        return "a user stops ci (104)";
    }

    /// <summary>Only for a fixed sequence, after the migration and the stop: other steps need the guest.</summary>
    public static async Task<string?> DeleteGuestAsync(ConsistencyWorld world)
    {
        await world.Rig.Tools.SendToProxmoxAsync(HttpMethod.Delete, $"/nodes/pve2/qemu/{Ci}");
        await world.Rig.WaitUntilAsync(() => world.Rig.Snapshot.Guest(Ci) is not { Missing: false }, "the deletion");
        Assert.Empty(await world.ListAsync($"/api/apps?vmid={Ci}"));
        return "a user deletes ci (104) in Proxmox";
    }

    public static async Task<IEnumerable<string>> CheckAsync(ConsistencyWorld world, List<string> texts)
    {
        var listed = await world.ListAsync("/api/apps");
        var call = await world.SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new { tool = "get_apps", args = new { } }
        );
        var rows = call.GetProperty("result").GetProperty("items").EnumerateArray();
        var scoped = await world.ListAsync("/api/apps", ConsistencyWorld.ScopedUser);
        List<string> errors = [];
        if (!listed.Select(Describe).ToHashSet().SetEquals(rows.Select(Describe)))
        {
            errors.Add("the list of apps and the tool disagree");
        }

        if (!listed.Where(app => GetVmid(app) is 102).Select(Describe).SequenceEqual(scoped.Select(Describe)))
        {
            errors.Add("the user with a scope sees other apps than those of db (102)");
        }

        if (listed.Find(app => app.GetText("name") is "gitea") is { ValueKind: JsonValueKind.Object } gitea)
        {
            var answer = await world.ChatAsync("is gitea running?");
            texts.Add(answer);
            if (!answer.Contains(gitea.GetText("state")!, StringComparison.Ordinal))
            {
                errors.Add($"the chat disagrees on {Describe(gitea)}: {answer}");
            }
        }

        errors.AddRange(await CheckAlertsAsync(world, listed));
        return errors;
    }

    private static async Task<List<string>> CheckAlertsAsync(ConsistencyWorld world, List<JsonElement> listed)
    {
        var alerted = world
            .Rig.Alerts.Active.Where(alert => AlertKinds.IsApp(alert.Kind))
            .SelectMany(
                alert => alert.GetFacts<AppAlertFacts>()!.Apps,
                (alert, app) => (app.Id, IsCurrent: alert is { Cause: null, IsNotChecked: false })
            )
            .ToList();
        List<string> errors =
        [
            .. alerted
                .Where(entry =>
                    entry.IsCurrent && !listed.Exists(app => app.GetText("id") == entry.Id && MayBeBroken(app))
                )
                .Select(entry => $"{entry.Id} has an alert, but no problem in the list of apps"),
        ];
        foreach (
            var app in listed.Where(app => IsBroken(app) && !alerted.Exists(entry => entry.Id == app.GetText("id")))
        )
        {
            // Nothing is reported from a guest that is booting, or from a report that an action interrupted.
            var guest = world.Rig.Snapshot.Guest(GetVmid(app))!;
            if (guest.Lock is null && world.Rig.Now - guest.StartedAt > TimeSpan.FromMinutes(3))
            {
                await RefreshAsync(world, guest.Vmid);
                errors.Add($"no alert for {Describe(app)}");
            }
        }

        return errors;
    }

    private static async Task RefreshAsync(ConsistencyWorld world, int vmid)
    {
        if (world.Rig.Snapshot.Guest(vmid) is { Status: GuestStatus.Running })
        {
            await world.Rig.Tools.RefreshAppsAsync(vmid);
        }
    }

    private static bool IsBroken(JsonElement app) =>
        app.GetText("state") is "failed" or "restarting" || app.GetText("health") is "unhealthy";

    private static bool MayBeBroken(JsonElement app) => IsBroken(app) || app.GetText("state") is "unknown";

    private static int GetVmid(JsonElement app) => app.GetProperty("vmid").GetInt32();

    private static string Describe(JsonElement app) =>
        $"{app.GetText("id")} {app.GetText("state")} {app.GetText("health")}";
}
