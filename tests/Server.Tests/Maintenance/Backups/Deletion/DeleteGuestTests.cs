using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[WithWorkers(WorkerGroups.Incidents | WorkerGroups.Assistant)]
public sealed class DeleteGuestTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Tool = "delete_guest";
    private const string SparePath = "/nodes/pve3/qemu/105";
    private const string FilesPath = "/nodes/pve3/lxc/106";
    private static readonly object Spare = new { guest = 105, confirm_name = "spare" };
    private static readonly object Files = new { guest = 106, confirm_name = "files" };

    [Fact]
    [CoversTools(Tool, "get_deleted_guests", "restore_deleted_guest", "delete_final_backup")]
    public async Task A_deleted_guest_is_restored_after_a_restart_and_its_final_backup_can_be_deleted()
    {
        await using var rig = await DeletionRig.StartAsync();
        var network = (await rig.GetFromProxmoxAsync($"{SparePath}/config")).GetProperty("net0").GetString();

        var id = (await rig.RunApprovedAsync(Spare)).GetProperty("id").GetString();

        Assert.False(rig.Exists(105));
        var backup = Assert.Single(await ListBackupsAsync(rig, 105));
        Assert.Equal(1, backup.GetProperty("protected").GetInt32());
        await rig.Cluster.RestartAsync();
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Header.ObservedAt is not null);
        var entry = Assert.Single(
            (await rig.Cluster.RequestAsync("/api/backups/deleted-guests")).GetProperty("items").EnumerateArray()
        );
        Assert.Equal(
            ("spare", "admin", backup.GetProperty("volid").GetString()),
            (
                entry.GetProperty("name").GetString(),
                entry.GetProperty("deletedBy").GetString(),
                entry.GetProperty("volume").GetString()
            )
        );
        Assert.Contains(
            "it is protected",
            await GetRefusalAsync(rig, "delete_backup", new { volume = backup.GetProperty("volid") }),
            StringComparison.Ordinal
        );

        await rig.RunAsync("restore_deleted_guest", new { id }, confirmed: true);

        Assert.Equal(network, (await rig.GetFromProxmoxAsync($"{SparePath}/config")).GetProperty("net0").GetString());
        Assert.Contains(
            "already been restored",
            await GetRefusalAsync(rig, "restore_deleted_guest", new { id }),
            StringComparison.Ordinal
        );

        await rig.RunApprovedAsync(new { id }, "delete_final_backup");

        Assert.Empty(await ListBackupsAsync(rig, 105));
        Assert.Empty(await rig.ListDeletedAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_final_backup_that_was_removed_in_Proxmox_is_listed_as_missing()
    {
        await using var rig = await DeletionRig.StartAsync();
        var volume = (await rig.RunApprovedAsync(Spare)).GetProperty("volume").GetString();
        Assert.False(Assert.Single(await rig.ListDeletedAsync()).GetProperty("isBackupMissing").GetBoolean());

        var path = $"/nodes/pve3/storage/nfs/content/{Uri.EscapeDataString(volume!)}";
        await rig.PutToProxmoxAsync(path, ("protected", "0"));
        await rig.RunInProxmoxAsync(HttpMethod.Delete, path);
        await rig.AdvanceOneMinuteAsync();

        Assert.True(Assert.Single(await rig.ListDeletedAsync()).GetProperty("isBackupMissing").GetBoolean());
    }

    [Theory]
    [InlineData(105, "Spare", "The name does not match. Type spare to delete this guest.")]
    [InlineData(105, "105", "The name does not match. Type spare to delete this guest.")]
    [InlineData(103, "cache", "Cannot delete cache (103): it is not stopped. Shut it down first.")]
    public async Task A_wrong_name_and_a_running_guest_are_refused(int guest, string name, string reason)
    {
        var rig = await shared.GetAsync(DeletionRig.StartAsync);

        Assert.Equal(reason, await GetRefusalAsync(rig, Tool, new { guest, confirm_name = name }));
    }

    [Fact]
    public async Task H21_an_api_key_and_an_mcp_client_can_neither_see_nor_request_it()
    {
        var rig = await shared.GetAsync(DeletionRig.StartAsync);
        var key = await ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            rig.Cluster.Signed.Access,
            new
            {
                name = "script",
                role = "operator",
                ceiling = "yellow",
            }
        );
        var body = JsonSerializer.Serialize(
            new
            {
                tool = Tool,
                args = Spare,
                confirmed = true,
            }
        );

        await rig.AssertDeniedAsync(HttpStatusCode.Forbidden, "DENY_ROLE", body, key);
        var tools = await ApiKeyTests.SendMcpAsync(rig, key);
        var call = await ApiKeyTests.SendMcpAsync(
            rig,
            key,
            "tools/call",
            JsonSerializer.Serialize(new { name = Tool, arguments = Spare })
        );

        Assert.Contains("\"restore_deleted_guest\"", tools, StringComparison.Ordinal);
        Assert.DoesNotContain("\"delete_guest\"", tools, StringComparison.Ordinal);
        Assert.DoesNotContain("\"delete_final_backup\"", tools, StringComparison.Ordinal);
        Assert.Matches("\"error\"|\"isError\":true", call);
        Assert.Empty((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
    }

    [Fact]
    public async Task H21_it_cannot_be_scheduled()
    {
        var rig = await shared.GetAsync(DeletionRig.StartAsync);

        var reason = await GetRefusalAsync(
            rig,
            "create_schedule",
            new
            {
                tool = Tool,
                args = Spare,
                schedule = "0 3 * * *",
            }
        );

        Assert.Contains("cannot be scheduled", reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("delete spare")]
    [InlineData("get rid of spare for good")]
    public async Task The_assistant_links_to_the_dialog(string message)
    {
        var rig = await shared.GetAsync(DeletionRig.StartAsync);

        var answer = await rig.RequireAsync(HttpMethod.Post, "/api/chat", new { message });

        Assert.Contains(
            "[Delete spare (105)…](/c/lab1/guest/105/delete)",
            answer.GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.True(rig.Exists(105));
    }

    [Fact]
    public async Task H23_nothing_is_deleted_if_the_final_backup_fails_or_is_not_found()
    {
        await using var rig = await DeletionRig.StartAsync();
        var simulator = rig.Cluster.Simulators[0];
        (string Fault, string Target, string Reason)[] cases =
        [
            ("backup-fail", "105", "spare (105) was not deleted. The final backup to nfs: the task failed"),
            ("writes-ignored", "pve3", "spare (105) was not deleted. The final backup cannot be found"),
        ];
        foreach (var (kind, target, reason) in cases)
        {
            var fault = await simulator.AddFaultAsync(kind, target, null, ToolRig.Cancellation);

            var run = await rig.FinishAsync(await rig.ApproveAsync(await rig.RequestAsync(Spare)));

            AssertFailed(run, reason);
            await simulator.RemoveFaultAsync(fault, ToolRig.Cancellation);
        }

        Assert.Empty(
            (await rig.GetFromProxmoxAsync("/nodes/pve3/tasks?vmid=105&typefilter=qmdestroy")).EnumerateArray()
        );
        Assert.Empty(await rig.ListDeletedAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_deletion_that_Proxmox_ignores_fails_and_is_not_listed()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.Cluster.Simulators[0].AddFaultAsync("writes-ignored", "pve3", null, ToolRig.Cancellation);

        var approval = await rig.RequestAsync(
            new
            {
                guest = 105,
                confirm_name = "spare",
                final_backup = false,
            }
        );

        AssertFailed(await rig.FinishAsync(await rig.ApproveAsync(approval)), "the guest still exists");
        Assert.Empty(await rig.ListDeletedAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task H22_an_approval_does_not_cover_a_guest_that_was_restored_over_itself_or_started_meanwhile()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/vzdump", ("vmid", "106"), ("storage", "nfs"));
        var volume = Assert.Single(await ListBackupsAsync(rig, 106)).GetProperty("volid").GetString()!;
        var beforeRestore = await rig.RequestAsync(Files);

        await rig.RunInProxmoxAsync(
            HttpMethod.Post,
            "/nodes/pve3/lxc",
            ("vmid", "106"),
            ("ostemplate", volume),
            ("restore", "1"),
            ("force", "1"),
            ("storage", "nfs")
        );

        AssertOutdated(await rig.ApproveAsync(beforeRestore));
        var beforeStart = await rig.RequestAsync(Files);

        await rig.RunInProxmoxAsync(HttpMethod.Post, $"{FilesPath}/status/start");
        await rig.RunInProxmoxAsync(HttpMethod.Post, $"{FilesPath}/status/stop");

        AssertOutdated(await rig.ApproveAsync(beforeStart));
        Assert.True(rig.Exists(106));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("smbios1", "uuid=11111111-2222-4333-8444-555555555555", "It was changed, started or replaced")]
    [InlineData("protection", "1", "Now its protection is turned on")]
    [InlineData("tags", "jarvis-protected", "It was changed, started or replaced")]
    public async Task H22_a_guest_that_changes_during_its_final_backup_is_not_deleted(
        string key,
        string value,
        string reason
    )
    {
        await using var rig = await DeletionRig.StartAsync();
        var simulator = rig.Cluster.Simulators[0].Cluster;
        var run = await rig.ApproveAsync(await rig.RequestAsync(Spare));
        while (simulator.Read(cluster => cluster.Guests[105].Lock) is not "backup")
        {
            await rig.TickAsync();
        }

        // The API refuses changes to a locked guest, but root can edit its file.
        simulator.Read(cluster => cluster.Guests[105].Config[key] = value);

        var ended = await rig.FinishAsync(run);
        AssertFailed(ended, reason);
        AssertFailed(ended, "The protected backup nfs:backup/vzdump-qemu-105-");
        Assert.True(rig.Exists(105));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Protection_locks_and_linked_clones_prevent_it()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("protection", "1"));
        await rig.Cluster.Simulators[0].AddFaultAsync("stale-lock", "106", null, ToolRig.Cancellation);
        await rig.RunInProxmoxAsync(
            HttpMethod.Post,
            "/nodes/pve1/qemu/900/clone",
            ("newid", "120"),
            ("name", "child"),
            ("full", "0")
        );
        await rig.AdvanceOneMinuteAsync();

        Assert.Contains(
            "its protection is turned on",
            await GetRefusalAsync(rig, Tool, Spare),
            StringComparison.Ordinal
        );
        Assert.Contains("it is locked", await GetRefusalAsync(rig, Tool, Files), StringComparison.Ordinal);
        Assert.Contains(
            "linked clones child (120)",
            await GetRefusalAsync(rig, Tool, new { guest = 900, confirm_name = "debian-template" }),
            StringComparison.Ordinal
        );

        await rig.PutToProxmoxAsync($"{SparePath}/config", ("protection", "0"), ("tags", "jarvis-protected"));
        await rig.AdvanceOneMinuteAsync();
        await rig.AssertDeniedAsync(
            HttpStatusCode.Forbidden,
            "DENY_PROTECTED",
            JsonSerializer.Serialize(new { tool = Tool, args = Spare })
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task An_unnamed_guest_is_confirmed_with_its_ID_and_cannot_be_restored_without_a_backup()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync($"{SparePath}/config", ("delete", "name"));

        var entry = await rig.RunApprovedAsync(
            new
            {
                guest = 105,
                confirm_name = "105",
                final_backup = false,
            }
        );

        Assert.False(rig.Exists(105));
        Assert.Empty(await ListBackupsAsync(rig, 105));
        Assert.Contains(
            "without a final backup",
            await GetRefusalAsync(rig, "restore_deleted_guest", new { id = entry.GetProperty("id") }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_plan_lists_what_goes_with_the_guest_and_all_of_it_goes()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve2/qemu/102/status/stop");
        await rig.PutToProxmoxAsync("/nodes/pve2/qemu/102/config", ("scsi1", "local-lvm:4,backup=0"));
        await rig.PostToProxmoxAsync("/cluster/ha/resources", ("sid", "vm:102"), ("state", "stopped"));
        await rig.PostToProxmoxAsync(
            "/cluster/backup",
            ("id", "only-db"),
            ("vmid", "102"),
            ("storage", "nfs"),
            ("schedule", "04:00"),
            ("comment", "only db")
        );
        var key = await ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            rig.Cluster.Signed.Access,
            new
            {
                name = "script",
                role = "operator",
                ceiling = "green",
                grants = new[]
                {
                    new
                    {
                        tool = "stop_vm",
                        targets = new[]
                        {
                            new
                            {
                                cluster = "lab1",
                                kind = "guest",
                                id = "102",
                            },
                        },
                    },
                },
            }
        );
        await rig.RequireAsync(
            HttpMethod.Post,
            "/api/monitor/windows",
            new
            {
                cluster = "lab1",
                target = "guest/102",
                until = rig.Cluster.Server.Time.GetUtcNow().AddHours(10),
            }
        );
        await rig.AdvanceOneMinuteAsync();
        var earlier = (await ListBackupsAsync(rig, 102)).Count;

        var approval = await rig.RequestAsync(new { guest = 102, confirm_name = "db" });

        var plan = approval.GetProperty("plan");
        Assert.Equal(
            [
                "Disk scsi0: deleted",
                "Disk scsi1: deleted",
                "Snapshots: deleted",
                "Backup job “nightly”: continues without this guest",
                "Backup job “only db”: deleted: it has no other guest",
                "Replication job to pve3: deleted",
                "HA resource: deleted",
                "API key grants for this guest: deleted",
                "Maintenance windows: ended",
            ],
            plan.GetProperty("changes")
                .EnumerateArray()
                .Select(row => $"{row.GetProperty("what")}: {row.GetProperty("after")}")
        );
        Assert.Equal(
            [
                "Not in the final backup, and lost for good: 1 snapshot.",
                "Proxmox leaves the replicated disks on pve3. Remove them there.",
                "The final backup also contains what other backups exclude: scsi1. "
                    + "To leave a disk out, detach it on the Hardware tab first.",
                "nfs will have at least N GiB free.",
            ],
            plan.GetWarningTexts()
                .EnumerateArray()
                .Select(warning => Regex.Replace(warning.GetString()!, @"[\d.]+ GiB free", "N GiB free"))
        );

        await rig.WaitForSuccessAsync(await rig.FinishAsync(await rig.ApproveAsync(approval)));

        Assert.Equal(earlier + 1, (await ListBackupsAsync(rig, 102)).Count);
        Assert.Equal(
            "100,101",
            Assert
                .Single((await rig.GetFromProxmoxAsync("/cluster/backup")).EnumerateArray())
                .GetProperty("vmid")
                .GetString()
        );
        Assert.Empty((await rig.GetFromProxmoxAsync("/cluster/replication")).EnumerateArray());
        Assert.DoesNotContain(
            "vm:102",
            (await rig.GetFromProxmoxAsync("/cluster/ha/resources")).ToString(),
            StringComparison.Ordinal
        );

        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve2/qemu", ("vmid", "102"), ("name", "later"));
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve2/qemu/102/status/start");
        await rig.AdvanceOneMinuteAsync();
        var (_, stop) = await rig.CallAsync("stop_vm", new { guest = 102 }, bearer: key, dryRun: true);
        Assert.Equal("NEEDS_HUMAN", stop.GetProperty("verdict").GetString());
        var id = Assert.Single(await rig.ListDeletedAsync()).GetProperty("id");
        Assert.DoesNotContain(
            "so not restored",
            await rig.PlanTextAsync("restore_deleted_guest", new { id }),
            StringComparison.Ordinal
        );
        var restored = await rig.RunAsync("restore_deleted_guest", new { id }, confirmed: true);
        Assert.Equal(107, restored.GetProperty("result").GetProperty("vmid").GetInt32());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_user_with_a_scope_deletes_sees_and_restores_only_the_guests_in_it()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.PutToProxmoxAsync("/pools/prod", ("vms", "106"));
        await rig.AdvanceOneMinuteAsync();
        await rig.RequireAsync(
            HttpMethod.Post,
            "/api/users",
            new
            {
                name = "pat",
                role = "operator",
                password = TestServer.Password,
                scope = new { pools = (string[])["prod"] },
            }
        );
        var pat = (await rig.Cluster.Server.SignInAsync("pat")).Access;
        Assert.Equal("There is no guest 105.", await GetRefusalAsync(rig, Tool, Spare, pat));

        var other = (await rig.RunApprovedAsync(Spare)).GetProperty("id");
        var own = (await rig.RunApprovedAsync(Files, bearer: pat)).GetProperty("id");

        Assert.Equal(106, Assert.Single(await rig.ListDeletedAsync(pat)).GetProperty("vmid").GetInt32());
        Assert.Contains(
            "no entry",
            await GetRefusalAsync(rig, "restore_deleted_guest", new { id = other }, pat),
            StringComparison.Ordinal
        );
        await rig.RunAsync("restore_deleted_guest", new { id = own }, confirmed: true, pat);
        Assert.Equal("prod", rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests[106].Pool));
    }

    private static void AssertFailed(JsonElement run, string reason)
    {
        Assert.True(run.GetProperty("outcome").GetString() is "failed", run.ToString());
        Assert.Contains(reason, run.GetProperty("why").GetString(), StringComparison.Ordinal);
    }

    private static void AssertOutdated(JsonElement refusal) =>
        Assert.Contains("The plan has changed", refusal.ToString(), StringComparison.Ordinal);

    private static async Task<string> GetRefusalAsync(ToolRig rig, string tool, object args, string? bearer = null)
    {
        var (status, answer) = await rig.CallAsync(tool, args, confirmed: true, bearer);
        Assert.True(status >= HttpStatusCode.BadRequest, $"{status} {answer}");
        return answer.GetProperty("detail").GetString()!;
    }

    private static async Task<List<JsonElement>> ListBackupsAsync(ToolRig rig, int vmid) =>
        [
            .. (
                await rig.GetFromProxmoxAsync($"/nodes/pve3/storage/nfs/content?content=backup&vmid={vmid}")
            ).EnumerateArray(),
        ];
}
