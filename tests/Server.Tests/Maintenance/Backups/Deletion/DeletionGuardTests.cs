using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.Platform.Auth;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Maintenance.Backups;

[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Assistant)]
public sealed class DeletionGuardTests
{
    private const string Tool = "delete_guest";
    private static readonly object Spare = new { guest = 105, confirm_name = "spare" };

    [Fact]
    public async Task H21_a_wall_display_an_OAuth_client_and_a_voice_command_cannot_delete_a_guest()
    {
        await using var rig = await DeletionRig.StartAsync();
        var server = rig.Cluster.Server;
        var (_, token) = await WallTokenTests.AddAsync(server, rig.Cluster.Signed, new { name = "Kitchen" });
        var wall = await WallTokenTests.SignInAsync(server, token);
        var client = await OAuthTestClient.RegisterAsync(server);
        var tokens = await client.ConnectAsync(rig.Cluster.Signed.Access, OAuthTestClient.Operator);
        var approval = await rig.RequestAsync(Spare);
        var decision = new { decision = "approve", keyword = DeletionRig.Passphrase };

        (string Bearer, HttpStatusCode Status)[] callers =
        [
            (wall.Access, HttpStatusCode.Forbidden),
            (tokens["access_token"]!, HttpStatusCode.Unauthorized),
        ];
        foreach (var (bearer, status) in callers)
        {
            Assert.Equal(status, (await rig.CallAsync(Tool, Spare, confirmed: true, bearer)).Status);
            Assert.Equal(status, (await rig.DecideAsync(approval, decision, bearer)).Status);
        }

        Assert.Matches("\"error\"|\"isError\":true", await client.CallAsync(tokens, Tool, Spare));
        var speaker = new Caller.Operator
        {
            User = "admin",
            Session = "s1",
            Role = Role.Admin,
        };
        var spoken = await server
            .Services.GetRequiredService<SafetyKernel>()
            .Invoker.InvokeAsync(
                Tool,
                JsonSerializer.SerializeToUtf8Bytes(Spare),
                speaker,
                new Turn(VoiceService.Channel, "c1"),
                ToolRig.Cancellation
            );
        Assert.Equal(VerdictCode.DenyRole, spoken.Verdict.Code);
        Assert.Single((await rig.Cluster.RequestAsync("/api/approvals")).EnumerateArray());
        Assert.True(rig.Exists(105));
    }

    [Fact]
    public async Task A_guest_that_the_policy_protects_during_its_final_backup_is_not_deleted()
    {
        await using var rig = await DeletionRig.StartAsync();
        var policy = JsonNode.Parse(
            (await rig.Cluster.RequestAsync("/api/policy")).GetProperty("policy").GetRawText()
        )!;
        policy["protected"] = new JsonArray(new JsonObject { ["kind"] = "guest", ["id"] = "105" });
        var run = await StartBackupAsync(rig);

        // Without advancing the clock, so that the backup cannot end first.
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Put, "/api/policy", policy);

        response.EnsureSuccessStatusCode();
        var reason = (await rig.FinishAsync(run)).GetProperty("why").GetString();
        Assert.StartsWith("spare (105) was not deleted. spare (105) is protected", reason, StringComparison.Ordinal);
        Assert.EndsWith("turn off its protection in Proxmox.", reason, StringComparison.Ordinal);
        Assert.True(rig.Exists(105));
        Assert.Empty(await rig.ListDeletedAsync());
    }

    [Fact]
    public async Task The_kill_switch_ends_a_deletion_during_its_final_backup()
    {
        await using var rig = await DeletionRig.StartAsync();
        var run = await StartBackupAsync(rig);

        using var response = await rig.Cluster.RequestAsync(
            HttpMethod.Put,
            "/api/monitor/killswitch",
            new { active = true }
        );

        response.EnsureSuccessStatusCode();
        Assert.NotEqual("completed", (await rig.FinishAsync(run)).GetProperty("outcome").GetString());
        await rig.AdvanceOneMinuteAsync();
        Assert.True(rig.Exists(105));
    }

    [Fact]
    public async Task A_later_guest_with_the_ID_does_not_inherit_the_backups()
    {
        await using var rig = await DeletionRig.StartAsync();
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "nfs"));
        var first = (await rig.RunApprovedAsync(Spare)).GetProperty("id");
        await rig.RunAsync("restore_deleted_guest", new { id = first }, confirmed: true);
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal((2, 2), await CountBackupsAsync(rig));

        var second = (await rig.RunApprovedAsync(Spare)).GetProperty("id");
        await rig.RunApprovedAsync(new { id = second }, "delete_final_backup");
        await rig.RunInProxmoxAsync(
            HttpMethod.Post,
            "/nodes/pve3/qemu",
            ("vmid", "105"),
            ("name", "later"),
            ("scsi0", "local-lvm:1")
        );
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal((0, 0), await CountBackupsAsync(rig));

        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "nfs"));
        await rig.Cluster.RestartAsync();
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.Only!, view => view.Header.ObservedAt is not null);
        await rig.AdvanceOneMinuteAsync();
        Assert.Equal((1, 1), await CountBackupsAsync(rig));
    }

    [Fact]
    public async Task A_user_whose_scope_has_the_later_guest_cannot_reach_the_backups()
    {
        await using var rig = await DeletionRig.StartAsync();
        var volume = (await rig.RunApprovedAsync(Spare)).GetProperty("volume").GetString();
        await rig.RunInProxmoxAsync(HttpMethod.Post, "/nodes/pve3/qemu", ("vmid", "105"), ("pool", "prod"));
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

        var (status, listing) = await rig.SendAsync(
            "",
            pat,
            "/api/clusters/lab1/guests/105/backups",
            method: HttpMethod.Get
        );
        var (_, refusal) = await rig.CallAsync("delete_backup", new { volume }, confirmed: true, pat);

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Empty(listing.GetProperty("items").EnumerateArray());
        Assert.StartsWith("There is no volume", refusal.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private static async Task<JsonElement> StartBackupAsync(ToolRig rig)
    {
        var run = await rig.ApproveAsync(await rig.RequestAsync(Spare));
        while (rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests[105].Lock) is not "backup")
        {
            await rig.TickAsync();
        }

        return run;
    }

    /// <summary>Returns the number of backups on the guest's Backups tab, and in its coverage.</summary>
    private static async Task<(int Listed, int Copies)> CountBackupsAsync(ToolRig rig)
    {
        var listing = await rig.WithClockAsync(rig.Cluster.RequestAsync("/api/clusters/lab1/guests/105/backups"));
        var coverage = await rig.WithClockAsync(rig.Cluster.RequestAsync("/api/backups/coverage"));
        var guest = coverage.GetProperty("items").EnumerateArray().Single(g => g.GetProperty("vmid").GetInt32() == 105);
        return (listing.GetProperty("items").GetArrayLength(), guest.GetProperty("copies").GetInt32());
    }
}
