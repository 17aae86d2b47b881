using Jarvis.Server.Tests.Backups.Deletion;

namespace Jarvis.Server.Tests.Operations.Provisioning;

public sealed class GuestCopyTests
{
    [Theory]
    [InlineData("pve1/qemu", 100)]
    [InlineData("pve3/lxc", 106)]
    public async Task A_clone_does_not_start_at_boot_and_its_original_still_does(string path, int vmid)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/nodes/{path}/{vmid}/config", ("onboot", "1"));
        var args = new
        {
            guest = vmid,
            name = "copy",
            new_vmid = 140,
        };

        var (_, dryRun) = await rig.CallAsync("clone_guest", args, dryRun: true);
        Assert.Contains(
            "Start at boot",
            $"{dryRun.GetProperty("plan").GetProperty("changes")}",
            StringComparison.Ordinal
        );
        await rig.RunAsync("clone_guest", args, confirmed: true);

        Assert.Equal(
            (true, false),
            (await StartsAtBootAsync(rig, $"{path}/{vmid}"), await StartsAtBootAsync(rig, $"{path}/140"))
        );
    }

    [Theory]
    [InlineData("ip=dhcp", null, true)]
    [InlineData("ip=10.0.0.9/24", null, false)]
    [InlineData("ip=10.0.0.9/24", true, true)]
    public async Task A_VM_from_a_template_with_a_static_address_starts_at_boot_only_on_request(
        string address,
        bool? onboot,
        bool expected
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/900/config", ("onboot", "1"), ("ipconfig0", address));
        Dictionary<string, object> args = new()
        {
            ["template"] = 900,
            ["name"] = "copy",
            ["new_vmid"] = 140,
        };
        if (onboot is { } requested)
        {
            args["onboot"] = requested;
        }

        await rig.RunAsync("create_vm_from_template", args, confirmed: true);

        Assert.Equal(expected, await StartsAtBootAsync(rig, "pve1/qemu/140"));
    }

    [Theory]
    [InlineData("qemu", 100, false, false)]
    [InlineData("qemu", 100, true, false)]
    [InlineData("lxc", 101, false, false)]
    [InlineData("lxc", 101, false, true)]
    public async Task A_restored_guest_starts_at_boot_only_if_its_original_is_gone(
        string type,
        int vmid,
        bool keepsMacAddresses,
        bool isGone
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunInProxmoxAsync("/nodes/pve1/vzdump", ("vmid", $"{vmid}"), ("storage", "nfs"));
        var volume = (await rig.GetFromProxmoxAsync($"/nodes/pve1/storage/nfs/content?content=backup&vmid={vmid}"))
            .EnumerateArray()
            .MaxBy(backup => backup.GetProperty("ctime").GetInt64())
            .GetProperty("volid")
            .GetString();
        if (isGone)
        {
            await rig.RunInProxmoxAsync($"/nodes/pve1/{type}/{vmid}/status/stop");
            await rig.SendToProxmoxAsync(HttpMethod.Delete, $"/nodes/pve1/{type}/{vmid}");
            await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(5));
        }
        else if (keepsMacAddresses)
        {
            await rig.RunAsync("update_guest", new { guest = vmid, name = "renamed" }, confirmed: true);
        }

        var args = new
        {
            volume,
            node = "pve1",
            new_vmid = 140,
            keep_mac_addresses = keepsMacAddresses,
        };
        await rig.RunAsync("restore_backup", args, confirmed: true);

        Assert.Equal(isGone, await StartsAtBootAsync(rig, $"pve1/{type}/140"));
    }

    [Fact]
    public async Task A_deleted_guest_that_was_already_restored_in_Proxmox_comes_back_without_start_at_boot()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("onboot", "1"));
        var deleted = await rig.RunApprovedAsync(new { guest = 105, confirm_name = "spare" });
        var volume = deleted.GetProperty("volume").GetString()!;
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/qemu", ("vmid", "105"), ("archive", volume));

        var run = await rig.RunAsync("restore_deleted_guest", new { id = deleted.GetProperty("id") }, confirmed: true);

        Assert.True(await StartsAtBootAsync(rig, "pve3/qemu/105"));
        Assert.False(await StartsAtBootAsync(rig, $"pve3/qemu/{run.GetProperty("result").GetProperty("vmid")}"));
    }

    private static async Task<bool> StartsAtBootAsync(ToolRig rig, string guest) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/config")).TryGetProperty("onboot", out var value)
        && value.ToString() is "1";
}
