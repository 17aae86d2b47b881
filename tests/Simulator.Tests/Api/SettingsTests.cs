using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Tests.Api;

public sealed class SettingsTests
{
    private const string Modified = "detected modified configuration - file changed by other user? Try again.";
    private const string Firewall = "/nodes/pve2/qemu/102/firewall";
    private const string Vm = "/nodes/pve2/qemu/102";
    private const string Container = "/nodes/pve2/lxc/103";

    [Theory]
    [InlineData("7", false)]
    [InlineData("9", true)]
    public async Task The_schema_describes_the_release_and_needs_no_sign_in(string version, bool hasMappings)
    {
        await using var rig = await Rig.StartAsync(new() { Version = version });
        var script = (await GetSchemaAsync(rig)).Text;
        Assert.StartsWith("const apiSchema = [", script, StringComparison.Ordinal);
        var tree = JsonNode.Parse(script["const apiSchema = ".Length..script.IndexOf("\n;", StringComparison.Ordinal)]);
        var paths = Flatten(tree).ToDictionary(node => (string)node["path"]!);

        Assert.Equal(hasMappings, paths.ContainsKey("/cluster/mapping/dir/{id}"));
        Assert.Contains("NFS", (string)paths["/storage"]["info"]!["POST"]!["description"]!, StringComparison.Ordinal);
        var options = paths["/nodes/{node}/lxc/{vmid}/config"]["info"]!["PUT"]!["parameters"]!["properties"]!;
        Assert.Equal("""{"type":"integer","optional":1,"minimum":0,"maximum":6}""", options["tty"]!.ToJsonString());
        Assert.Equal("""{"type":"string"}""", options["node"]!.ToJsonString());
        Assert.NotNull(options["mp[n]"]);

        await rig.AddFaultAsync("schema-missing", "cluster");
        Assert.Equal(404, (await GetSchemaAsync(rig)).Status);
    }

    [Fact]
    public async Task A_new_storage_is_listed_and_keeps_its_backups_when_it_is_removed_and_added_again()
    {
        await using var rig = await Rig.StartAsync();
        const string Form =
            "storage=smb&type=cifs&server=nas&share=pve&username=ann&password=secret&content=iso,backup";
        await WriteAsync(rig, "POST", "/storage", Form);
        Assert.Equal(
            """{"content":"backup,iso","path":"/mnt/pve/smb","server":"nas","share":"pve","shared":1,"storage":"smb","type":"cifs","username":"ann"}""",
            await ReadAsync(rig, "/storage/smb")
        );
        var resource = (await rig.GetAsync("/cluster/resources")).FindRow("id", "storage/pve3/smb");
        Assert.Equal("available", resource.GetProperty("status").GetString());
        var backup = await rig.PostAsync("/nodes/pve2/vzdump", ("vmid", "103"), ("storage", "smb"));
        Assert.Equal("OK", await rig.WaitForTaskAsync(backup));

        await WriteAsync(rig, "DELETE", "/storage/smb");
        Assert.DoesNotContain("smb", (await rig.GetAsync("/cluster/resources")).Text, StringComparison.Ordinal);
        await WriteAsync(rig, "POST", "/storage", Form);
        Assert.Equal(1, (await rig.GetAsync("/nodes/pve1/storage/smb/content")).Data.GetArrayLength());
    }

    [Fact]
    public async Task A_storage_update_sets_and_deletes_options_and_changes_the_digest_of_all_storages()
    {
        await using var rig = await Rig.StartAsync();
        var before = await ReadAsync(rig, "/storage/nfs");
        var digest = (await rig.GetAsync("/storage/local")).Data.GetProperty("digest").GetString();
        await WriteAsync(rig, "PUT", "/storage/nfs", $"disable=1&options=vers%3D4.2&nodes=pve1&digest={digest}");
        Assert.Equal(1, (await rig.GetAsync("/storage/nfs")).Data.GetProperty("disable").GetInt32());
        var stale = await SendAsync(rig, "PUT", "/storage/local", $"disable=1&digest={digest}");
        Assert.Equal("update storage failed: " + Modified, stale.Reason);

        await WriteAsync(rig, "PUT", "/storage/nfs", "disable=0&delete=options,nodes");
        Assert.Equal(before, await ReadAsync(rig, "/storage/nfs"));
    }

    [Theory]
    [InlineData("POST", "/storage", "storage=nfs&type=dir&path=/a", "storage ID 'nfs' already defined")]
    [InlineData("POST", "/storage", "storage=ab&type=nfs&server=a", "missing value for required option 'export'")]
    [InlineData("PUT", "/storage/nfs", "shared=1", "unexpected property 'shared'")]
    [InlineData("PUT", "/storage/nfs", "server=10.0.0.5", "can't change value of fixed parameter 'server'")]
    [InlineData("PUT", "/storage/nfs", "delete=export", "unable to delete required option 'export'")]
    [InlineData("PUT", "/storage/tank", "content=iso", "storage does not support content type 'none'")]
    [InlineData("POST", "/pools", "poolid=a/b", "parent 'a' of pool 'a/b' does not exist")]
    [InlineData("PUT", "/pools", "poolid=prod&storage=local&delete=1", "Storage 'local' is not a pool member")]
    [InlineData("DELETE", "/pools?poolid=prod", "", "pool 'prod' is not empty (contains VM")]
    [InlineData("POST", "/cluster/mapping/usb", "id=ab&map=node%3Dpve1", "id: property is missing")]
    [InlineData("POST", Firewall + "/rules", "type=in&action=ACCEPT&dport=22", "'dport' requires this property")]
    [InlineData("POST", Firewall + "/rules", "type=in&action=ACCEPT&source=nas", "no such alias 'nas'")]
    [InlineData("POST", Firewall + "/aliases", "name=nas&cidr=10.0.0", "valid IP address or CIDR network")]
    [InlineData("POST", Firewall + "/rules", "type=in&action=DROP&source=10.0.0.5/24", "invalid IP address")]
    [InlineData("PUT", Vm + "/config", "protection=true", "type check ('boolean') failed")]
    [InlineData("PUT", Vm + "/config", "tablet=0&delete=tablet", "at the same time")]
    [InlineData("DELETE", Firewall + "/rules/0", "", "no rule at position 0")]
    [InlineData("PUT", Firewall + "/options", "enable=1&digest=0", Modified)]
    public async Task Invalid_changes_are_refused(string method, string path, string form, string error)
    {
        await using var rig = await Rig.StartAsync();
        var reply = await SendAsync(rig, method, path, form);
        Assert.True(reply.Status is 400 or 500, reply.Text);
        Assert.Contains(error, reply.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pool_update_applies_completely_or_not_at_all()
    {
        await using var rig = await Rig.StartAsync();
        await WriteAsync(rig, "POST", "/pools", "poolid=prod/web");
        await WriteAsync(rig, "PUT", "/pools", "poolid=prod/web&vms=102&allow-move=1&storage=nfs");
        var refused = await SendAsync(rig, "PUT", "/pools", "poolid=prod/web&comment=x&vms=103,102&allow-move=1");
        Assert.Equal("update pools failed: VM 102 is already a pool member", refused.Reason);

        var pool = (await rig.GetAsync("/pools?poolid=prod/web")).Data[0];
        Assert.False(pool.TryGetProperty("comment", out _));
        Assert.Equal(["qemu/102", "storage/pve1/nfs"], Select(pool.GetProperty("members"), "id"));
    }

    [Fact]
    public async Task A_mapping_update_needs_all_entries()
    {
        await using var rig = await Rig.StartAsync();
        const string Path = "/cluster/mapping/dir";
        await WriteAsync(rig, "POST", Path, "id=media&map=node%3Dpve1,path%3D/a&map=node%3Dpve2,path%3D/b");
        Assert.Equal(
            """{"map":["node=pve1,path=/a","node=pve2,path=/b"],"type":"dir"}""",
            await ReadAsync(rig, Path + "/media")
        );
        var refused = await SendAsync(rig, "PUT", Path + "/media", "description=Films");
        Assert.EndsWith("missing value for required option 'map'", refused.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_rule_is_first_and_disabled_and_moves_before_the_rule_at_its_target()
    {
        await using var rig = await Rig.StartAsync();
        const string Rules = Firewall + "/rules";
        foreach (var comment in (string[])["c", "b", "a"])
        {
            await WriteAsync(rig, "POST", Rules, $"type=in&action=ACCEPT&macro=ssh&pos=9&comment={comment}");
        }

        var digest = (await rig.GetAsync(Rules + "/0")).Data.GetProperty("digest").GetString();
        await WriteAsync(rig, "PUT", Rules + "/0", $"moveto=2&enable=1&digest={digest}");
        Assert.Equal(["b", "a", "c"], Select((await rig.GetAsync(Rules)).Data, "comment"));
        Assert.Equal(
            """{"pos":"1","action":"ACCEPT","comment":"a","enable":0,"macro":"SSH","type":"in"}""",
            await ReadAsync(rig, Rules + "/1")
        );
        Assert.Equal(Modified, (await rig.DeleteAsync($"{Rules}/0?digest={digest}")).Reason);
        await WriteAsync(rig, "PUT", Rules + "/2", "moveto=0");
        Assert.Equal(["c", "b", "a"], Select((await rig.GetAsync(Rules)).Data, "comment"));
    }

    [Fact]
    public async Task Firewall_names_and_addresses_are_normalized()
    {
        await using var rig = await Rig.StartAsync();
        await WriteAsync(rig, "POST", Firewall + "/ipset", "name=LAN");
        await WriteAsync(rig, "POST", Firewall + "/ipset/lan", "cidr=10.0.9.5/20&nomatch=0");
        Assert.Equal("""{"cidr":"10.0.0.0/20"}""", await ReadAsync(rig, Firewall + "/ipset/lan/10.0.0.0%2F20"));
        Assert.Equal("IPSet 'lan' is not empty", (await rig.DeleteAsync(Firewall + "/ipset/lan")).Reason);

        await WriteAsync(rig, "POST", Firewall + "/aliases", "name=nas&cidr=10.0.0.5&comment=NAS");
        await WriteAsync(rig, "PUT", Firewall + "/aliases/nas", "cidr=10.0.0.6/32");
        Assert.Equal(
            """{"cidr":"10.0.0.6","ipversion":4,"name":"nas"}""",
            await ReadAsync(rig, Firewall + "/aliases/NAS")
        );
    }

    [Fact]
    public async Task A_removed_backup_job_can_be_created_again()
    {
        await using var rig = await Rig.StartAsync();
        const string Form = "id=weekly&schedule=sun 01:00&storage=nfs&vmid=102&compress=zstd&repeat-missed=1";
        await WriteAsync(rig, "POST", "/cluster/backup", Form);
        var before = await ReadAsync(rig, "/cluster/backup/weekly");
        Assert.Contains("\"compress\":\"zstd\",\"repeat-missed\":1", before, StringComparison.Ordinal);
        await WriteAsync(rig, "DELETE", "/cluster/backup/weekly");
        Assert.Equal(400, (await rig.GetAsync("/cluster/backup/weekly")).Status);
        await WriteAsync(rig, "POST", "/cluster/backup", Form);
        Assert.Equal(before, await ReadAsync(rig, "/cluster/backup/weekly"));
    }

    [Theory]
    [InlineData("", "full")]
    [InlineData("?keep=1", "local")]
    public async Task A_replication_job_is_removed_by_its_next_run(string query, string mark)
    {
        await using var rig = await Rig.StartAsync();
        await WriteAsync(rig, "DELETE", "/cluster/replication/102-0" + query);
        Assert.Equal([mark], Select((await rig.GetAsync("/cluster/replication")).Data, "remove_job"));
        rig.AdvanceSeconds(60);
        Assert.Equal(0, (await rig.GetAsync("/cluster/replication")).Data.GetArrayLength());
    }

    [Theory]
    [InlineData(Vm, "ciuser", "ann", false)]
    [InlineData(Vm, "tablet", "0", false)]
    [InlineData(Vm, "migrate_speed", "50", false)]
    [InlineData(Vm, "vcpus", "1", true)]
    [InlineData(Vm, "hotplug", "disk,cpu", true)]
    [InlineData(Vm, "keyboard", "de", true)]
    [InlineData(Container, "cpuunits", "50", false)]
    [InlineData(Container, "nameserver", "10.0.0.1", true)]
    public async Task Some_options_of_a_running_guest_are_pending(string guest, string key, string value, bool pending)
    {
        await using var rig = await Rig.StartAsync();
        await WriteAsync(rig, "PUT", guest + "/config", $"{key}={value}");
        var row = (await rig.GetAsync(guest + "/pending")).FindRow("key", key);
        Assert.Equal(value, row.GetProperty(pending ? "pending" : "value").ToString());
        await WriteAsync(rig, "PUT", guest + "/config", "delete=" + key);
        if (guest == Container && pending)
        {
            // As in Proxmox VE 8.4, only a revert removes a value that a container has only as pending.
            Assert.Equal(value, (await rig.GetAsync(guest + "/config")).Data.GetProperty(key).ToString());
            await WriteAsync(rig, "PUT", guest + "/config", "revert=" + key);
        }

        Assert.False((await rig.GetAsync(guest + "/config")).Data.TryGetProperty(key, out _));
    }

    [Theory]
    [InlineData("freeze=1", "VM.PowerMgmt")]
    [InlineData("watchdog=i6300esb", "VM.Config.HWType")]
    [InlineData("ciupgrade=0", "VM.Config.Cloudinit")]
    [InlineData("vmstatestorage=nfs", "Datastore.AllocateSpace")]
    [InlineData("virtiofs0=media", "/mapping/dir/media, Mapping.Use")]
    [InlineData("spice_enhancements=foldersharing%3D1", "only root can set")]
    public async Task An_option_needs_its_own_privilege(string form, string error)
    {
        await using var rig = await Rig.StartAsync();
        await WriteAsync(rig, "POST", "/access/roles", "roleid=Options&privs=VM.Config.Options,VM.Config.Disk");
        var token = await rig.PostAsync("/access/users/root@pam/token/few", ("privsep", "1"));
        await WriteAsync(rig, "PUT", "/access/acl", "path=/&roles=Options&tokens=root@pam!few");
        rig.UseToken("root@pam!few=" + token.Data.GetProperty("value").GetString());
        await WriteAsync(rig, "PUT", Vm + "/config", "protection=1");
        Assert.Contains(error, (await SendAsync(rig, "PUT", Vm + "/config", form)).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/storage", "storage=extra&type=dir&path=/srv")]
    [InlineData("/pools", "poolid=extra")]
    [InlineData("/cluster/mapping/dir", "id=extra&map=node%3Dpve1,path%3D/srv")]
    [InlineData(Firewall + "/ipset", "name=extra")]
    public async Task Ignored_writes_change_nothing(string path, string form)
    {
        await using var rig = await Rig.StartAsync();
        await rig.AddFaultAsync("writes-ignored", "*");
        await WriteAsync(rig, "POST", path, form);
        Assert.DoesNotContain("extra", (await rig.GetAsync(path)).Text, StringComparison.Ordinal);
    }

    private static Task<Reply> GetSchemaAsync(Rig rig) =>
        rig.SendAsync(new(HttpMethod.Get, new Uri(rig.Host.Endpoints[0], "/pve-docs/api-viewer/apidoc.js")));

    private static IEnumerable<JsonNode> Flatten(JsonNode? nodes) =>
        (nodes?.AsArray() ?? []).SelectMany(node => Flatten(node!["children"]).Prepend(node));

    private static IEnumerable<string> Select(JsonElement rows, string key) =>
        rows.EnumerateArray().Select(row => row.GetProperty(key).ToString());

    private static Task<Reply> SendAsync(Rig rig, string method, string path, string form)
    {
        var pairs = form.Split('&', StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='));
        return method == "DELETE"
            ? rig.DeleteAsync(path)
            : rig.SendFormAsync(method, path, [.. pairs.Select(pair => (pair[0], Uri.UnescapeDataString(pair[1])))]);
    }

    private static async Task WriteAsync(Rig rig, string method, string path, string form = "")
    {
        var reply = await SendAsync(rig, method, path, form);
        Assert.True(reply.Status == 200, reply.Text);
    }

    /// <summary>Returns an object's JSON without its digest.</summary>
    private static async Task<string> ReadAsync(Rig rig, string path)
    {
        var data = JsonObject.Create((await rig.GetAsync(path)).Data)!;
        data.Remove("digest");
        return data.ToJsonString();
    }
}
