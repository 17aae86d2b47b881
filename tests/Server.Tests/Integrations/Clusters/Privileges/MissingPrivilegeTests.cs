using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Gate.Hosting;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class MissingPrivilegeTests
{
    [Fact]
    public async Task REST_chat_and_MCP_name_the_missing_privilege_and_the_command_grants_it()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, host.RunPveum(DocumentedCommands.Get("monitor", "9")));
        var key = await ApiKeyTests.AddAsync(
            rig.Cluster.Server,
            rig.Cluster.Signed.Access,
            new
            {
                name = "client",
                role = "operator",
                ceiling = "yellow",
            }
        );

        var rest = await rig.GetErrorAsync("start_vm", new { guest = 105 });
        var (_, chat) = await rig.SendAsync(
            JsonSerializer.Serialize(new { message = "start vm 105" }),
            path: "/api/chat"
        );
        var mcp = await rig.WithClockAsync(
            ApiKeyTests.SendMcpAsync(rig, key, "tools/call", """{"name":"start_vm","arguments":{"guest":105}}""")
        );

        var command = rest.Split('`')[1];
        Assert.Contains(command, chat.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.All([rest, chat.GetProperty("text").GetString(), mcp], text =>
        {
            Assert.Contains("jarvis@pve!jarvis lacks VM.PowerMgmt on /vms/105", text, StringComparison.Ordinal);
            Assert.Contains("--roles Jarvis-VM.PowerMgmt --users jarvis@pve --tokens", text, StringComparison.Ordinal);
        });

        host.RunPveum(command);
        await rig.RunAsync("start_vm", new { guest = 105 });

        Assert.StartsWith("pve3 running", (await rig.GetGuestStatesAsync())[105], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_privilege_is_named_before_the_approval_with_a_grant_on_the_one_storage()
    {
        await using var rig = new ToolRig { Cluster = await ClusterRig.StartAsync() };
        var host = await rig.Cluster.SimulateAsync(1);
        await rig.Cluster.AddAsync("lab", host, host.RunPveum(DocumentedCommands.Get("manage", "9")));
        var args = new
        {
            storage = "local",
            schedule = "21:00",
            guests = (int[])[104],
        };

        var (status, refusal) = await rig.CallAsync("create_backup_job", args);

        Assert.Equal((HttpStatusCode.Conflict, "missingPrivilege"), (status, refusal.GetProperty("cause").GetString()));
        var command = refusal.GetProperty("detail").GetString()!.Split('`')[1];
        Assert.Contains("pveum acl modify /storage/local ", command, StringComparison.Ordinal);
        Assert.DoesNotContain("pveum acl modify / ", command, StringComparison.Ordinal);
        host.RunPveum(command);
        await rig.RunAsync("create_backup_job", args, confirmed: true);
    }

    [Fact]
    public async Task A_denial_inside_a_task_names_the_missing_privilege()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.FaultAsync("backup-fail", "103", ("error", "Permission check failed (/vms/103, VM.Backup)"));

        var (_, started) = await rig.CallAsync(
            "backup_guest",
            new { guest = 103, storage = "nfs" },
            respondAsync: true
        );
        var ended = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(5));

        Assert.Matches(
            "lacks VM.Backup on /vms/103.*pveum role add Jarvis-VM.Backup",
            ended.GetProperty("why").GetString()
        );
        Assert.StartsWith(
            "pveum role add Jarvis-VM.Backup",
            ended.GetProperty("commands")[0].GetString(),
            StringComparison.Ordinal
        );
    }
}
