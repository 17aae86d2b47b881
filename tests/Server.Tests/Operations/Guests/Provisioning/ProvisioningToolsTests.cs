using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Integrations.Clusters;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class ProvisioningToolsTests
{
    private const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";
    private const string Iso = "local:iso/debian-13.2.0-amd64-netinst.iso";
    private const string Key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0m0l2yYlq0c1r0mXyQb8o1v5x7m3v0a9c2d4e6f8+0 me";
    private const string Password = "tangerine-walrus-81";

    [Fact]
    public async Task An_approved_container_gets_its_network_and_starts_without_showing_the_password()
    {
        await using var rig = await ToolRig.StartAsync();
        var args = new
        {
            node = "pve2",
            name = "notes",
            template = Template,
            new_vmid = 250,
            bridge = "guestnet",
            vlan = 20,
            ip_address = "10.0.20.5/24",
            gateway = "10.0.20.1",
            password = Password,
            start = true,
        };

        var (_, preview) = await rig.PreviewAsync("create_container", args);
        var (status, waiting) = await rig.CallAsync("create_container", args);
        Assert.Equal(HttpStatusCode.Accepted, status);
        var (_, decided) = await rig.DecideAsync(waiting.GetProperty("approval"), new { decision = "approve" });
        var done = await rig.WaitForSuccessAsync(decided);

        Assert.StartsWith("pve2 running ", (await rig.GetGuestStatesAsync())[250], StringComparison.Ordinal);
        Assert.StartsWith(
            "name=eth0,bridge=guestnet,tag=20,ip=10.0.20.5/24,gw=10.0.20.1",
            await GetSettingAsync(rig, "pve2/lxc/250", "net0"),
            StringComparison.Ordinal
        );
        var audit = await rig.Cluster.RequestAsync("/api/audit");
        Assert.Contains("[redacted]", audit.ToString(), StringComparison.Ordinal);
        JsonElement[] shown = [preview, waiting, done, audit, await rig.Cluster.RequestAsync("/api/events")];
        Assert.All(shown, json => Assert.DoesNotMatch($"{Password}|jarvis-encrypted", json.ToString()));
    }

    [Fact]
    [CoversTools("create_vm_from_template")]
    public async Task A_VM_from_a_cloud_image_or_template_gets_its_cloud_init_settings()
    {
        await using var rig = await ActionTestSupport.StartAsync(new() { Scenario = "homelab" });
        (string Tool, string Source)[] calls =
        [
            ("create_vm", """ "node":"atlas","image":"local:import/debian-13-genericcloud-amd64.qcow2" """),
            ("create_vm_from_template", """ "template":9000 """),
        ];
        foreach (var (index, (tool, source)) in calls.Index())
        {
            var vmid = 300 + index;
            var args = $$"""
                {{{source}},"name":"cloud","new_vmid":{{vmid}},"disk_gib":20,"bridge":"lab","user":"admin",
                "password":"{{Password}}","ssh_public_keys":["{{Key}}"],"ip_address":"10.0.0.9/24","gateway":"10.0.0.1"}
                """;

            await rig.RunAsync(tool, JsonElement.Parse(args), confirmed: true);

            var config = await rig.GetFromProxmoxAsync($"/nodes/atlas/qemu/{vmid}/config");
            string Get(string key) => config.GetProperty(key).ToString();
            Assert.Equal(
                ("admin", "**********", Key, "ip=10.0.0.9/24,gw=10.0.0.1"),
                (Get("ciuser"), Get("cipassword"), Uri.UnescapeDataString(Get("sshkeys")), Get("ipconfig0"))
            );
            Assert.Contains("size=20G", Get("scsi0"), StringComparison.Ordinal);
            Assert.Contains($"vm-{vmid}-cloudinit", Get("ide2"), StringComparison.Ordinal);
            Assert.Contains("bridge=lab", Get("net0"), StringComparison.Ordinal);
        }
    }

    [Fact]
    [CoversTools("add_disk", "set_network_interface", "remove_network_interface")]
    public async Task Disks_and_network_interfaces_are_added_changed_and_removed()
    {
        await using var rig = await ToolRig.StartAsync();
        var net0 = await GetSettingAsync(rig, "pve3/qemu/105", "net0");

        await RunAsync(rig, "add_disk", """{"guest":105,"size_gib":5,"storage":"nfs"}""");
        await RunAsync(rig, "add_disk", """{"guest":103,"size_gib":2,"mount_path":"/srv/new"}""");
        await RunAsync(rig, "set_network_interface", """{"guest":105,"device":"net0","vlan":30}""");
        await RunAsync(rig, "set_network_interface", """{"guest":103,"bridge":"guestnet"}""");

        Assert.Matches("^nfs:.*size=5G", await GetSettingAsync(rig, "pve3/qemu/105", "scsi1"));
        Assert.Contains(
            "mp=/srv/new,backup=1,size=2G",
            (await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/103/config")).ToString(),
            StringComparison.Ordinal
        );
        Assert.Equal($"{net0},tag=30", await GetSettingAsync(rig, "pve3/qemu/105", "net0"));
        Assert.Matches(
            "^name=eth1,ip=dhcp,bridge=guestnet,firewall=1",
            await GetSettingAsync(rig, "pve2/lxc/103", "net1")
        );

        await RunAsync(rig, "remove_network_interface", """{"guest":103,"device":"net1"}""");

        Assert.False((await rig.GetFromProxmoxAsync("/nodes/pve2/lxc/103/config")).TryGetProperty("net1", out _));
    }

    [Fact]
    [CoversTools("download_template", "download_image")]
    public async Task Downloaded_files_appear_among_the_options()
    {
        // The simulator never requests a URL, and an allowlisted host is not resolved.
        await using var rig = new ToolRig
        {
            Cluster = await ClusterRig.StartAsync([1], [("Egress:Internal:0", "mirror.example:443")]),
        };
        const string Node = "/api/clusters/lab1/nodes/pve1";
        var index = await rig.Cluster.RequestAsync($"{Node}/downloadable-templates");
        var template = index.GetProperty("templates")[0].GetProperty("template").GetString();

        await RunAsync(rig, "download_template", $$"""{"node":"pve1","storage":"local","template":"{{template}}"}""");
        await RunAsync(
            rig,
            "download_image",
            $$"""
            {"node":"pve1","storage":"nfs","content":"iso","url":"https://mirror.example/new.iso",
            "checksum":"{{new string('a', 64)}}"}
            """
        );

        var options = await rig.Cluster.RequestAsync($"{Node}/provisioning-options");
        Assert.Equal($"local:vztmpl/{template}", options.GetProperty("templates")[0].GetProperty("volume").GetString());
        Assert.Equal("nfs:iso/new.iso", options.GetProperty("isos")[0].GetProperty("volume").GetString());
    }

    [Fact]
    public async Task A_refusal_names_the_argument_in_a_dry_run_and_in_a_call()
    {
        await using var rig = await ToolRig.StartAsync();
        const string Container = $$""" "node":"pve2","name":"x","template":"{{Template}}" """;
        (string Tool, string Args, string Argument)[] cases =
        [
            ("create_container", $"""{Container},"cores":0""", "cores"),
            ("create_container", $"""{Container},"new_vmid":100""", "new_vmid"),
            ("create_container", $"""{Container},"password":"abc" """, "password"),
            ("create_container", $"""{Container},"password":"[redacted]" """, "password"),
            ("create_container", $"""{Container},"ssh_public_keys":[1]""", "ssh_public_keys"),
            ("create_container", $"""{Container},"bridge":"vmbr9" """, "bridge"),
            ("create_container", $"""{Container},"storage":"local" """, "storage"),
            ("create_container", """ "node":"pve2","name":"x" """, "template"),
            ("create_vm", """ "node":"pve2","name":"x" """, "iso"),
            ("create_vm", $""" "node":"pve2","name":"x","iso":"{Iso}","user":"me" """, "user"),
            ("create_vm_from_template", """ "template":900,"name":"x","user":"me" """, "user"),
            ("create_vm_from_template", """ "template":900,"name":"x","disk_gib":1""", "disk_gib"),
            ("clone_guest", """ "guest":900,"name":"x","storage":"nfs" """, "storage"),
            ("migrate_guest", """ "guest":104,"target_node":"pve9" """, "target_node"),
            ("update_guest", """ "guest":103,"sockets":2""", "sockets"),
            ("add_disk", """ "guest":103,"size_gib":1,"mount_path":"/a,ro=1" """, "mount_path"),
            ("set_network_interface", """ "guest":105,"device":"net0","ip_address":"dhcp" """, "ip_address"),
            ("remove_network_interface", """ "guest":105,"device":"net7" """, "device"),
            ("download_template", """ "node":"pve1","storage":"local","template":"none.tar.zst" """, "template"),
            ("download_image", """ "node":"pve1","storage":"local","content":"iso","url":"new.iso" """, "url"),
        ];
        foreach (var (tool, args, argument) in cases)
        {
            var json = JsonElement.Parse($"{{{args}}}");
            var (_, preview) = await rig.PreviewAsync(tool, json);
            var (_, refusal) = await rig.CallAsync(tool, json, confirmed: true);

            Assert.All([preview, refusal], response =>
                Assert.True(
                    response.TryGetProperty("argument", out var name) && name.GetString() == argument,
                    $"{tool} {args}: {response}"
                )
            );
        }
    }

    private static Task<JsonElement> RunAsync(ToolRig rig, string tool, string args) =>
        rig.RunAsync(tool, JsonElement.Parse(args), confirmed: true);

    private static async Task<string?> GetSettingAsync(ToolRig rig, string guest, string key) =>
        (await rig.GetFromProxmoxAsync($"/nodes/{guest}/config")).GetProperty(key).GetString();
}
