using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

public sealed class BackupToolsTests
{
    [Theory]
    [InlineData(101, "snapshot", "nfs", "running")]
    [InlineData(103, "stop", "local", "running")]
    [InlineData(105, "suspend", "nfs", "stopped")]
    [CoversTools("backup_guest")]
    public async Task Backup_is_created_and_the_guest_is_unchanged(int vmid, string mode, string storage, string status)
    {
        await using var rig = await ToolRig.StartAsync();
        var (guestStates, before) = (await rig.GetGuestStatesAsync(), await ListBackupsAsync(rig, vmid, storage));

        await rig.RunAsync(
            "backup_guest",
            new
            {
                guest = vmid,
                storage,
                mode,
            },
            confirmed: true
        );

        Assert.Single((await ListBackupsAsync(rig, vmid, storage)).Except(before));
        Assert.Equal(guestStates, await rig.GetGuestStatesAsync());
        Assert.Contains($" {status} ", guestStates[vmid], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Read_requests_are_served_while_a_long_task_runs()
    {
        await using var rig = await ToolRig.StartAsync();
        var time = rig.Cluster.Server.Time;
        var backup = rig.RunAsync("backup_guest", new { guest = 104 });
        for (var startedAt = time.GetUtcNow(); time.GetUtcNow() - startedAt < TimeSpan.FromSeconds(70); )
        {
            await time.WaitUntilIdleAsync();
        }

        using var answer = await rig.Cluster.RequestAsync(HttpMethod.Get, "/api/clusters/lab1/guests/104/backups");

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.False(backup.IsCompleted, "The backup should still be running.");
        await backup;
    }

    [Theory]
    [InlineData("snapshot", HttpStatusCode.OK, "yellow")]
    [InlineData("suspend", HttpStatusCode.Accepted, "red")]
    [InlineData("stop", HttpStatusCode.Accepted, "red")]
    public async Task Backup_that_interrupts_the_guest_needs_approval(string mode, HttpStatusCode status, string tier)
    {
        await using var rig = await ToolRig.StartAsync();
        var (actualStatus, answer) = await rig.CallAsync("backup_guest", new { guest = 104, mode });

        Assert.True(status == actualStatus, answer.ToString());
        if (tier != "red")
        {
            return;
        }

        var plan = answer.GetProperty("approval").GetProperty("plan");
        Assert.Equal(
            ("red", "interrupts"),
            (plan.GetProperty("tier").GetString(), plan.GetProperty("targets")[0].GetProperty("effect").GetString())
        );
        Assert.Contains(" to nfs", plan.GetProperty("summary").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("102", "nfs", null)]
    [InlineData("101", "nfs", 777)]
    [CoversTools("restore_backup")]
    public async Task Restore_creates_a_new_guest_and_leaves_the_original_unchanged(
        string sourceVmid,
        string storage,
        int? newVmid
    )
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await rig.GetGuestStatesAsync();
        var volume = (
            await ListBackupsAsync(
                rig,
                int.Parse(sourceVmid, System.Globalization.CultureInfo.InvariantCulture),
                storage
            )
        )[0];

        var answer = await rig.RunAsync(
            "restore_backup",
            newVmid is null
                ? new
                {
                    volume,
                    node = "pve1",
                    storage = "local-lvm",
                }
                : (object)
                    new
                    {
                        volume,
                        node = "pve1",
                        new_vmid = newVmid,
                    },
            confirmed: true
        );

        var after = await rig.GetGuestStatesAsync();
        var restoredVmid = Assert.Single(after.Keys.Except(before.Keys));
        Assert.Equal(newVmid ?? 107, restoredVmid);
        Assert.Contains($"\"vmid\":{restoredVmid}", answer.GetProperty("result").ToString(), StringComparison.Ordinal);
        Assert.StartsWith("pve1 stopped ", after[restoredVmid], StringComparison.Ordinal);
        Assert.Equal(before, after.Where(g => g.Key != restoredVmid));
        Assert.NotNull(rig.Cluster.Clusters.All[0].Current.Guest(restoredVmid));
    }

    [Fact]
    [CoversTools("delete_backup")]
    public async Task Deleting_the_newest_backup_adds_a_warning()
    {
        await using var rig = await ToolRig.StartAsync();
        var guestStates = await rig.GetGuestStatesAsync();
        var all = await ListBackupsAsync(rig, 102, "nfs");
        Assert.Equal(2, all.Count);

        Assert.DoesNotContain(
            "newest",
            (await PlanAsync(rig, new { volume = all[1] })).ToString(),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "This is the newest backup of db (102); the next newest is from 2026-",
            (await PlanAsync(rig, new { volume = all[0] })).GetWarningTexts()[0].GetString(),
            StringComparison.Ordinal
        );

        await rig.RunAsync("delete_backup", new { volume = all[1] }, confirmed: true);
        Assert.Equal([all[0]], await ListBackupsAsync(rig, 102, "nfs"));
        Assert.Contains(
            "there is no other",
            (await PlanAsync(rig, new { volume = all[0] })).GetWarningTexts()[0].GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal(guestStates, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task Backup_of_a_protected_guest_is_protected()
    {
        await using var rig = await ToolRig.StartAsync();
        var volume = (await ListBackupsAsync(rig, 102, "nfs"))[1];
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("tags", "jarvis-protected"));
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], v =>
            v.Guests.Any(g => g.Vmid == 102 && g.Tags.Contains("jarvis-protected"))
        );

        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_PROTECTED",
            JsonSerializer.Serialize(
                new
                {
                    tool = "delete_backup",
                    args = new { volume },
                    confirmed = true,
                }
            )
        );
        Assert.Contains(volume, await ListBackupsAsync(rig, 102, "nfs"));
    }

    [Fact]
    public async Task Backups_on_a_protected_storage_are_protected()
    {
        await using var rig = await ToolRig.StartAsync();
        var volume = (await ListBackupsAsync(rig, 102, "nfs"))[1];
        var body = JsonSerializer.Serialize(
            new
            {
                tool = "delete_backup",
                args = new { volume },
                confirmed = true,
            }
        );
        await PolicyTests.SetAsync(rig, p =>
            p["protected"] = new System.Text.Json.Nodes.JsonArray(
                new System.Text.Json.Nodes.JsonObject { ["kind"] = "storage", ["name"] = "nfs" }
            )
        );

        await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_PROTECTED", body);
        Assert.Contains(volume, await ListBackupsAsync(rig, 102, "nfs"));
    }

    [Fact]
    public async Task Invalid_backup_restore_and_delete_requests_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        var before = await ListBackupsAsync(rig, 102, "nfs");
        (string Body, HttpStatusCode Status, string Code)[] cases =
        [
            (
                """{"tool":"restore_backup","args":{"volume":"$","node":"pve1","new_vmid":105},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"restore_backup","args":{"volume":"$","node":"pve1","storage":"local"},"confirmed":true}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
            (
                """{"tool":"restore_backup","args":{"volume":"$","node":"pve9"},"confirmed":true}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                """{"tool":"restore_backup","args":{"volume":"nfs:backup/nothing.vma","node":"pve1"},"confirmed":true}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                """{"tool":"restore_backup","args":{"volume":"$","node":"pve1","force":true},"confirmed":true}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                """{"tool":"delete_backup","args":{"volume":"local-lvm:vm-102-disk-0"},"confirmed":true}""",
                HttpStatusCode.BadRequest,
                "DENY_ARGS"
            ),
            (
                """{"tool":"backup_guest","args":{"guest":102,"storage":"local-lvm"}}""",
                HttpStatusCode.Conflict,
                "DENY_STATE"
            ),
        ];
        foreach (var (body, status, code) in cases)
        {
            await rig.AssertDeniedAsync(status, code, body.Replace("$", before[0], StringComparison.Ordinal));
        }

        Assert.Equal(before, await ListBackupsAsync(rig, 102, "nfs"));
    }

    private static async Task<JsonElement> PlanAsync(ToolRig rig, object args) =>
        (await rig.PreviewAsync("delete_backup", args)).Answer.GetProperty("plan");

    /// <summary>Lists a guest's backups directly from the simulator, newest first.</summary>
    private static async Task<IReadOnlyList<string>> ListBackupsAsync(ToolRig rig, int vmid, string storage)
    {
        var node = (await rig.GetGuestStatesAsync())[vmid].Split(' ')[0];
        return
        [
            .. (await rig.GetFromProxmoxAsync($"/nodes/{node}/storage/{storage}/content?content=backup&vmid={vmid}"))
                .EnumerateArray()
                .OrderByDescending(v => v.GetProperty("ctime").GetInt64())
                .Select(v => v.GetProperty("volid").GetString()!),
        ];
    }
}
