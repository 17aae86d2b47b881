using System.Text.Json;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>The <c>undo</c> call in a result restores the configuration exactly.</summary>
public sealed class UndoTests
{
    private const string Vm = "/nodes/pve3/qemu/104";
    private const string Container = "/nodes/pve2/lxc/103";

    [Fact]
    public async Task Settings_are_restored_including_those_that_were_not_set()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"{Container}/config", ("delete", "cores,tags,description,onboot"));
        const string Args =
            """{"guest":103,"cores":3,"memory_mib":640,"tags":["a"],"description":"New","onboot":true}""";
        const string Previous =
            "cores: not set; memory: 1 GiB; tags: not set; description: not set; start at boot: not set";

        var (_, preview) = await rig.PreviewAsync("update_guest", JsonElement.Parse(Args));
        var result = await AssertUndoneAsync(rig, Container, "update_guest", Args);

        Assert.Equal(
            $"restore the previous values ({Previous})",
            preview.GetProperty("plan").GetProperty("undo").GetString()
        );
        Assert.Equal(
            "Change the settings of cache (103) on pve2",
            preview.GetProperty("plan").GetProperty("headline").GetString()
        );
        Assert.Equal(Previous, result.GetProperty("previous").GetString());

        await rig.PutToProxmoxAsync(
            $"{Vm}/config",
            ("description", "Line 1\nBüro"),
            ("tags", "b;c"),
            ("onboot", "0"),
            ("delete", "sockets")
        );
        await AssertUndoneAsync(
            rig,
            Vm,
            "update_guest",
            """{"guest":104,"cores":7,"sockets":2,"balloon_mib":512,"name":"x","tags":[],"description":"","onboot":true}"""
        );
    }

    [Fact]
    public async Task Hardware_changes_are_restored_with_their_other_options()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync(
            $"{Vm}/config",
            ("cpu", "kvm64,flags=+aes"),
            ("agent", "1,fstrim_cloned_disks=1"),
            ("startup", "order=2,up=5"),
            ("ide2", "local:iso/debian-13.2.0-amd64-netinst.iso,media=cdrom")
        );
        (string Guest, string Tool, string Args)[] cases =
        [
            (
                Vm,
                "update_guest",
                """{"guest":104,"cpu_type":"host","agent":false,"kvm":false,"boot_order":["ide2","scsi0"],"start_order":9,"shutdown_timeout_s":30,"unset":["startup_delay_s"]}"""
            ),
            (Vm, "update_disk", """{"guest":104,"disk":"scsi0","discard":false,"cache":"writeback"}"""),
            (Vm, "eject_iso", """{"guest":104}"""),
            (Vm, "add_device", """{"guest":104,"type":"usb","mapping":"dongle"}"""),
            (Container, "set_container_features", """{"guest":103,"nesting":false}"""),
            (Container, "update_guest", """{"guest":103,"start_order":1}"""),
        ];
        foreach (var (guest, tool, args) in cases)
        {
            await AssertUndoneAsync(rig, guest, tool, args);
        }
    }

    [Fact]
    public async Task Network_changes_are_restored_with_their_MAC_address()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"{Container}/config", ("net1", "name=eth1,bridge=vmbr0,tag=5,type=veth"));
        // Proxmox takes a removed interface out of the boot order, so the undo has to put it back.
        var removal = await rig.PlanTextAsync("remove_network_interface", new { guest = 104, device = "net0" });
        Assert.Contains("out of the boot order", removal, StringComparison.Ordinal);
        await rig.PutToProxmoxAsync($"{Vm}/config", ("ide0", "nfs:cloudinit"));
        (string Guest, string Tool, string Args)[] cases =
        [
            (
                Container,
                "set_network_interface",
                """{"guest":103,"device":"net1","vlan":0,"ip_address":"10.0.0.5/24","gateway":"10.0.0.1"}"""
            ),
            (Container, "remove_network_interface", """{"guest":103,"device":"net1"}"""),
            (Container, "set_network_interface", """{"guest":103,"bridge":"guestnet"}"""),
            (
                Vm,
                "set_network_interface",
                """{"guest":104,"device":"net0","bridge":"guestnet","connected":false,"ip_address":"dhcp"}"""
            ),
            (Vm, "remove_network_interface", """{"guest":104,"device":"net0"}"""),
        ];
        foreach (var (guest, tool, args) in cases)
        {
            await AssertUndoneAsync(rig, guest, tool, args);
        }
    }

    [Fact]
    public async Task No_undo_loses_an_option_or_a_secret()
    {
        await using var rig = await ToolRig.StartAsync();
        const string Interface = "e1000=BC:24:11:00:00:07,bridge=vmbr0,mtu=1400";
        await rig.PutToProxmoxAsync($"{Vm}/config", ("net1", Interface), ("description", "password=hunter2hunter2"));
        var args = new { guest = 104, device = "net1" };

        var (_, preview) = await rig.PreviewAsync("remove_network_interface", args);
        var removed = await rig.RunAsync("remove_network_interface", args, confirmed: true);
        var changed = await rig.RunAsync("update_guest", new { guest = 104, description = "New" }, confirmed: true);

        Assert.Equal(
            $"add net1 again in Proxmox: {Interface}",
            preview.GetProperty("plan").GetProperty("undo").GetString()
        );
        Assert.Equal(JsonValueKind.Null, removed.GetProperty("result").GetProperty("undo").ValueKind);
        Assert.DoesNotContain("hunter2", changed.ToString(), StringComparison.Ordinal);
        var undo = changed.GetProperty("result").GetProperty("undo").GetProperty("args");
        await rig.AssertRefusedAsync(
            "update_guest",
            new { guest = 104, description = undo.GetProperty("description") },
            "in place of a secret"
        );
        await rig.RunAsync("update_guest", undo, confirmed: true);
        Assert.Equal("password=hunter2hunter2", (await ReadAsync(rig, Vm))["description"].TrimEnd('\n'));
    }

    [Fact]
    public async Task Invalid_requests_are_refused()
    {
        await using var rig = await ToolRig.StartAsync();
        (string Tool, string Args, string Reason)[] cases =
        [
            ("update_guest", """{"guest":104,"cores":3,"unset":["cores"]}""", "Cannot both set and unset cores"),
            ("update_guest", """{"guest":103,"unset":["memory_mib"]}""", "cannot be unset"),
            ("set_network_interface", """{"guest":104,"device":"net0","boot_position":1}""", "needs a new interface"),
            ("set_network_interface", """{"guest":103,"bridge":"vmbr0","boot_position":1}""", "has a boot order"),
            ("update_guest", """{"guest":103,"unset":["sockets"]}""", "already has these settings"),
            ("set_network_interface", """{"guest":104,"device":"net0","mac_address":"a,tag=1,mtu=14000"}""", "unicast"),
            (
                "set_network_interface",
                """{"guest":104,"device":"args","bridge":"vmbr0","mac_address":"BC:24:11:00:00:07"}""",
                "no network interface args"
            ),
        ];
        foreach (var (tool, args, reason) in cases)
        {
            await rig.AssertRefusedAsync(tool, JsonElement.Parse(args), reason);
        }
    }

    private static async Task<JsonElement> AssertUndoneAsync(ToolRig rig, string guest, string tool, string args)
    {
        var before = await ReadAsync(rig, guest);
        var result = (await rig.RunAsync(tool, JsonElement.Parse(args), confirmed: true)).GetProperty("result");
        Assert.NotEqual(before, await ReadAsync(rig, guest));

        var undo = result.GetProperty("undo");
        await rig.RunAsync(undo.GetProperty("tool").GetString()!, undo.GetProperty("args"), confirmed: true);

        Assert.Equal(before, await ReadAsync(rig, guest));
        Assert.Equal(1, (await rig.GetFromProxmoxAsync($"{guest}/snapshot")).GetArrayLength());
        return result;
    }

    /// <summary>Sorts the options of each value, and leaves out the default type of a container's interface.</summary>
    private static async Task<Dictionary<string, string>> ReadAsync(ToolRig rig, string guest) =>
        (await rig.GetFromProxmoxAsync($"{guest}/config"))
            .EnumerateObject()
            .Where(setting => setting.Name != "digest")
            .ToDictionary(
                setting => setting.Name,
                setting =>
                    string.Join(
                        ',',
                        $"{setting.Value}".Split(',').Where(o => o != "type=veth").Order(StringComparer.Ordinal)
                    )
            );
}
