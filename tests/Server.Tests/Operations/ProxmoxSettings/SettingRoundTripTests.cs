using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Automation.Jobs;
using static Jarvis.Server.Tests.Operations.ProxmoxSettings.SettingRig;

namespace Jarvis.Server.Tests.Operations.ProxmoxSettings;

/// <summary>Applies, reads back and undoes every row of the table.</summary>
public sealed class SettingRoundTripTests
{
    /// <summary>Each list is applied in order, and then undone in reverse.</summary>
    private static readonly Dictionary<string, string[]> Changes = new()
    {
        ["options"] =
        [
            $$"""PUT {{Vm}}/config {"protection":true,"cpulimit":1.5,"tablet":false,"serial1":"socket","hotplug":"usb,disk"}""",
            $$"""PUT {{Vm}}/config {"delete":"cpulimit,serial1","protection":false}""",
            $$"""PUT {{Vm}}/config {"ciuser":"ops","sshkeys":"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5 ops@lab"}""",
            $$"""PUT {{Vm}}/config {"delete":"sshkeys"}""",
            $$"""PUT {{Container}}/config {"nameserver":"10.0.0.2,10.0.0.1","timezone":"host"}""",
        ],
        ["pools"] =
        [
            """POST /pools {"poolid":"media","comment":"Films"}""",
            """POST /pools {"poolid":"media/tv"}""",
            """PUT /pools/media {"vms":[105,106],"storage":"nfs","comment":""}""",
            """PUT /pools {"poolid":"media/tv","vms":"102","allow-move":true}""",
            """PUT /pools {"poolid":"media/tv","vms":102,"delete":true}""",
            """DELETE /pools {"poolid":"media/tv"}""",
            """PUT /pools/media {"vms":"105,106","storage":"nfs","delete":1}""",
            "DELETE /pools/media",
        ],
        ["mappings"] =
        [
            """POST /cluster/mapping/dir {"id":"films","map":["node=pve1,path=/tank/films","node=pve3,path=/srv/films"]}""",
            """PUT /cluster/mapping/dir/films {"description":"Films"}""",
            $$"""PUT {{Vm}}/config {"virtiofs0":"films"}""",
            $$"""PUT {{Vm}}/config {"delete":"virtiofs0"}""",
            "DELETE /cluster/mapping/dir/films",
            """POST /cluster/mapping/usb {"id":"stick","map":"node=pve1,id=1a86:55d4"}""",
            """PUT /cluster/mapping/usb/stick {"map":["node=pve1,id=1a86:55d4","node=pve3,id=1a86:55d4"]}""",
            "DELETE /cluster/mapping/usb/stick",
            """POST /cluster/mapping/pci {"id":"card","map":"node=pve1,id=10de:2504,path=0000:01:00.0"}""",
            """PUT /cluster/mapping/pci/card {"mdev":true}""",
            "DELETE /cluster/mapping/pci/card",
        ],
        ["storages"] =
        [
            """POST /storage {"storage":"nas","type":"nfs","server":"10.0.0.6","export":"/pve","content":"iso,backup"}""",
            """PUT /storage/nas {"nodes":"pve2,pve1","prune-backups":"keep-last=3","options":"vers=4.2"}""",
            """PUT /storage/nas {"disable":true}""",
            "DELETE /storage/nas",
            """POST /storage {"storage":"usb","type":"dir","path":"/mnt/usb/","nodes":"pve2"}""",
            """PUT /storage/usb {"delete":"nodes"}""",
            "DELETE /storage/usb",
        ],
        ["VM firewall"] =
        [
            $$"""PUT {{Vm}}/firewall/options {"enable":true,"dhcp":false}""",
            .. Firewall($"{Vm}/firewall", "rules"),
        ],
        ["container firewall"] =
        [
            $$"""PUT {{Container}}/firewall/options {"policy_in":"REJECT"}""",
            .. Firewall($"{Container}/firewall", "rules"),
        ],
        ["shared firewall"] =
        [
            """POST /cluster/firewall/groups {"group":"web","comment":"Web servers"}""",
            .. Firewall("/cluster/firewall", "groups/web"),
            "DELETE /cluster/firewall/groups/web/0",
            "DELETE /cluster/firewall/groups/web/0",
            "DELETE /cluster/firewall/groups/web",
        ],
        ["jobs"] = [$"DELETE {BackupJob}", "DELETE /cluster/replication/102-0"],
    };

    public static TheoryData<string> Families => [.. Changes.Keys];

    [Fact]
    public void The_changes_cover_every_row_and_method()
    {
        var covered = Changes
            .Values.SelectMany(lines => lines)
            .Select(line => SettingCall.FromArguments(Arguments(line))!);
        var listed =
            from row in SettingTable.Objects
            from method in row.Methods.Except([SettingObject.PostAsUndo])
            select (row.Item.Text, method);

        Assert.Empty(listed.Except(covered.Select(call => (call.Object.Item.Text, call.Method))));
    }

    [Theory]
    [MemberData(nameof(Families))]
    public async Task Each_change_is_verified_and_its_undo_restores_the_configuration(string family)
    {
        await using var rig = await StartAsync();
        Stack<(string Line, string Before, JsonElement Undo)> done = [];
        foreach (var line in Changes[family])
        {
            var before = await ReadAsync(rig, line);
            var undo = (await rig.ChangeAsync(line)).GetProperty("undo");
            Assert.True(undo.ValueKind is JsonValueKind.Object, $"{line} has no undo");
            Assert.NotEqual(before, await ReadAsync(rig, line));
            done.Push((line, before, undo.GetProperty("args")));
        }

        foreach (var (line, before, undo) in done)
        {
            await rig.ChangeAsync(undo);
            Assert.Equal($"{line}\n{before}", $"{line}\n{await ReadAsync(rig, line)}");
        }

        // A storage that was removed on purpose is no problem.
        Assert.DoesNotContain(rig.Cluster.Clusters.Only!.Current.View.Storages, storage => storage.Missing);
    }

    [Fact]
    [CoversTools("proxmox_change")]
    public async Task A_job_builds_on_its_earlier_steps_and_is_undone_as_a_whole()
    {
        await using var rig = await StartAsync();
        string[] lines =
        [
            """POST /storage {"storage":"nas","type":"nfs","server":"10.0.0.6","export":"/pve","content":"backup"}""",
            """POST /pools {"poolid":"media"}""",
            """PUT /pools/media {"vms":105}""",
            $$"""POST {{Vm}}/firewall/rules {"type":"in","action":"ACCEPT","macro":"SSH"}""",
            $$"""POST {{Vm}}/firewall/rules {"type":"in","action":"ACCEPT","macro":"HTTP"}""",
            $$"""PUT {{Vm}}/firewall/options {"enable":true}""",
        ];
        var before = await ReadAllAsync();

        var outcome = await rig.CompleteJobAsync(
            JobTestSupport.Job([
                .. lines.Select(Step),
                (
                    "create_backup_job",
                    new
                    {
                        storage = "nas",
                        schedule = "monthly",
                        pool = "media",
                    }
                ),
            ])
        );

        Assert.Equal(2, (await rig.GetFromProxmoxAsync($"{Vm}/firewall/rules")).GetArrayLength());
        await rig.CompleteJobAsync((await rig.GetReportAsync(outcome)).GetProperty("undo").GetProperty("args"));
        Assert.Equal(before, await ReadAllAsync());

        Task<string[]> ReadAllAsync() =>
            Task.WhenAll(lines.Append($"DELETE {BackupJob}").Select(line => ReadAsync(rig, line)));
    }

    [Fact]
    public async Task A_job_changes_a_guest_that_an_earlier_step_creates()
    {
        await using var rig = await StartAsync();

        await rig.CompleteJobAsync(
            JobTestSupport.Job(
                (
                    "create_container",
                    new
                    {
                        node = "pve2",
                        name = "notes",
                        template = JobTestSupport.Template,
                        pool = "prod",
                        new_vmid = 300,
                    }
                ),
                Step("""PUT /pools/prod {"vms":105}"""),
                Step("""PUT /nodes/*/lxc/300/config {"cpulimit":2}"""),
                Step("""POST /nodes/*/lxc/300/firewall/rules {"type":"in","action":"DROP"}""")
            )
        );

        Assert.Equal(
            "2",
            (await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/300/config")).GetProperty("cpulimit").ToString()
        );
    }

    [Fact]
    public async Task A_new_rule_gets_its_position_and_is_enabled()
    {
        await using var rig = await StartAsync();
        foreach (var (port, position) in new[] { (1, 0), (2, 9), (3, 1), (4, 0) })
        {
            await rig.ChangeAsync(
                $$"""POST {{Vm}}/firewall/rules {"type":"in","action":"DROP","proto":"tcp","dport":{{port}},"pos":{{position}}}"""
            );
        }

        var rules = (await rig.GetFromProxmoxAsync($"{Vm}/firewall/rules")).EnumerateArray();

        Assert.Equal(
            ["4 1", "1 1", "3 1", "2 1"],
            rules.Select(rule => $"{rule.GetProperty("dport")} {rule.GetProperty("enable")}")
        );
    }

    private static string[] Firewall(string path, string rules) =>
        [
            $$"""POST {{path}}/aliases {"name":"office","cidr":"10.1.0.1/32","comment":"Desk"}""",
            $$"""PUT {{path}}/aliases/office {"cidr":"10.1.0.0/24"}""",
            $"DELETE {path}/aliases/office",
            $$"""POST {{path}}/ipset {"name":"friends"}""",
            $$"""POST {{path}}/ipset/friends {"cidr":"10.2.0.5/24","comment":"VPN"}""",
            $$"""PUT {{path}}/ipset/friends/10.2.0.0/24 {"nomatch":true}""",
            $"DELETE {path}/ipset/friends/10.2.0.0/24",
            $$"""POST {{path}}/ipset/friends {"cidr":"10.3.0.1/32"}""",
            $"DELETE {path}/ipset/friends/10.3.0.1/32",
            $"DELETE {path}/ipset/friends",
            $$"""POST {{path}}/{{rules}} {"type":"in","action":"ACCEPT","macro":"ssh"}""",
            $$"""POST {{path}}/{{rules}} {"type":"in","action":"DROP","pos":1,"comment":"Last"}""",
            $$"""POST {{path}}/{{rules}} {"type":"out","action":"REJECT","pos":1,"enable":false}""",
            $$"""PUT {{path}}/{{rules}}/0 {"moveto":3}""",
            $$"""PUT {{path}}/{{rules}}/1 {"source":"10.0.0.0/8","delete":"comment"}""",
            $$"""PUT {{path}}/{{rules}}/2 {"moveto":0}""",
            $"DELETE {path}/{rules}/1",
        ];

    /// <summary>Reads the list or object that a line changes directly from Proxmox, and for pools their members too.</summary>
    private static async Task<string> ReadAsync(ToolRig rig, string line)
    {
        var call = SettingCall.FromArguments(Arguments(line))!;
        var data = JsonSerializer.SerializeToNode(
            await rig.GetFromProxmoxAsync(
                (call.Object.List ?? call.Object.Item).Fill(name => call.Path[name]!).ToString()
            )
        );
        var rows = (data as JsonArray)?.ToList() ?? [data];
        foreach (var pool in call.Kind is "pool" ? rows : [])
        {
            var members = (await rig.GetFromProxmoxAsync($"/pools?poolid={pool!["poolid"]}"))[0].GetProperty("members");
            pool["members"] = string.Join(',', members.EnumerateArray().Select(member => member.GetProperty("id")));
        }

        var texts = rows.Select(row =>
            string.Join(
                ' ',
                row!
                    .AsObject()
                    .Where(field => field.Key is not ("digest" or "next-run"))
                    .Select(field => $"{field.Key}={field.Value}")
                    .Order(StringComparer.Ordinal)
            )
        );
        return string.Join('\n', texts.Order(StringComparer.Ordinal));
    }
}
