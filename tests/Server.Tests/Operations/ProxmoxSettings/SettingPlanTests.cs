using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Maintenance.Backups;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Operations.ProxmoxSettings.SettingRig;

namespace Jarvis.Server.Tests.Operations.ProxmoxSettings;

[WithWorkers(WorkerGroups.Backups)]
public sealed class SettingPlanTests
{
    private const string Nas = """POST /storage {"storage":"nas","type":"nfs","server":"10.0.0.6","export":"/pve"}""";

    [Fact]
    public async Task A_plan_warns_of_the_backups_that_a_change_of_their_storage_makes_unreachable()
    {
        const string Warning = "2 backups on nas can no longer be restored after this change.";
        await using var rig = await StartAsync();
        await rig.ChangeAsync(
            """POST /storage {"storage":"nas","type":"nfs","server":"10.0.0.6","export":"/pve","content":"backup,iso"}"""
        );
        var whileEmpty = await rig.PlanChangeAsync("DELETE /storage/nas");
        await rig.FaultAsync("backups-stored", "nas", ("ages", "1,2"));

        Assert.DoesNotContain(whileEmpty.ListWarnings(), text => text.Contains("restored", StringComparison.Ordinal));
        Assert.Contains(Warning, (await rig.PlanChangeAsync("DELETE /storage/nas")).ListWarnings());
        Assert.Contains(Warning, (await rig.PlanChangeAsync("""PUT /storage/nas {"disable":true}""")).ListWarnings());
        Assert.Contains(Warning, (await rig.PlanChangeAsync("""PUT /storage/nas {"content":"iso"}""")).ListWarnings());
        Assert.DoesNotContain(
            Warning,
            (await rig.PlanChangeAsync("""PUT /storage/nas {"nodes":"pve1"}""")).ListWarnings()
        );

        await rig.FaultAsync("storage-offline", "nas");
        await rig.Cluster.WaitForViewAsync(rig.Cluster.Clusters.All[0], view =>
            view.Storages.Any(storage => storage is { Name: "nas", Status: not StorageStatus.Available })
        );
        Assert.Contains(
            "Any backups on nas can no longer be restored after this change.",
            (await rig.PlanChangeAsync("DELETE /storage/nas")).ListWarnings()
        );
    }

    [Fact]
    public async Task A_plan_reads_like_a_dialog_of_Proxmox()
    {
        await using var rig = await StartAsync();

        var storage = await rig.PlanChangeAsync(Nas);
        var pool = await rig.PlanChangeAsync("""PUT /pools/prod {"vms":105}""");
        var job = await rig.PlanChangeAsync($"DELETE {BackupJob}");
        var rule = await rig.PlanChangeAsync($$"""POST {{Vm}}/firewall/rules {"type":"in","action":"DROP"}""");

        Assert.Equal("Add the NFS storage nas on all nodes.", storage.GetProperty("summary").GetString());
        Assert.Equal(["ID:  > nas", "Type:  > nfs", "Server:  > 10.0.0.6", "Export:  > /pve"], storage.ListRows());
        Assert.Equal("remove the storage nas", storage.GetProperty("undo").GetString());
        Assert.Equal("Add spare (105) to the pool prod.", pool.GetProperty("summary").GetString());
        Assert.Equal(["Guests: web (100), db (102) > web (100), db (102), spare (105)"], pool.ListRows());
        Assert.Contains("No job will back up web (100), dns (101) and db (102) anymore.", job.ListWarnings());
        Assert.Contains("The firewall of spare (105) is off, so its rules have no effect.", rule.ListWarnings());
        Assert.Contains(rule.ListWarnings(), text =>
            text.StartsWith("The datacenter's firewall is off", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("8", "Datastore.Allocate on /storage")]
    [InlineData("9", "VM.Replicate on /vms/102")]
    public async Task The_removal_of_a_replication_job_needs_its_privilege_before_a_node_is_read(
        string version,
        string lacks
    )
    {
        const string Token = "audit@pve!audit";
        var scenario = new Jarvis.Simulator.SimulatorOptions { Scenario = "three-nodes", Version = version };
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [("Clusters:0:NodeDetails", "false")], scenario: scenario),
        };
        var token = rig
            .Cluster.Simulators[0]
            .RunPveum(
                "pveum user add audit@pve\npveum user token add audit@pve audit --privsep 1\n"
                    + $"pveum acl modify / --roles PVEAuditor --users audit@pve --tokens '{Token}'"
            );
        await File.WriteAllTextAsync(
            rig.Cluster.Server.Services.GetRequiredService<IConfiguration>()["Clusters:0:TokenFile"]!,
            token,
            ToolRig.Cancellation
        );
        await rig.Cluster.RestartAsync();
        var live = rig.Cluster.Clusters.Only!;
        await rig.Cluster.WaitForViewAsync(live, view => view.Header is { Version: not null, ObservedAt: not null });
        await rig.Cluster.EnableSettingFamiliesAsync();

        Assert.Null(live.Current.Node("pve2")!.Version);
        await rig.AssertRefusedAsync("DELETE /cluster/replication/102-0", $"{Token} lacks {lacks}");
    }

    [Fact]
    public async Task A_setting_of_a_container_that_is_only_pending_is_removed()
    {
        const string Config = "/nodes/pve1/lxc/101/config";
        await using var rig = await StartAsync();
        await rig.ChangeAsync($$"""PUT {{Config}} {"tty":4}""");

        await rig.ChangeAsync($$"""PUT {{Config}} {"delete":"tty"}""");

        Assert.False((await rig.GetFromProxmoxAsync(Config)).TryGetProperty("tty", out _));
    }

    [Fact]
    public async Task A_job_deletes_several_rules_from_the_highest_position()
    {
        const string Rules = $"{Vm}/firewall/rules";
        await using var rig = await StartAsync();
        foreach (var port in (int[])[4, 3, 2, 1])
        {
            await rig.ChangeAsync(
                $$"""POST {{Rules}} {"type":"in","action":"DROP","proto":"tcp","dport":"{{port}}"}"""
            );
        }

        var (second, fourth) = (Step($"DELETE {Rules}/1"), Step($"DELETE {Rules}/3"));
        var (_, refusal) = await rig.CallAsync(JobTestSupport.Tool, JobTestSupport.Job(second, fourth));
        Assert.Contains("start with the highest position", $"{refusal}", StringComparison.Ordinal);

        var outcome = await rig.CompleteJobAsync(JobTestSupport.Job(fourth, second));
        Assert.Equal("1 3", await ReadPortsAsync());

        await rig.CompleteJobAsync((await rig.GetReportAsync(outcome)).GetProperty("undo").GetProperty("args"));
        Assert.Equal("1 2 3 4", await ReadPortsAsync());

        async Task<string> ReadPortsAsync() =>
            string.Join(
                ' ',
                (await rig.GetFromProxmoxAsync(Rules)).EnumerateArray().Select(rule => rule.GetProperty("dport"))
            );
    }

    [Fact]
    public async Task A_move_names_the_pool_that_the_guest_leaves()
    {
        await using var rig = await StartAsync();
        await rig.PostToProxmoxAsync("/pools", ("poolid", "media"));

        var plan = await rig.PlanChangeAsync("""PUT /pools/media {"vms":"100,105","allow-move":true}""");

        Assert.Contains("This takes web (100) out of the pool prod.", plan.ListWarnings());
    }

    [Fact]
    public async Task A_refusal_names_its_cause_and_nothing_is_written()
    {
        await using var rig = await StartAsync();
        var policy = JsonSerializer.SerializeToNode(
            (await rig.Cluster.RequestAsync("/api/policy")).GetProperty("policy")
        )!;
        policy["protected"] = JsonNode.Parse("""[{"kind":"storage","name":"old"}]""");
        await rig.RequireAsync(HttpMethod.Put, "/api/policy", policy);
        await rig.PostToProxmoxAsync("/cluster/firewall/aliases", ("name", "admins"), ("cidr", "10.9.0.0/24"));
        await rig.PostToProxmoxAsync("/cluster/firewall/ipset", ("name", "trusted"));
        await rig.PostToProxmoxAsync("/cluster/firewall/ipset/trusted", ("cidr", "dc/admins"));
        await rig.PostToProxmoxAsync("/cluster/firewall/groups", ("group", "hosts"));
        await rig.PostToProxmoxAsync(
            "/cluster/firewall/groups/hosts",
            ("type", "in"),
            ("action", "ACCEPT"),
            ("source", "+dc/trusted")
        );
        await rig.PostToProxmoxAsync("/nodes/pve2/firewall/rules", ("type", "group"), ("action", "hosts"));
        await rig.PostToProxmoxAsync("/cluster/mapping/dir", ("id", "all"), ("map", "node=pve1,path=/mnt/pve/nfs"));
        await rig.PutToProxmoxAsync($"{Vm}/config", ("usb0", "mapping=dongle"));
        await rig.PostToProxmoxAsync(
            "/storage",
            ("storage", "old"),
            ("type", "nfs"),
            ("server", "10.0.0.8"),
            ("export", "/a"),
            ("nodes", "pve1"),
            ("content", "iso,backup"),
            ("disable", "1")
        );
        var before = await rig.GetGuestStatesAsync();
        (string Line, string Reason)[] refused =
        [
            ("""POST /access/users {"userid":"a@pve"}""", "under Datacenter → Permissions"),
            ($"POST {Vm}/status/stop", "start_vm"),
            ("PUT /nosuch", "Jarvis does not allow PUT /nosuch."),
            ("""POST /cluster/backup {"id":"x","schedule":"daily"}""", "Use create_backup_job"),
            ($$"""PUT {{Vm}}/config {"memory":512}""", "Use update_guest."),
            ($$"""PUT {{Vm}}/config {"delete":"unused0"}""", "the parameter “unused0”"),
            ($$"""PUT {{Vm}}/config {"cpulimit":-1}""", "“cpulimit”"),
            ($$"""PUT {{Vm}}/config {"serial0":"/dev/ttyS0"}""", "It must match socket"),
            ($$"""PUT {{Vm}}/config {"cipassword":"hunter2hunter2"}""", "the user types it into the approval"),
            ($$"""PUT {{Vm}}/config {"protection":false}""", "already has these settings"),
            ($$"""PUT {{Vm}}/config {"virtiofs0":"all"}""", "would expose the disks or backups on the storage nfs"),
            ("""PUT /nodes/pve1/qemu/105/config {"protection":true}""", "spare (105) is on pve3, not on pve1."),
            ("""PUT /nodes/*/lxc/105/firewall/options {"enable":true}""", "is /nodes/*/qemu/105"),
            ("""PUT /nodes/*/qemu/*/config {"protection":true}""", "its VMID cannot be *"),
            ("DELETE /storage/nfs", "it is in use by web (100)"),
            ("""PUT /storage/local-lvm {"nodes":"pve1"}""", "it is in use by db (102)"),
            ("""PUT /storage/nfs {"content":"images,rootdir"}""", "it is in use by the backup job"),
            ("""PUT /storage/nfs {"server":"10.6.6.6"}""", "cannot be changed after"),
            ("""PUT /storage/nfs {"options":"credentials=/etc/pve/priv/x"}""", "“options” has a value"),
            ("""POST /storage {"storage":"nas","type":"nfs","server":"a"}""", "needs the parameter “export”"),
            (
                """POST /storage {"storage":"nas","type":"nfs","server":"10.0.0.5","export":"/srv/proxmox/"}""",
                "the storage nfs a second time"
            ),
            (
                """POST /storage {"storage":"vz","type":"dir","path":"/mnt/pve/nfs/dump"}""",
                "the storage nfs a second time"
            ),
            ("""POST /storage {"storage":"etc","type":"dir","path":"/etc/pve"}""", "belongs to the node's system"),
            ("""POST /storage {"storage":"etc","type":"dir","path":"/srv/../etc"}""", "without . or .."),
            ("""POST /storage {"storage":"thin","type":"lvm","vgname":"a","content":"iso"}""", "can be images,rootdir"),
            ("""POST /cluster/mapping/dir {"id":"zfs","map":"node=pve1,path=/tank"}""", "on the storage tank"),
            ("""POST /cluster/mapping/dir {"id":"root","map":"node=pve1,path=/"}""", "needs an absolute path"),
            (
                """POST /storage {"storage":"smb","type":"cifs","server":"a","share":"b","subdir":"/x,ip=10.6.6.6"}""",
                "“subdir”"
            ),
            (
                """POST /storage {"storage":"twin","type":"nfs","server":"10.0.0.8","export":"/a","nodes":"pve2"}""",
                "the storage old a second time"
            ),
            (
                """POST /cluster/mapping/dir {"id":"dump","map":"node=pve1,path=/mnt/pve/old/dump"}""",
                "on the storage old"
            ),
            ("""PUT /storage/local-lvm {"delete":"username"}""", "a login cannot be removed"),
            ("DELETE /storage/old", "old is protected"),
            ("DELETE /cluster/replication/web-0", "has the form 100-0"),
            ("DELETE /cluster/mapping/usb/dongle", "it is in use by spare (105)"),
            ("DELETE /pools/prod", "it still contains web (100) and db (102)"),
            ("""POST /pools {"poolid":"prod"}""", "it already exists"),
            ("""PUT /pools/nosuch {"vms":105}""", "it does not exist. Available: prod."),
            ("""PUT /pools/prod {"vms":999}""", "has no guest 999"),
            ("""POST /cluster/firewall/aliases {"name":"ADMINS","cidr":"0.0.0.0/0"}""", "it already exists"),
            ("""PUT /cluster/firewall/aliases/ADMINS {"cidr":"0.0.0.0/0"}""", "Available: admins."),
            ("""PUT /cluster/firewall/aliases/admins {"cidr":"0.0.0.0/0"}""", "affects the firewall of a node"),
            ("""POST /cluster/firewall/ipset {"name":"management"}""", "affects the firewall of a node"),
            ("DELETE /cluster/firewall/groups/hosts/0", "affects the firewall of a node"),
            ($$"""POST {{Vm}}/firewall/rules {"type":"group","action":"nosuch"}""", "no security group nosuch"),
            ($$"""POST {{Vm}}/firewall/rules {"type":"in","action":"ALLOW"}""", "must be ACCEPT, DROP or REJECT"),
            ($$"""POST {{Vm}}/firewall/rules {"type":"in","action":"DROP","dport":"80:99999"}""", "at most 65535"),
        ];

        foreach (var (line, reason) in refused)
        {
            await rig.AssertRefusedAsync(line, reason);
        }

        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    public async Task No_object_reaches_a_protected_guest()
    {
        await using var rig = await StartAsync();
        await rig.PostToProxmoxAsync("/cluster/firewall/aliases", ("name", "office"), ("cidr", "10.9.0.0/24"));
        await rig.PostToProxmoxAsync("/nodes/pve2/qemu/102/firewall/ipset", ("name", "clients"));
        await rig.PostToProxmoxAsync("/nodes/pve2/qemu/102/firewall/ipset/clients", ("cidr", "dc/office"));
        await rig.PutToProxmoxAsync(
            "/nodes/pve2/qemu/102/config",
            ("tags", "jarvis-protected"),
            ("usb0", "mapping=dongle")
        );
        await rig.AdvanceOneMinuteAsync();
        string[] lines =
        [
            """PUT /nodes/*/qemu/102/config {"cpulimit":1}""",
            """POST /nodes/pve2/qemu/102/firewall/rules {"type":"in","action":"DROP"}""",
            """PUT /pools/prod {"vms":"102","delete":true}""",
            """PUT /pools {"poolid":"prod","vms":"100;102","delete":true}""",
            """PUT /cluster/mapping/usb/dongle {"map":"node=pve2,id=1a86:55d4"}""",
            """PUT /cluster/firewall/aliases/office {"cidr":"0.0.0.0/0"}""",
            "DELETE /cluster/replication/102-0",
        ];

        foreach (var line in lines)
        {
            await rig.AssertRefusedAsync(line, "db (102) is protected");
        }

        var job = JobTestSupport.Job(
            Step("""POST /pools {"poolid":"new"}"""),
            Step("""PUT /pools/new {"vms":102,"allow-move":true}""")
        );
        Assert.Contains(
            "db (102) is protected",
            (await rig.CallAsync("run_job", job)).Answer.ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_object_that_someone_else_has_changed_is_neither_overwritten_nor_undone()
    {
        await using var rig = await StartAsync();
        var undo = (
            await rig.ChangeAsync($$"""POST {{Vm}}/firewall/rules {"type":"in","action":"DROP"}""")
        ).GetProperty("undo");
        var (_, waiting) = await rig.CallAsync(SettingCall.Tool, Arguments($"DELETE {Vm}/firewall/rules/0"));

        await rig.PostToProxmoxAsync($"{Vm}/firewall/rules", ("type", "out"), ("action", "ACCEPT"));

        var answer = await rig.ApproveAsync(waiting.GetProperty("approval"));
        Assert.Contains("The plan has changed, so nothing has run.", answer.ToString(), StringComparison.Ordinal);
        await rig.AssertRefusedAsync(
            undo.GetProperty("args"),
            "the list of firewall rules was changed in the meantime"
        );
        Assert.Equal(2, (await rig.GetFromProxmoxAsync($"{Vm}/firewall/rules")).GetArrayLength());
    }

    [Fact]
    public async Task A_job_cannot_remove_a_rule_whose_position_an_earlier_step_shifts()
    {
        await using var rig = await StartAsync();
        foreach (var action in (string[])["ACCEPT", "DROP", "REJECT"])
        {
            await rig.PostToProxmoxAsync($"{Vm}/firewall/rules", ("type", "in"), ("action", action));
        }

        var job = JobTestSupport.Job(Step($"DELETE {Vm}/firewall/rules/0"), Step($"DELETE {Vm}/firewall/rules/1"));

        Assert.Contains(
            "Step 2: This action cannot be planned",
            (await rig.CallAsync("run_job", job)).Answer.ToString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_job_reads_between_its_changes_but_nothing_that_is_only_for_administrators()
    {
        await using var rig = await StartAsync();
        var job = JobTestSupport.Job(
            Step("""POST /pools {"poolid":"media"}"""),
            ("proxmox_get", new { path = "/pools" }),
            ("proxmox_get", new { path = "/access/users" })
        );

        var report = await rig.GetReportAsync(await rig.RunJobAsync(job));

        Assert.Equal(["completed", "completed", "failed"], report.ListSteps("state"));
        Assert.Contains(
            "media",
            report.GetProperty("steps")[1].GetProperty("result").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_family_is_off_until_it_is_turned_on_and_an_undo_still_runs()
    {
        await using var rig = await ToolRig.StartAsync();

        await rig.AssertRefusedAsync(Nas, "An administrator can turn on \"Storages\"");
        var created = await rig.RunAsync(
            "create_backup_job",
            new
            {
                storage = "nfs",
                schedule = "daily",
                pool = "prod",
            },
            confirmed: true
        );
        await rig.ChangeAsync(created.GetProperty("result").GetProperty("undo").GetProperty("args"));

        Assert.Equal(1, (await rig.GetFromProxmoxAsync("/cluster/backup")).GetArrayLength());
    }

    [Fact]
    public async Task A_write_that_Proxmox_ignores_fails_and_a_missing_schema_refuses()
    {
        await using var rig = await StartAsync();
        await rig.Cluster.Simulators[0].AddFaultAsync("schema-missing", "cluster", null, ToolRig.Cancellation);
        await rig.AssertRefusedAsync(Nas, "schema");

        await using var ignoring = await StartAsync();
        await ignoring.Cluster.Simulators[0].AddFaultAsync("writes-ignored", "*", null, ToolRig.Cancellation);
        foreach (
            var line in (string[])
                [
                    Nas,
                    $$"""PUT {{Vm}}/config {"tablet":false}""",
                    $"DELETE {BackupJob}",
                    """PUT /pools/prod {"vms":105}""",
                ]
        )
        {
            var (_, run) = await ignoring.CallAsync(SettingCall.Tool, Arguments(line), confirmed: true);
            Assert.Equal("failed", (await ignoring.FinishJobAsync(run)).GetProperty("outcome").GetString());
        }
    }

    [Fact]
    public async Task The_undo_of_a_first_password_removes_it()
    {
        await using var rig = await StartAsync();
        var set = Arguments($$"""PUT {{Vm}}/config {"cipassword":true}""");
        set["password"] = "hunter2hunter2";

        var result = await rig.ChangeAsync(set);

        Assert.DoesNotContain("hunter2", result.ToString(), StringComparison.Ordinal);
        await rig.ChangeAsync(result.GetProperty("undo").GetProperty("args"));
        Assert.False((await rig.GetFromProxmoxAsync($"{Vm}/config")).TryGetProperty("cipassword", out _));
    }

    [Fact]
    public async Task A_stored_password_never_goes_to_another_port_and_has_no_undo()
    {
        await using var rig = await StartAsync();
        var add = Arguments(
            """POST /storage {"storage":"pbs","type":"pbs","server":"10.0.0.7","datastore":"a","username":"b@pbs"}"""
        );
        add["password"] = "hunter2hunter2";
        await rig.ChangeAsync(add);

        var (status, _) = await rig.CallAsync(
            SettingCall.Tool,
            Arguments("""PUT /storage/pbs {"port":443}"""),
            confirmed: true
        );

        Assert.NotEqual(HttpStatusCode.OK, status);
        Assert.Equal(
            "hunter2hunter2",
            rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Storages["pbs"].Password)
        );
        Assert.False((await rig.GetFromProxmoxAsync("/storage/pbs")).TryGetProperty("port", out _));
        Assert.Equal(
            JsonValueKind.Null,
            (await rig.PlanChangeAsync("DELETE /storage/pbs")).GetProperty("undo").ValueKind
        );
    }
}
