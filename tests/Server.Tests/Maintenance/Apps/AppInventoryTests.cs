using Jarvis.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Apps;

[WithWorkers(WorkerGroups.Apps)]
public sealed class AppInventoryTests
{
    [Fact]
    public async Task Apps_follow_a_migration_and_do_not_pass_to_another_guest_with_the_VMID()
    {
        await using var rig = await ToolRig.StartAsync();
        var cluster = rig.Cluster.Clusters.Only!;
        await rig.EnableDiscoveryAsync(new { names = (int[])[104] });
        await rig.RefreshAppsAsync(104);
        var before = await rig.GetAppAsync(104, "gitea");
        await rig.AddAppFaultAsync("app-exit", 104, "nginx");

        await rig.RunAsync("migrate_guest", new { guest = 104, target_node = "pve2" }, confirmed: true);
        await rig.Cluster.WaitForViewAsync(cluster, view => view.Guests.Any(g => g is { Vmid: 104, Node: "pve2" }));
        // A migration resets the uptime, so the apps are unknown until the worker has read the guest again.
        await rig.WaitForAppsAsync(list => list.Items.Any(app => app.State is AppState.Failed));
        var record = (await rig.RefreshAppsAsync(104))!;

        Assert.Equal(before.Id, (await rig.GetAppAsync(104, "gitea")).Id);
        Assert.True(record.Apps.Single(app => app.Name == "nginx").WasSeenRunning);
        Assert.Equal(AppState.Failed, (await rig.GetAppAsync(104, "nginx")).State);

        // The stored apps are those of an earlier guest, which was replaced between two polls.
        var inventory = rig.Cluster.Server.Services.GetRequiredService<AppInventory>();
        var guest = cluster.Current.Guest(104)!;
        Assert.NotNull(record.Identity);
        await inventory.UpdateAsync(
            cluster,
            guest,
            current => current! with { Identity = "an earlier guest", ConfigReadAt = null },
            ToolRig.Cancellation
        );
        var replaced = (await rig.RefreshAppsAsync(104))!;

        Assert.Equal(record.Identity, replaced.Identity);
        Assert.False(replaced.Apps.Single(app => app.Name == "nginx").WasSeenRunning);
        // After a start of the server, only the name and the type tell guests apart.
        Assert.False((record with { AttemptedAt = null }).BelongsTo(guest with { Name = "other" }));
    }
}
