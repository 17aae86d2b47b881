using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Backups;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Tests.Maintenance.Backups;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations.Guests;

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

        var (_, dryRun) = await rig.PreviewAsync("clone_guest", args);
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
        var volume = await BackUpAsync(rig, vmid);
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
    [Trait(TestLevel.Name, TestLevel.Full)]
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

    [Theory]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=10.0.0.53/24", false, true)]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=dhcp", false, false)]
    [InlineData("qemu", 100, "virtio,bridge=vmbr0", false, true)]
    public async Task A_restored_copy_starts_without_the_address_name_and_tags_of_its_original(
        string type,
        int vmid,
        string network,
        bool keepsMacAddresses,
        bool isDisconnected
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/nodes/pve1/{type}/{vmid}/config", ("net0", network));
        var original = await ReadConfigAsync(rig, $"pve1/{type}/{vmid}");
        var args = new
        {
            volume = await BackUpAsync(rig, vmid),
            node = "pve1",
            new_vmid = 140,
            keep_mac_addresses = keepsMacAddresses,
            start = true,
        };

        var plan = await rig.PlanTextAsync("restore_backup", args);
        var run = await rig.RunAsync("restore_backup", args, confirmed: true);

        const string Advice = "edit net0 on its Hardware tab and select Connected";
        var copy = await ReadConfigAsync(rig, $"pve1/{type}/140");
        Assert.Equal(isDisconnected, copy.Networks["net0"]["link_down"] is "1");
        Assert.Equal(isDisconnected, plan.Split('\n')[1].Contains(Advice, StringComparison.Ordinal));
        Assert.Equal(isDisconnected, $"{run.GetProperty("result")}".Contains(Advice, StringComparison.Ordinal));
        Assert.Equal($"{original.Name}-copy", copy.Name);
        Assert.Empty(copy.Tags);
        Assert.StartsWith("pve1 running", (await rig.GetGuestStatesAsync())[140], StringComparison.Ordinal);
        Assert.Equal(original.Settings, (await ReadConfigAsync(rig, $"pve1/{type}/{vmid}")).Settings);
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=dhcp,ip6=fd00::53/64", false, true)]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=manual", false, true)]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=dhcp", true, true)]
    public Task A_restored_copy_with_another_network_setting_starts_in_the_same_way(
        string type,
        int vmid,
        string network,
        bool keepsMacAddresses,
        bool isDisconnected
    ) =>
        A_restored_copy_starts_without_the_address_name_and_tags_of_its_original(
            type,
            vmid,
            network,
            keepsMacAddresses,
            isDisconnected
        );

    [Theory]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=10.0.0.53/24", false)]
    [InlineData("lxc", 101, "name=eth0,bridge=vmbr0,ip=10.0.0.53/24", true)]
    [InlineData("qemu", 100, "virtio,bridge=vmbr0", false)]
    public async Task The_restore_request_alone_disconnects_a_copy(
        string type,
        int vmid,
        string network,
        bool keepsMacAddresses
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"/nodes/pve1/{type}/{vmid}/config", ("net0", network), ("onboot", "1"));
        var original = await ReadConfigAsync(rig, $"pve1/{type}/{vmid}");
        var isVm = type is "qemu";
        var settings = BackupTools.CreateRestoreSettings((await BackUpAsync(rig, vmid))!, !isVm);
        settings["vmid"] = "140";
        settings["storage"] = "local-lvm";
        if (!keepsMacAddresses)
        {
            settings["unique"] = "1";
        }

        var plan = GuestCopies.PlanBesideOriginal("original", original, isVm, keepsMacAddresses);
        GuestCopies.AddRestoreSettings(plan.Edits, original, isVm, settings);
        await rig.RunInProxmoxAsync(
            $"/nodes/pve1/{type}",
            [.. settings.Select(setting => (setting.Key, setting.Value))]
        );

        var copy = await ReadConfigAsync(rig, $"pve1/{type}/140");
        var (before, after) = (GuestNic.From(original.Settings)[0], GuestNic.From(copy.Settings)[0]);
        Assert.Equal((false, false, "vmbr0"), (after.IsConnected, copy.OnBoot, after.Bridge));
        Assert.NotNull(after.Mac);
        Assert.Equal(keepsMacAddresses, before.Mac == after.Mac);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lost_guest_comes_back_as_it_was_unless_its_address_has_a_new_owner(bool isTaken)
    {
        const string Network = "name=eth0,bridge=vmbr0,ip=10.0.0.53/24";
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/lxc/101/config", ("net0", Network));
        var volume = await BackUpAsync(rig, 101);
        await rig.RunInProxmoxAsync("/nodes/pve1/lxc/101/status/stop");
        await rig.SendToProxmoxAsync(HttpMethod.Delete, "/nodes/pve1/lxc/101");
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(1), TimeSpan.FromSeconds(5));
        if (isTaken)
        {
            await rig.PutToProxmoxAsync("/nodes/pve2/lxc/103/config", ("net0", Network));
        }

        var args = new
        {
            volume,
            node = "pve1",
            new_vmid = 101,
        };
        var plan = await rig.PlanTextAsync("restore_backup", args);
        await rig.RunAsync("restore_backup", args, confirmed: true);

        var restored = await ReadConfigAsync(rig, "pve1/lxc/101");
        Assert.Equal(isTaken, plan.Contains("10.0.0.53 belongs to cache (103)", StringComparison.Ordinal));
        Assert.Equal(isTaken, restored.Networks["net0"]["link_down"] is "1");
        Assert.Equal(("dns", 2, true), (restored.Name, restored.Tags.Count, restored.OnBoot));
    }

    [Fact]
    public async Task A_clone_is_disconnected_and_has_neither_the_tags_nor_the_name_of_its_original()
    {
        await using var rig = await ToolRig.StartAsync();

        await rig.AssertRefusedAsync(
            "clone_guest",
            new { guest = 100, name = "web" },
            "web (100) already has this name"
        );
        var run = await rig.RunAsync("clone_guest", new { guest = 100, name = "web2" }, confirmed: true);

        var result = run.GetProperty("result");
        var copy = await ReadConfigAsync(rig, $"pve1/qemu/{result.GetProperty("vmid")}");
        Assert.Equal("1", copy.Networks["net0"]["link_down"]);
        Assert.Empty(copy.Tags);
        Assert.Contains("select Connected", result.GetProperty("nextStep").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("clone_guest")]
    [InlineData("restore_backup")]
    public async Task A_copy_is_separated_from_its_original_if_Jarvis_restarts_during_its_task(string tool)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/100/config", ("onboot", "1"), ("tags", "prod"));
        var original = await ReadConfigAsync(rig, "pve1/qemu/100");

        var outcome = Assert.IsType<ToolOutcome.Completed>(await RestartDuringCopyAsync(rig, tool));

        Assert.Contains("separated it from its original", outcome.Output.Text, StringComparison.Ordinal);
        var copy = await ReadConfigAsync(rig, "pve1/qemu/140");
        Assert.Equal(("1", false, 0), (copy.Networks["net0"]["link_down"], copy.OnBoot, copy.Tags.Count));
        Assert.Equal(original.Settings, (await ReadConfigAsync(rig, "pve1/qemu/100")).Settings);
    }

    [Theory]
    [InlineData("clone_guest", "ipconfig0", "ip=10.0.0.77/24")]
    [InlineData("restore_backup", "net0", "virtio,bridge=vmbr0")]
    public async Task An_interrupted_copy_keeps_the_network_and_tags_that_a_user_has_set(
        string tool,
        string key,
        string value
    )
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/100/config", ("ipconfig0", "ip=10.0.0.9/24"), ("tags", "prod"));

        var outcome = await RestartDuringCopyAsync(rig, tool, () =>
            rig.PutToProxmoxAsync("/nodes/pve1/qemu/140/config", (key, value), ("tags", "staging"))
        );

        Assert.IsType<ToolOutcome.Completed>(outcome);
        var copy = await ReadConfigAsync(rig, "pve1/qemu/140");
        Assert.True(GuestNic.From(copy.Settings)[0].IsConnected);
        Assert.Equal("staging", Assert.Single(copy.Tags));
    }

    [Fact]
    public async Task An_interrupted_clone_that_a_user_has_started_is_reported_and_stays_connected()
    {
        await using var rig = await ToolRig.StartAsync();

        var outcome = await RestartDuringCopyAsync(rig, "clone_guest", () =>
            rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve1/qemu/140/status/start")
        );

        Assert.Contains(
            "may still have the address",
            Assert.IsType<ToolOutcome.Failed>(outcome).Why,
            StringComparison.Ordinal
        );
        var copy = await ReadConfigAsync(rig, "pve1/qemu/140");
        Assert.True(GuestNic.From(copy.Settings)[0].IsConnected);
    }

    [Fact]
    public async Task Only_the_first_clone_of_a_template_is_connected_with_its_static_address()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve1/qemu/900/config", ("ipconfig0", "ip=10.0.0.9/24"));
        List<string?> links = [];

        foreach (var name in (string[])["first", "second"])
        {
            var run = await rig.RunAsync("clone_guest", new { guest = 900, name }, confirmed: true);
            var clone = await ReadConfigAsync(rig, $"pve1/qemu/{run.GetProperty("result").GetProperty("vmid")}");
            links.Add(clone.Networks["net0"]["link_down"]);
        }

        Assert.Equal([null, "1"], links);
    }

    /// <summary>Copies VM 100 to 140. A user's action comes after the task has ended, and before Jarvis is back.</summary>
    private static async Task<ToolOutcome?> RestartDuringCopyAsync(
        ToolRig rig,
        string tool,
        Func<Task>? userAction = null
    )
    {
        var args = new Dictionary<string, object?> { ["new_vmid"] = 140 };
        if (tool is "clone_guest")
        {
            (args["guest"], args["name"]) = (100, "copy");
        }
        else
        {
            (args["volume"], args["node"]) = (await BackUpAsync(rig, 100), "pve1");
        }

        var (_, started) = await rig.CallAsync(tool, args, confirmed: true, respondAsync: true);
        var runId = started.GetProperty("auditId").GetString()!;
        while (!GetInvoker(rig).ListRunning().Any(run => run.Upid is not null))
        {
            Assert.IsType<ToolOutcome.Running>(GetInvoker(rig).Find(runId));
            await rig.TickAsync();
        }

        await rig.Cluster.RestartAsync(async () =>
        {
            if (userAction is not null)
            {
                await WaitForTaskAsync();
                await userAction();
            }
        });
        await WaitForTaskAsync();
        return GetInvoker(rig).Find(runId);

        Task WaitForTaskAsync() =>
            rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(5));
    }

    private static ToolInvoker GetInvoker(ToolRig rig) =>
        rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>().Invoker;

    private static async Task<GuestConfig> ReadConfigAsync(ToolRig rig, string guest) =>
        GuestConfig.FromJson(await rig.GetFromProxmoxAsync($"/nodes/{guest}/config"));

    private static async Task<string?> BackUpAsync(ToolRig rig, int vmid)
    {
        await rig.RunInProxmoxAsync("/nodes/pve1/vzdump", ("vmid", $"{vmid}"), ("storage", "nfs"));
        return (await rig.GetFromProxmoxAsync($"/nodes/pve1/storage/nfs/content?content=backup&vmid={vmid}"))
            .EnumerateArray()
            .MaxBy(backup => backup.GetProperty("ctime").GetInt64())
            .GetProperty("volid")
            .GetString();
    }

    private static async Task<bool> StartsAtBootAsync(ToolRig rig, string guest) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/config")).TryGetProperty("onboot", out var value)
        && value.ToString() is "1";
}
