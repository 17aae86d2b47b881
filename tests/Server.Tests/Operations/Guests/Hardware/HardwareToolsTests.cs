using System.Text.Json;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class HardwareToolsTests
{
    private const string RunningVm = "/nodes/pve3/qemu/104";
    private const string StoppedVm = "/nodes/pve3/qemu/105";
    private const string StoppedContainer = "/nodes/pve3/lxc/106";
    private const string Iso = "local:iso/debian-13.2.0-amd64-netinst.iso";

    [Fact]
    [CoversTools("insert_iso", "eject_iso", "add_device", "remove_device", "set_firmware")]
    public async Task Drives_devices_and_firmware_are_added_and_removed()
    {
        await using var rig = await ToolRig.StartAsync();

        await RunAsync(rig, "insert_iso", $$"""{"guest":105,"iso":"{{Iso}}"}""");
        await RunAsync(rig, "insert_iso", $$"""{"guest":105,"iso":"{{Iso}}","device":"ide0"}""");
        await RunAsync(rig, "eject_iso", """{"guest":105,"device":"ide2"}""");
        await RunAsync(rig, "add_device", """{"guest":105,"type":"usb","mapping":"dongle"}""");
        Assert.Contains(
            "usually does not boot with UEFI",
            await rig.PlanTextAsync("set_firmware", new { guest = 105, firmware = "uefi" }),
            StringComparison.Ordinal
        );
        await RunAsync(rig, "set_firmware", """{"guest":105,"firmware":"uefi","tpm":true}""");

        var config = await ReadAsync(rig, StoppedVm);
        Assert.Equal(
            ("none,media=cdrom", $"{Iso},media=cdrom", "mapping=dongle", "ovmf"),
            (config["ide2"], config["ide0"], config["usb0"], config["bios"])
        );
        Assert.Contains("efitype=4m", config["efidisk0"], StringComparison.Ordinal);
        var tpmVolume = config["tpmstate0"].Split(',')[0];

        await RunAsync(rig, "set_firmware", """{"guest":105,"tpm":false}""");
        await RunAsync(rig, "remove_device", """{"guest":105,"device":"usb0"}""");
        await RunAsync(rig, "remove_device", """{"guest":105,"device":"ide0"}""");

        config = await ReadAsync(rig, StoppedVm);
        Assert.Empty(config.Keys.Intersect(["tpmstate0", "usb0", "ide0"]));
        Assert.Equal(tpmVolume, config["unused0"]);
    }

    [Fact]
    [CoversTools("detach_disk", "attach_disk", "move_disk")]
    public async Task A_disk_keeps_its_data_when_it_is_detached_attached_and_moved()
    {
        await using var rig = await ToolRig.StartAsync();
        const string Volume = "local-lvm:vm-105-disk-0";
        var disk = new { guest = 105, disk = "scsi0" };

        Assert.Contains(
            "will not boot without it",
            await rig.PlanTextAsync("detach_disk", disk),
            StringComparison.Ordinal
        );
        await rig.RunAsync("detach_disk", disk, confirmed: true);
        var config = await ReadAsync(rig, StoppedVm);
        Assert.Equal((Volume, "order=net0"), (config["unused0"], config["boot"]));
        await rig.AssertRefusedAsync("detach_disk", new { guest = 105, disk = "unused0" }, "is already detached");
        await rig.AssertRefusedAsync("remove_device", new { guest = 105, device = "unused0" }, "no removable device");

        await RunAsync(rig, "attach_disk", """{"guest":105,"disk":"unused0"}""");
        config = await ReadAsync(rig, StoppedVm);
        Assert.StartsWith($"{Volume},discard=on,iothread=1", config["scsi0"], StringComparison.Ordinal);
        Assert.Equal(("order=scsi0;net0", false), (config["boot"], config.ContainsKey("unused0")));

        await RunAsync(rig, "move_disk", """{"guest":105,"disk":"scsi0","storage":"nfs"}""");
        config = await ReadAsync(rig, StoppedVm);
        Assert.Matches(@"^nfs:105/.*\.qcow2,discard=on,iothread=1", config["scsi0"]);
        Assert.Equal(Volume, config["unused0"]);

        await RunAsync(
            rig,
            "move_disk",
            """{"guest":106,"disk":"rootfs","storage":"local-lvm","delete_source":true}"""
        );
        config = await ReadAsync(rig, StoppedContainer);
        Assert.StartsWith("local-lvm:", config["rootfs"], StringComparison.Ordinal);
        Assert.DoesNotContain("unused0", config.Keys);

        rig.ConfigureAsRoot(105, ("scsi1", "local-lvm:vm-104-disk-0"));
        await rig.AssertRefusedAsync(
            "move_disk",
            JsonElement.Parse("""{"guest":105,"disk":"scsi1","storage":"nfs","delete_source":true}"""),
            "does not belong to this guest"
        );
    }

    [Fact]
    [CoversTools("update_disk", "revert_pending_changes", "set_container_features")]
    public async Task A_change_keeps_the_other_options_and_can_be_reverted_while_it_is_pending()
    {
        await using var rig = await ToolRig.StartAsync();
        const string Drive = "local-lvm:vm-104-disk-0,discard=on,iothread=1,size=80G,serial=abc,mbps_rd=50";
        await rig.PutToProxmoxAsync($"{RunningVm}/config", ("scsi0", Drive), ("cpu", "kvm64,flags=+aes"));

        var report = await RunAsync(rig, "update_disk", """{"guest":104,"disk":"scsi0","cache":"writeback"}""");
        await RunAsync(rig, "update_guest", """{"guest":104,"cpu_type":"host"}""");

        Assert.True(report.GetProperty("result").GetProperty("pending").GetBoolean());
        var config = await ReadAsync(rig, RunningVm);
        Assert.Equal(($"{Drive},cache=writeback", "host,flags=+aes"), (config["scsi0"], config["cpu"]));
        await rig.AssertRefusedAsync(
            "move_disk",
            new
            {
                guest = 104,
                disk = "scsi0",
                storage = "nfs",
            },
            "pending change"
        );

        await RunAsync(rig, "revert_pending_changes", """{"guest":104,"settings":["scsi0"]}""");
        config = await ReadAsync(rig, RunningVm);
        Assert.Equal((Drive, "host,flags=+aes"), (config["scsi0"], config["cpu"]));

        rig.ConfigureAsRoot(106, ("features", "keyctl=1,nesting=1"));
        await RunAsync(rig, "set_container_features", """{"guest":106,"nesting":false}""");
        Assert.Equal("keyctl=1", (await ReadAsync(rig, StoppedContainer))["features"]);
    }

    [Fact]
    public async Task Invalid_and_root_only_requests_are_refused_with_the_reason()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(
            105,
            ("hostpci0", "0000:01:00.0"),
            ("scsi1", "/dev/disk/by-id/ata-1"),
            ("ide2", "nfs:cloudinit"),
            ("protection", "1")
        );
        rig.ConfigureAsRoot(106, ("mp0", "/srv/films,mp=/films"));
        var before = await rig.GetGuestStatesAsync();
        (string Tool, string Args, string Reason)[] cases =
        [
            (
                "add_device",
                """{"guest":106,"type":"bind_mount","host":"/srv/Bob's $films","mount_path":"/bob"}""",
                @"`pct set 106 --mp1 '/srv/Bob'\''s $films,mp=/bob,replicate=0'`"
            ),
            (
                "add_device",
                """{"guest":106,"type":"device_node","host":"/dev/net/tun"}""",
                "`pct set 106 --dev0 /dev/net/tun,mode=0666`"
            ),
            (
                "add_device",
                """{"guest":105,"type":"usb","host":"1a86:7523"}""",
                "on pve3: `qm set 105 --usb0 host=1a86:7523`"
            ),
            ("remove_device", """{"guest":105,"device":"hostpci0"}""", "`qm set 105 --delete hostpci0`"),
            (
                "update_disk",
                """{"guest":105,"disk":"scsi1","discard":true}""",
                "`qm set 105 --scsi1 /dev/disk/by-id/ata-1,discard=on`"
            ),
            (
                "update_disk",
                """{"guest":106,"disk":"mp0","read_only":true}""",
                "`pct set 106 --mp0 /srv/films,mp=/films,ro=1`"
            ),
            (
                "set_container_features",
                """{"guest":106,"nfs":true,"cifs":true}""",
                "`pct set 106 --features 'nesting=1,mount=nfs;cifs'`"
            ),
            (
                "add_device",
                """{"guest":106,"type":"bind_mount","host":"/srv,ro=0","mount_path":"/a"}""",
                "without commas"
            ),
            ("add_device", """{"guest":105,"type":"pci","mapping":"gpu"}""", "has no device on pve3"),
            ("add_device", """{"guest":105,"type":"usb","mapping":"dongle,usb3=1"}""", "Available: dongle"),
            ("insert_iso", """{"guest":105,"iso":"local:iso/missing.iso"}""", "has no local:iso/missing.iso"),
            ("insert_iso", $$"""{"guest":105,"iso":"{{Iso}}","device":"scsi0"}""", "has no CD drive scsi0"),
            ("eject_iso", """{"guest":105,"device":"ide2"}""", "has no CD drive ide2"),
            ("eject_iso", """{"guest":106}""", "only VMs have CD drives"),
            ("detach_disk", """{"guest":105,"disk":"ide2"}""", "has no disk ide2"),
            ("detach_disk", """{"guest":105,"disk":"scsi0"}""", "Protection option is on"),
            ("detach_disk", """{"guest":106,"disk":"rootfs"}""", "root disk cannot be detached"),
            ("attach_disk", """{"guest":105,"disk":"unused0"}""", "has no unused disk"),
            ("move_disk", """{"guest":103,"disk":"rootfs","storage":"nfs"}""", "Shut the guest down first"),
            (
                "move_disk",
                """{"guest":102,"disk":"scsi0","storage":"nfs","delete_source":true}""",
                "snapshots use it (before-upgrade)"
            ),
            ("move_disk", """{"guest":105,"disk":"scsi0","storage":"local-lvm"}""", "is already on local-lvm"),
            ("move_disk", """{"guest":105,"disk":"scsi0","storage":"tank"}""", "not an available storage"),
            ("revert_pending_changes", """{"guest":105}""", "has no pending changes"),
            ("update_guest", """{"guest":105,"cpu_type":"host,hidden=1"}""", "has no CPU type"),
            ("update_guest", """{"guest":105,"boot_order":["scsi9"]}""", "cannot boot from scsi9"),
            ("update_guest", """{"guest":106,"agent":true}""", "only a VM has a guest agent"),
        ];
        foreach (var (tool, args, reason) in cases)
        {
            await rig.AssertRefusedAsync(tool, JsonElement.Parse(args), reason);
        }

        Assert.Equal(before, await rig.GetGuestStatesAsync());
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_whose_storage_is_missing_on_the_target_migrates_with_a_target_storage()
    {
        await using var rig = await ToolRig.StartAsync();
        await RunAsync(rig, "migrate_guest", """{"guest":104,"target_node":"pve1","target_storage":"tank"}""");
        Assert.StartsWith("tank:", (await ReadAsync(rig, "/nodes/pve1/qemu/104"))["scsi0"], StringComparison.Ordinal);

        await rig.AssertRefusedAsync(
            "migrate_guest",
            new { guest = 104, target_node = "pve2" },
            "with a target storage"
        );
        var targets = await rig.Cluster.RequestAsync("/api/clusters/lab1/guests/104/migration-targets");
        Assert.All(targets.GetProperty("targets").EnumerateArray(), target =>
            Assert.Equal(
                (false, "local-lvm"),
                (target.GetProperty("available").GetBoolean(), target.GetProperty("suggestedStorage").GetString())
            )
        );

        // Two copies of the disk take longer than an access token lasts.
        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
        await RunAsync(rig, "migrate_guest", """{"guest":104,"target_node":"pve2","target_storage":"local-lvm"}""");
        Assert.StartsWith(
            "local-lvm:",
            (await ReadAsync(rig, "/nodes/pve2/qemu/104"))["scsi0"],
            StringComparison.Ordinal
        );

        rig.Cluster.Signed = await rig.Cluster.Server.SignInAsync();
        await RunAsync(rig, "migrate_guest", """{"guest":103,"target_node":"pve3","target_storage":"nfs"}""");
        Assert.StartsWith("nfs:", (await ReadAsync(rig, "/nodes/pve3/lxc/103"))["rootfs"], StringComparison.Ordinal);

        (string Args, string Reason)[] refused =
        [
            ("""{"guest":105,"target_node":"pve1","target_storage":"tank"}""", "ZFS exchanges volumes only with ZFS"),
            ("""{"guest":105,"target_node":"pve2","target_storage":"tank"}""", "not an available storage"),
            ("""{"guest":106,"target_node":"pve1","target_storage":"tank"}""", "has no local disks"),
            ("""{"guest":100,"target_node":"pve2","target_storage":"local-lvm"}""", "ignores a target storage"),
        ];
        foreach (var (args, reason) in refused)
        {
            await rig.AssertRefusedAsync("migrate_guest", JsonElement.Parse(args), reason);
        }
    }

    [Fact]
    public async Task A_change_that_Proxmox_ignores_is_not_confirmed()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PutToProxmoxAsync($"{RunningVm}/config", ("cores", "7"));
        await rig.FaultAsync("writes-ignored", "*");
        (string Tool, string Args, string Reason)[] cases =
        [
            ("update_disk", """{"guest":105,"disk":"scsi0","discard":false}""", "lacks the change to scsi0"),
            ("update_guest", """{"guest":105,"start_order":3}""", "lacks the change to startup"),
            ("move_disk", """{"guest":105,"disk":"scsi0","storage":"nfs"}""", "is on local-lvm"),
            ("revert_pending_changes", """{"guest":104}""", "still has a pending change to cores"),
        ];
        foreach (var (tool, args, reason) in cases)
        {
            var (_, started) = await rig.CallAsync(tool, JsonElement.Parse(args), confirmed: true, respondAsync: true);
            var run = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));

            Assert.Equal("failed", run.GetProperty("outcome").GetString());
            Assert.Contains(reason, run.GetProperty("why").GetString(), StringComparison.Ordinal);
        }
    }

    private static Task<JsonElement> RunAsync(ToolRig rig, string tool, string args) =>
        rig.RunAsync(tool, JsonElement.Parse(args), confirmed: true);

    private static async Task<Dictionary<string, string>> ReadAsync(ToolRig rig, string guest) =>
        (await rig.GetFromProxmoxAsync($"{guest}/config"))
            .EnumerateObject()
            .ToDictionary(s => s.Name, s => $"{s.Value}");
}
