using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

/// <summary>The nightly job has backed up web (100), dns (101) and db (102) to nfs.</summary>
[WithWorkers(WorkerGroups.Backups)]
public sealed class GuestRestoreTests
{
    private const string Tool = "plan_guest_restores";
    private const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";

    [Fact]
    [CoversTools(Tool)]
    public async Task Lost_guests_return_with_their_IDs_and_MAC_addresses_in_start_order()
    {
        await using var rig = await ToolRig.StartAsync();
        Assert.Empty(GetIds(await rig.ReadAsync(Tool), "guests"));
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("startup", "order=0"));
        await BackUpAsync(rig, "pve3", 105, 106);
        var networks = await ReadNetworksAsync(rig, 101, 105, 106);
        await LoseAsync(rig, 101, 105, 106);
        var others = await rig.GetGuestStatesAsync();
        Assert.Equal([101, 105, 106], GetIds(await rig.Cluster.RequestAsync("/api/backups/coverage"), "absentGuests"));

        var plan = await rig.ReadAsync(Tool, new { start = true });

        Assert.Equal(others, await rig.GetGuestStatesAsync());
        Assert.Equal("Restore 3 guests", plan.GetProperty("title").GetString());
        Assert.Equal([105, 101, 106], GetIds(plan, "guests"));
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=101");
        Assert.Equal(
            backups
                .EnumerateArray()
                .MaxBy(backup => backup.GetProperty("ctime").GetInt64())
                .GetProperty("volid")
                .GetString(),
            plan.GetProperty("steps")[1].GetProperty("args").GetProperty("volume").GetString()
        );

        await RunStepsAsync(rig, plan);

        var states = await rig.GetGuestStatesAsync();
        Assert.All([101, 105, 106], vmid => Assert.Contains(" running ", states[vmid], StringComparison.Ordinal));
        Assert.Equal(others, states.Where(guest => others.ContainsKey(guest.Key)).ToDictionary());
        Assert.Equal(networks, await ReadNetworksAsync(rig, 101, 105, 106));
        Assert.Empty(GetIds(await rig.ReadAsync(Tool), "guests"));
        Assert.Empty(GetIds(await rig.Cluster.RequestAsync("/api/backups/coverage"), "absentGuests"));
    }

    [Theory]
    [InlineData("qemu")]
    [InlineData("lxc")]
    public async Task A_guest_whose_ID_is_taken_gets_a_free_one_and_is_restored_only_once(string newGuestType)
    {
        await using var rig = await ToolRig.StartAsync();
        await BackUpAsync(rig, "pve3", 105);
        var networks = await ReadNetworksAsync(rig, 101);
        await LoseAsync(rig, 101, 105);
        (string, string)[] settings = newGuestType is "qemu"
            ? [("name", "new")]
            : [("hostname", "new"), ("ostemplate", Template), ("rootfs", "local-lvm:1"), ("unprivileged", "1")];
        await rig.RunInProxmoxAsync(HttpMethod.Post, $"/nodes/pve2/{newGuestType}", [("vmid", "101"), .. settings]);
        await rig.AdvanceOneMinuteAsync();
        var before = await rig.GetGuestStatesAsync();
        var args = JsonElement.Parse("""{"guests":[101]}""");

        Assert.Contains(101, GetIds(await rig.ReadAsync(Tool), "guests"));

        var plan = await rig.ReadAsync(Tool, args);
        var job = await rig.PlanJobAsync(new { title = "Restore", steps = plan.GetProperty("steps") });
        await RunStepsAsync(rig, plan);

        Assert.StartsWith(
            "Restore the backup of dns (101) ",
            job.ListSteps("summary").Single(),
            StringComparison.Ordinal
        );
        // 105 is free too, but it has backups.
        Assert.Contains("so the guest gets the ID 107", $"{plan.GetProperty("guests")[0]}", StringComparison.Ordinal);
        var after = await rig.GetGuestStatesAsync();
        Assert.Equal(before, after.Where(guest => guest.Key != 107).ToDictionary());
        Assert.Contains(" stopped ", after[107], StringComparison.Ordinal);
        Assert.Equal(networks, await ReadNetworksAsync(rig, 107));
        await rig.AdvanceOneMinuteAsync();
        AssertLeftOut(await rig.ReadAsync(Tool, args), 101, "It exists as dns (107).");
        Assert.Equal([105], GetIds(await rig.Cluster.RequestAsync("/api/backups/coverage"), "absentGuests"));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_bridge_that_the_guests_own_node_does_not_list_only_prevents_the_automatic_start()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("net1", "virtio,bridge=vmbr9"));
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "local"));
        await LoseAsync(rig, 105);

        var plan = await rig.ReadAsync(Tool, new { start = true });

        Assert.Contains(
            "It will not be started: pve3 has no bridge vmbr9",
            $"{Assert.Single(plan.GetProperty("guests").EnumerateArray())}",
            StringComparison.Ordinal
        );
        var volume = plan.GetProperty("steps")[0].GetProperty("args").GetProperty("volume");
        Assert.Contains(
            "may not start on pve3",
            await rig.PlanTextAsync(
                "restore_backup",
                new
                {
                    volume,
                    node = "pve3",
                    start = true,
                }
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Guests_that_cannot_return_are_left_out_with_the_reason()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/104/config", ("net1", "virtio,bridge=vmbr9"));
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve1/qemu", ("vmid", "110"), ("scsi0", "tank:1"));
        await BackUpAsync(rig, "pve1", 110);
        await BackUpAsync(rig, "pve3", 104);
        await rig.RunApprovedAsync(new { guest = 105, confirm_name = "spare" });
        await LoseAsync(rig, 104, 110);

        var plan = await rig.ReadAsync(Tool, JsonElement.Parse("""{"guests":[100,104,105,110,555],"node":"pve2"}"""));

        Assert.Empty(plan.GetProperty("steps").EnumerateArray());
        AssertLeftOut(plan, 100, "It exists as web (100).");
        AssertLeftOut(plan, 104, "pve2 has no bridge vmbr9.");
        AssertLeftOut(plan, 105, "A user deleted it.");
        AssertLeftOut(plan, 110, "scsi0 was on tank, which is not available");
        AssertLeftOut(plan, 555, "No readable storage has a backup");

        var anywhere = await rig.ReadAsync(Tool);
        Assert.Equal([104], GetIds(anywhere, "leftOut"));
        Assert.Equal("pve1", anywhere.GetProperty("guests")[0].GetProperty("node").GetString());
        await RunStepsAsync(rig, await rig.ReadAsync(Tool, new { node = "pve2", storage = "local-lvm" }));
        Assert.StartsWith("pve2 stopped ", (await rig.GetGuestStatesAsync())[110], StringComparison.Ordinal);
        Assert.Contains(
            "no storage nope",
            await rig.GetErrorAsync(Tool, new { storage = "nope" }),
            StringComparison.Ordinal
        );
        Assert.Contains("no node nope", await rig.GetErrorAsync(Tool, new { node = "nope" }), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backup_that_failed_its_verification_is_not_restored()
    {
        await using var rig = await ToolRig.StartAsync();
        await LoseAsync(rig, 101);
        foreach (var vmid in (string[])["101", "555"])
        {
            await rig.FaultAsync(
                "backups-stored",
                "local",
                ("vmid", vmid),
                ("type", "lxc"),
                ("ages", "0.01"),
                ("verification", "failed")
            );
        }

        await rig.AdvanceOneMinuteAsync();

        var plan = await rig.ReadAsync(Tool);

        var step = Assert.Single(plan.GetProperty("steps").EnumerateArray());
        Assert.StartsWith("nfs:", step.GetProperty("args").GetProperty("volume").GetString(), StringComparison.Ordinal);
        Assert.Contains("so an older one is restored", $"{plan.GetProperty("guests")[0]}", StringComparison.Ordinal);
        AssertLeftOut(plan, 555, "None of its backups is usable");
    }

    [Fact]
    public async Task A_dead_node_keeps_its_guests()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("node-off", "pve2");
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view =>
            view.Nodes.Any(node => node is { Name: "pve2", Status: NodeStatus.Offline })
        );

        var plan = await rig.ReadAsync(Tool);

        Assert.Empty(plan.GetProperty("steps").EnumerateArray());
        AssertLeftOut(plan, 102, "pve2 is not online, but still owns the guest and its ID");
        Assert.Contains("pve2/local", $"{plan.GetProperty("unread")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_VM_whose_ISO_image_is_gone_is_restored_without_a_start()
    {
        await using var rig = await ToolRig.StartAsync();
        const string Iso = "local:iso/debian-13.2.0-amd64-netinst.iso";
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("ide2", $"{Iso},media=cdrom"));
        await BackUpAsync(rig, "pve3", 105);
        await LoseAsync(rig, 105);
        await rig.RunInProxmoxAsync(
            HttpMethod.Delete,
            $"/nodes/pve3/storage/local/content/{Uri.EscapeDataString(Iso)}"
        );

        var plan = await rig.ReadAsync(Tool, new { node = "pve3", start = true });
        await RunStepsAsync(rig, plan);

        Assert.Contains(
            "It will not be started: pve3 lacks the ISO image",
            $"{plan.GetProperty("guests")[0]}",
            StringComparison.Ordinal
        );
        Assert.StartsWith("pve3 stopped ", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_VM_is_not_started_on_a_node_without_its_mapped_device()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", ("usb0", "mapping=dongle"));
        await BackUpAsync(rig, "pve3", 105);
        await LoseAsync(rig, 105);

        var anywhere = (await rig.ReadAsync(Tool, new { start = true })).GetProperty("guests")[0];
        var elsewhere = (await rig.ReadAsync(Tool, new { node = "pve2", start = true })).GetProperty("guests")[0];

        Assert.Empty(anywhere.GetProperty("warnings").EnumerateArray());
        Assert.Contains(
            "not be started: pve2 has no device for the mapping dongle",
            $"{elsewhere}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_space_is_added_up_for_all_guests_and_those_beyond_the_limit_remain()
    {
        await using var rig = await ToolRig.StartAsync();
        var vmids = Enumerable.Range(200, JobLimits.MaxSteps + 1).ToArray();
        foreach (var vmid in vmids)
        {
            await rig.RunInProxmoxAsync(
                HttpMethod.Post,
                "/nodes/pve3/qemu",
                ("vmid", $"{vmid}"),
                ("scsi0", "local-lvm:50")
            );
        }

        await BackUpAsync(rig, "pve3", vmids);
        await LoseAsync(rig, vmids);
        // The backups outlast the access token.
        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();

        var plan = await rig.ReadAsync(Tool, new { node = "pve3" });

        Assert.Equal(JobLimits.MaxSteps, plan.GetProperty("steps").GetArrayLength());
        Assert.Equal(vmids[..^1], GetIds(plan, "guests"));
        Assert.Equal([vmids[^1]], GetIds(plan, "remaining"));
        Assert.Collection(
            plan.GetProperty("warnings").EnumerateArray(),
            limit => Assert.EndsWith("for the remaining 1 guest.", limit.GetString(), StringComparison.Ordinal),
            space => Assert.Matches("^pve3/local-lvm has only .* can take up to 1[,.]?0[35]", space.GetString())
        );
    }

    private static List<int> GetIds(JsonElement result, string list) =>
        [.. result.GetProperty(list).EnumerateArray().Select(guest => guest.GetProperty("vmid").GetInt32())];

    private static void AssertLeftOut(JsonElement plan, int vmid, string reason)
    {
        var guest = Assert.Single(plan.GetProperty("leftOut").EnumerateArray(), row =>
            row.GetProperty("vmid").GetInt32() == vmid
        );
        Assert.Contains(reason, guest.GetProperty("reason").GetString(), StringComparison.Ordinal);
    }

    private static Task<JsonElement> RunStepsAsync(ToolRig rig, JsonElement plan) =>
        rig.CompleteJobAsync(new { title = plan.GetProperty("title"), steps = plan.GetProperty("steps") });

    private static Task BackUpAsync(ToolRig rig, string node, params int[] vmids) =>
        rig.RunInProxmoxAsync(
            HttpMethod.Post,
            $"/nodes/{node}/vzdump",
            ("vmid", string.Join(',', vmids)),
            ("storage", "nfs")
        );

    /// <summary>Destroys guests behind Jarvis's back, as a reinstallation does.</summary>
    private static async Task LoseAsync(ToolRig rig, params int[] vmids)
    {
        foreach (var vmid in vmids)
        {
            var path = await GetPathAsync(rig, vmid);
            if (
                (await rig.GetFromProxmoxAsync($"{path}/status/current")).GetProperty("status").GetString() is "running"
            )
            {
                await rig.RunInProxmoxAsync(HttpMethod.Post, $"{path}/status/stop");
            }

            await rig.RunInProxmoxAsync(HttpMethod.Delete, path);
        }

        await rig.AdvanceOneMinuteAsync();
    }

    private static async Task<string> GetPathAsync(ToolRig rig, int vmid)
    {
        var guests = (await rig.GetFromProxmoxAsync("/cluster/resources?type=vm")).EnumerateArray();
        var guest = guests.Single(row => row.GetProperty("vmid").GetInt32() == vmid);
        return $"/nodes/{guest.GetProperty("node")}/{guest.GetProperty("id")}";
    }

    private static async Task<List<string?>> ReadNetworksAsync(ToolRig rig, params int[] vmids)
    {
        List<string?> networks = [];
        foreach (var vmid in vmids)
        {
            var config = await rig.GetFromProxmoxAsync($"{await GetPathAsync(rig, vmid)}/config");
            networks.Add(config.GetProperty("net0").GetString());
        }

        return networks;
    }
}
