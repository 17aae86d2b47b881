using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Clusters;

/// <summary>What Proxmox refuses to an API token is refused in the plan, with the command for the node.</summary>
public sealed class RootOnlyTests
{
    [Theory]
    [InlineData("hostpci0", "0000:01:00.0,pcie=1", "8.4.1", "hostpci0")]
    [InlineData("usb1", "host=1a86:7523", "9.0.3", "usb1")]
    [InlineData("hostpci0", "mapping=gpu,pcie=1", "9.0.3", null)]
    [InlineData("usb0", "spice,usb3=1", "9.0.3", null)]
    [InlineData("serial0", "/dev/ttyS0", "9.0.3", null)]
    [InlineData("usb0", "host=1-2", "7.4-3", null)]
    public void Only_unmapped_devices_prevent_a_copy(string key, string value, string version, string? expected) =>
        Assert.Equal(
            expected,
            RootOnly.FindDeviceThatPreventsCopy(new Dictionary<string, string> { [key] = value }, version)?.Key
        );

    [Fact]
    public void A_command_quotes_what_a_shell_would_change()
    {
        const string expected = @"vzdump --notes-template '{{guestname}}' --comment 'it'\''s; late'";

        var refusal = RootOnly.Refuse(
            "Cannot run the job:",
            "run it",
            "pve1",
            ["vzdump", "--notes-template", "{{guestname}}", "--comment", "it's; late"]
        );

        Assert.EndsWith($"`{expected}`.", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(expected, Assert.Single(refusal.GetFixCommands()));
    }

    [Fact]
    public async Task A_VM_with_an_unmapped_device_is_neither_cloned_nor_restored()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(105, ("usb0", "host=1a86:7523"));
        await rig.RunInProxmoxAsync("/nodes/pve3/vzdump", ("vmid", "105"), ("storage", "nfs"));
        var backups = await rig.GetFromProxmoxAsync("/nodes/pve1/storage/nfs/content?content=backup&vmid=105");
        var volume = backups[0].GetProperty("volid").GetString();

        await rig.AssertRefusedAsync(
            "clone_guest",
            new
            {
                guest = 105,
                name = "copy",
                new_vmid = 500,
            },
            "Run this as root on pve3: `qm clone 105 500 --name copy --full 1`."
        );
        await rig.AssertRefusedAsync(
            "restore_backup",
            new
            {
                volume,
                node = "pve1",
                new_vmid = 500,
            },
            $"Run this as root on pve1: `qmrestore {volume} 500 --unique 1`."
        );
    }

    [Fact]
    public async Task An_excluded_host_disk_is_not_offered_for_inclusion()
    {
        await using var rig = await ToolRig.StartAsync();
        rig.ConfigureAsRoot(105, ("scsi5", "/dev/disk/by-id/ata-1,backup=0"));
        await rig.PostToProxmoxAsync("/cluster/backup", ("schedule", "02:00"), ("storage", "nfs"), ("vmid", "105"));

        await rig.AssertRefusedAsync(
            "include_disk_in_backup",
            new { guest = 105, disk = "scsi5" },
            "`qm set 105 --scsi5 /dev/disk/by-id/ata-1,"
        );
        var coverage = await rig.ReadAsync("get_backup_coverage", new { guest = 105 });
        var cause = Assert.Single(coverage.GetProperty("items")[0].GetProperty("causes").EnumerateArray(), c =>
            c.GetProperty("kind").GetString() == "diskExcluded"
        );
        Assert.Contains("only root@pam", cause.GetProperty("message").GetString(), StringComparison.Ordinal);
        Assert.False(cause.TryGetProperty("disk", out var disk) && disk.GetString() is not null);
    }

    [Theory]
    [InlineData("script", false)]
    [InlineData("tmpdir", false)]
    [InlineData("dumpdir", true)]
    public async Task A_job_with_a_path_on_the_node_is_not_run(string option, bool preventsEdit)
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.PostToProxmoxAsync(
            "/cluster/backup",
            ("id", "own"),
            ("schedule", "02:00"),
            ("storage", "nfs"),
            ("vmid", "104,105")
        );
        rig.Cluster.Simulators[0].Cluster.Read(c => c.BackupJobs.Get("own").Options[option] = "/srv/a");

        await rig.AssertRefusedAsync("run_backup_job", new { job = "own" }, $"--{option} /srv/a");
        var listed = (await rig.ReadAsync("get_backup_jobs"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(j => j.GetProperty("id").GetString() == "own");
        Assert.True(listed.GetProperty("onlyRootCanRun").GetBoolean());
        Assert.Equal(preventsEdit, listed.GetProperty("onlyRootCanEdit").GetBoolean());
        if (preventsEdit)
        {
            await rig.AssertRefusedAsync(
                "update_backup_job",
                new { job = "own", enabled = false },
                "`pvesh set /cluster/backup/own --enabled 0`"
            );
            await rig.AssertRefusedAsync(
                "add_to_backup_job",
                new { job = "own", guests = (int[])[106] },
                "--vmid 104,105,106`"
            );
        }
        else
        {
            await rig.RunAsync("update_backup_job", new { job = "own", enabled = false }, confirmed: true);
        }
    }
}
