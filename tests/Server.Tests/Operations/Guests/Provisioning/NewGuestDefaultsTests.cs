using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Monitoring.Problems;

namespace Jarvis.Server.Tests.Operations.Guests;

[WithWorkers(WorkerGroups.Incidents)]
public sealed class NewGuestDefaultsTests
{
    private const string Iso = "local:iso/debian-13.2.0-amd64-netinst.iso";

    [Fact]
    public async Task New_disks_on_a_file_storage_are_qcow2_and_can_have_snapshots()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("scsi5", "nfs:1"));
        Assert.Contains(".raw", await GetSettingAsync(rig, "pve3/qemu/104", "scsi5"), StringComparison.Ordinal);

        await RunAsync(
            rig,
            "create_vm",
            $$"""{"node":"pve2","name":"a","new_vmid":250,"iso":"{{Iso}}","storage":"nfs"}"""
        );
        await RunAsync(rig, "add_disk", """{"guest":250,"size_gib":1}""");
        await RunAsync(rig, "clone_guest", """{"guest":105,"name":"b","new_vmid":251,"storage":"nfs"}""");
        await RunAsync(
            rig,
            "create_vm_from_template",
            """{"template":900,"name":"c","new_vmid":252,"full":true,"storage":"nfs"}"""
        );

        Assert.Matches(@"^nfs:.*\.qcow2,iothread=1", await GetSettingAsync(rig, "pve2/qemu/250", "scsi0"));
        Assert.Matches(@"^nfs:.*\.qcow2,iothread=1", await GetSettingAsync(rig, "pve2/qemu/250", "scsi1"));
        Assert.Equal("x86-64-v2-AES", await GetSettingAsync(rig, "pve2/qemu/250", "cpu"));
        Assert.EndsWith(",firewall=1", await GetSettingAsync(rig, "pve2/qemu/250", "net0"), StringComparison.Ordinal);
        foreach (var guest in (int[])[250, 251, 252])
        {
            await rig.RunAsync("create_snapshot", new { guest, name = "one" });
        }
    }

    [Fact]
    public async Task The_plan_warns_if_a_new_disk_takes_snapshots_away()
    {
        await using var rig = await ToolRig.StartAsync();
        Task<string> PlanAsync(string args) => rig.PlanTextAsync("add_disk", JsonElement.Parse(args));

        Assert.Contains(
            "can no longer have snapshots",
            await PlanAsync("""{"guest":103,"size_gib":1,"mount_path":"/a","storage":"nfs"}"""),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "snapshots",
            await PlanAsync("""{"guest":103,"size_gib":1,"mount_path":"/a"}"""),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(
            "snapshots",
            await PlanAsync("""{"guest":104,"size_gib":1,"storage":"nfs"}"""),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task On_version_7_a_VM_gets_no_CPU_type_that_the_node_lacks()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "three-nodes", Version = "7.4.3" });

        await RunAsync(rig, "create_vm", $$"""{"node":"pve2","name":"a","new_vmid":250,"iso":"{{Iso}}"}""");

        Assert.False((await rig.GetFromProxmoxAsync("/nodes/pve2/qemu/250/config")).TryGetProperty("cpu", out _));
    }

    [Fact]
    public async Task The_health_check_finds_nothing_in_the_settings_of_new_guests()
    {
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [], workers: WorkerGroups.Monitor),
        };
        const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";
        await RunAsync(
            rig,
            "create_vm",
            $$"""{"node":"pve2","name":"fresh-vm","new_vmid":250,"iso":"{{Iso}}","start":true}"""
        );
        await RunAsync(rig, "add_disk", """{"guest":250,"size_gib":1}""");
        await RunAsync(
            rig,
            "create_container",
            $$"""{"node":"pve2","name":"fresh-ct","template":"{{Template}}","start":true}"""
        );
        // The API's own defaults show that the check has seen the new guests.
        await rig.RunInProxmoxAsync("/nodes/pve2/qemu", ("vmid", "260"), ("name", "plain"), ("scsi0", "local-lvm:1"));

        var recommendations = await HealthScanTests.RunScanAsync(rig.Cluster);

        List<string?> GetKinds(string name) =>
            [
                .. recommendations
                    .Where(recommendation => recommendation.ToString().Contains(name, StringComparison.Ordinal))
                    .Select(recommendation => recommendation.GetProperty("kind").GetString()),
            ];
        Assert.Contains("vm-legacy-cpu", GetKinds("plain"));
        Assert.Contains("vm-no-discard", GetKinds("plain"));
        Assert.Empty(GetKinds("fresh-").Except(["no-backup", "backup-guest-no-job"]));
    }

    private static Task<JsonElement> RunAsync(ToolRig rig, string tool, string args) =>
        rig.RunAsync(tool, JsonElement.Parse(args), confirmed: true);

    private static async Task<string?> GetSettingAsync(ToolRig rig, string guest, string key) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/config")).GetProperty(key).GetString();
}
