using System.Net;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class GuestConfigToolsTests
{
    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task More_memory_than_the_node_has_gets_a_warning()
    {
        await using var rig = await ToolRig.StartAsync();

        var excessive = await rig.PlanTextAsync("update_guest", new { guest = 104, memory_mib = 4 << 20 });
        var modest = await rig.PlanTextAsync("update_guest", new { guest = 104, memory_mib = 6000 });

        Assert.Contains("of memory, so the VM may not start", excessive, StringComparison.Ordinal);
        Assert.DoesNotContain("may not start", modest, StringComparison.Ordinal);
    }

    [Fact]
    [CoversTools("update_guest")]
    public async Task Settings_are_changed_without_a_snapshot_and_pending_changes_are_listed()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var oldConfig = await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/104/config");

        var answer = await rig.RunAsync(
            "update_guest",
            new
            {
                guest = 104,
                cores = 6,
                name = "builder",
                tags = new[] { "ci", "linux" },
                description = "Builds.",
                onboot = true,
            },
            confirmed: true
        );

        var newConfig = await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/104/config");
        Assert.Equal(
            ("builder", "ci;linux", "Builds.", "6"),
            (
                newConfig.GetProperty("name").GetString(),
                newConfig.GetProperty("tags").GetString(),
                newConfig.GetProperty("description").GetString()!.Trim(),
                newConfig.GetProperty("cores").ToString()
            )
        );
        Assert.Equal(oldConfig.GetProperty("memory").ToString(), newConfig.GetProperty("memory").ToString());
        var report = answer.GetProperty("result");
        Assert.Equal(["cores"], report.GetProperty("waitForNextStart").EnumerateArray().Select(k => k.GetString()));
        var after = await rig.GetGuestStatesAsync();
        Assert.EndsWith(" current", after[104], StringComparison.Ordinal);
        Assert.Equal(before.Where(g => g.Key != 104), after.Where(g => g.Key != 104));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g.Vmid == 104 && g.Name == "builder")
        );
    }

    [Fact]
    public async Task The_plan_shows_each_setting_before_and_after()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        var plan = (
            await rig.CallAsync(
                "update_guest",
                new
                {
                    guest = "spare",
                    memory_mib = 3072,
                    tags = new[] { "lab" },
                }
            )
        ).Answer.GetProperty("approval").GetProperty("plan");

        Assert.Equal(
            ["Memory: 2 → 3 GiB", "Tags:  → lab"],
            plan.GetProperty("changes")
                .EnumerateArray()
                .Select(c =>
                    $"{c.GetProperty("what").GetString()}: {c.GetProperty("before").GetString()} → {c.GetProperty("after").GetString()}"
                )
        );
        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task D21_only_the_declared_settings_can_be_changed()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Key, string Value)[] cases =
        [
            ("args", "\"-chardev socket\""),
            ("hookscript", "\"local:snippets/x\""),
            ("hostpci0", "\"0000:01:00.0\""),
            ("serial0", "\"/dev/ttyS0\""),
            ("lock", "\"backup\""),
            ("skiplock", "true"),
            ("cores", "\"4,args=x\""),
            ("delete", "\"protection\""),
        ];
        foreach (var (key, value) in cases)
        {
            await rig.AssertDeniedAsync(
                HttpStatusCode.BadRequest,
                "DENY_ARGS",
                $$$"""{"tool":"update_guest","args":{"guest":104,"{{{key}}}":{{{value}}}},"confirmed":true}"""
            );
        }
    }

    [Fact]
    public async Task Unchanged_or_invalid_settings_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        string[] cases =
        [
            """{"guest":104}""",
            """{"guest":104,"name":"ci"}""",
            """{"guest":104,"name":"a b\nargs: -x"}""",
            """{"guest":104,"tags":["ok","not;ok"]}""",
            """{"guest":104,"memory_mib":1024,"balloon_mib":2048}""",
            """{"guest":103,"balloon_mib":128}""",
        ];
        foreach (var args in cases)
        {
            await rig.AssertDeniedAsync(
                HttpStatusCode.Conflict,
                "DENY_STATE",
                $$"""{"tool":"update_guest","args":{{args}},"confirmed":true}"""
            );
        }
    }

    [Theory]
    [InlineData(104, "scsi0", "pve3/qemu", "90G")]
    [InlineData(103, "rootfs", "pve2/lxc", "18G")]
    [CoversTools("resize_disk")]
    public async Task Disk_is_resized(int vmid, string disk, string guestPath, string expected)
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();

        await rig.RunAsync(
            "resize_disk",
            new
            {
                guest = vmid,
                disk,
                add_gib = 10,
            },
            confirmed: true
        );

        Assert.Contains(
            $"size={expected}",
            (await rig.GetFromProxmoxAsync($"/nodes/{guestPath}/{vmid}/config")).GetProperty(disk).GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(before.Where(g => g.Key != vmid), (await rig.GetGuestStatesAsync()).Where(g => g.Key != vmid));
    }

    [Fact]
    public async Task On_version_7_a_qcow2_disk_grows_without_a_snapshot_and_not_while_there_is_one()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "three-nodes", Version = "7.4.3" });
        Assert.Contains(
            ".qcow2",
            (await rig.GetFromProxmoxAsync("/nodes/pve1/qemu/100/config")).GetProperty("scsi0").GetString(),
            StringComparison.Ordinal
        );
        var args = new
        {
            guest = 100,
            disk = "scsi0",
            add_gib = 10,
        };

        await rig.RunAsync("resize_disk", args, confirmed: true);

        Assert.Contains(
            "size=42G",
            (await rig.GetFromProxmoxAsync("/nodes/pve1/qemu/100/config")).GetProperty("scsi0").GetString(),
            StringComparison.Ordinal
        );
        Assert.EndsWith(" current", (await rig.GetGuestStatesAsync())[100], StringComparison.Ordinal);

        await rig.RunAsync("create_snapshot", new { guest = 100, name = "one" });
        await rig.AssertDeniedAsync(
            HttpStatusCode.Conflict,
            "DENY_STATE",
            """{"tool":"resize_disk","args":{"guest":100,"disk":"scsi0","add_gib":1},"confirmed":true}"""
        );
    }

    [Fact]
    public async Task Unknown_disk_or_invalid_size_is_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Disk, string Add, HttpStatusCode Status, string Code)[] cases =
        [
            ("scsi9", "1", HttpStatusCode.Conflict, "DENY_STATE"),
            ("ide2", "1", HttpStatusCode.Conflict, "DENY_STATE"),
            ("scsi0", "-1", HttpStatusCode.BadRequest, "DENY_ARGS"),
            ("scsi0", "0", HttpStatusCode.BadRequest, "DENY_ARGS"),
            ("scsi0", "1.5", HttpStatusCode.BadRequest, "DENY_ARGS"),
        ];
        foreach (var (disk, add, status, code) in cases)
        {
            await rig.AssertDeniedAsync(
                status,
                code,
                $$$"""{"tool":"resize_disk","args":{"guest":104,"disk":"{{{disk}}}","add_gib":{{{add}}}},"confirmed":true}"""
            );
        }
    }

    [Fact]
    public async Task Actions_on_a_locked_guest_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig
            .Cluster.Simulators[0]
            .AddFaultAsync(
                "stale-lock",
                "104",
                new Dictionary<string, string> { ["lock"] = "migrate" },
                ToolRig.Cancellation
            );
        string[] cases =
        [
            """{"tool":"backup_guest","args":{"guest":104}}""",
            """{"tool":"update_guest","args":{"guest":104,"onboot":true},"confirmed":true}""",
            """{"tool":"resize_disk","args":{"guest":104,"disk":"scsi0","add_gib":1},"confirmed":true}""",
            """{"tool":"create_snapshot","args":{"guest":104,"name":"one"}}""",
            """{"tool":"stop_vm","args":{"guest":104},"confirmed":true}""",
            """{"tool":"migrate_guest","args":{"guest":104,"target_node":"pve1"},"confirmed":true}""",
            """{"tool":"clone_guest","args":{"guest":104,"name":"copy"},"confirmed":true}""",
        ];
        foreach (var body in cases)
        {
            await rig.AssertDeniedAsync(HttpStatusCode.Conflict, "DENY_STATE", body);
        }
    }

    [Fact]
    public async Task Tags_keep_their_case_only_if_the_datacenter_is_case_sensitive()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.RunAsync("update_guest", new { guest = 105, tags = new[] { "Prod" } }, confirmed: true);
        var partly = await rig.RunAsync(
            "update_guest",
            new
            {
                guest = 105,
                tags = new[] { "PROD" },
                description = "Tagged.",
            },
            confirmed: true
        );
        var changed = partly.GetProperty("result").GetProperty("changed");
        Assert.Equal("description", Assert.Single(changed.EnumerateArray()).GetString());
        await rig.AssertRefusedAsync(
            "update_guest",
            new { guest = 105, tags = new[] { "PROD" } },
            "already has these settings"
        );

        await rig.PutToProxmoxAsync("/cluster/options", ("tag-style", "case-sensitive=1"));
        await rig.AdvanceOneMinuteAsync();
        await rig.RunAsync("update_guest", new { guest = 105, tags = new[] { "Prod", "web" } }, confirmed: true);

        var config = await rig.GetFromProxmoxAsync("/nodes/pve3/qemu/105/config");
        Assert.Equal("Prod;web", config.GetProperty("tags").GetString());
    }

    [Fact]
    public async Task A_resize_fails_if_the_log_says_that_the_file_system_did_not_grow()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("guest-resize-fails", "103");

        var (_, started) = await rig.CallAsync(
            "resize_disk",
            new
            {
                guest = 103,
                disk = "rootfs",
                add_gib = 1,
            },
            confirmed: true,
            respondAsync: true
        );
        var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));

        Assert.Equal("failed", run.GetProperty("outcome").GetString());
        Assert.Contains(
            "by 1 GiB, but not its file system",
            run.GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }
}
