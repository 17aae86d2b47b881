using System.Net;
using System.Text.Json;
using Jarvis.Operations.FormOptions;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.FormOptions;

public sealed class PickersApiTests
{
    private const string Cluster = "/api/clusters/lab1";

    [Fact]
    public async Task A_migration_suggests_a_storage_with_enough_space()
    {
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [], scenario: new() { Scenario = "homelab" }),
        };

        var targets = await GetAsync<MigrationTargets>(rig, "guests/113/migration-targets");

        Assert.Equal("nas", Assert.Single(targets.Targets.Select(t => t.SuggestedStorage).OfType<string>()));
    }

    [Fact]
    public async Task The_pickers_list_the_choices_and_explain_unavailable_nodes()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync(
            "/nodes/pve3/qemu/105/config",
            ("ide2", "local:iso/debian-13.2.0-amd64-netinst.iso,media=cdrom")
        );

        var options = await GetAsync<ProvisioningChoices>(rig, "nodes/pve2/provisioning-options");
        var movable = await GetAsync<MigrationTargets>(rig, "guests/104/migration-targets");
        var bound = await GetAsync<MigrationTargets>(rig, "guests/105/migration-targets");

        Assert.Equal(107, options.NextVmid);
        Assert.Equal(["local", "local-lvm", "nfs"], options.Storages.Select(s => s.Name));
        Assert.Contains(options.Bridges, b => b is { Name: "guestnet", Vnet: true });
        Assert.Equal("debian-13-standard_13.1-2_amd64.tar.zst", Assert.Single(options.Templates).Name);
        Assert.Equal(900, Assert.Single(options.VmTemplates).Vmid);
        Assert.Empty(options.Unread);
        Assert.Contains(movable.Targets, t => t is { Node: "pve2", Available: true, FreeMemory: > 0 });
        Assert.Equal([false, false], bound.Targets.Select(t => t.Available));
        Assert.All(bound.Targets, t => Assert.Contains("CD drive ide2", t.Reason, StringComparison.Ordinal));
        Assert.Empty((await GetAsync<DeniedActions>(rig, "guests/104/denied-actions")).Actions);
        Assert.Empty((await GetAsync<DeniedActions>(rig, "nodes/pve1/denied-actions")).Actions);
        using var unknown = await rig.Cluster.RequestAsync(
            HttpMethod.Get,
            $"{Cluster}/nodes/pve9/provisioning-options"
        );
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    private static async Task<T> GetAsync<T>(ToolRig rig, string path) =>
        (await rig.Cluster.RequestAsync($"{Cluster}/{path}")).Deserialize<T>(JsonSerializerOptions.Web)!;
}
