namespace Jarvis.Simulator.Tests.Api;

/// <summary>The simulator refuses, and allows, the same writes as Proxmox.</summary>
public sealed class ProxmoxRefusalTests
{
    [Fact]
    public async Task The_migration_check_lists_an_allowed_node_with_an_empty_object()
    {
        await using var rig = await Rig.StartAsync();

        var check = (await rig.GetAsync("/nodes/pve3/qemu/105/migrate")).Data;

        Assert.Equal("""["pve1","pve2"]""", check.GetProperty("allowed_nodes").GetRawText());
        Assert.Equal("""{"pve1":{},"pve2":{}}""", check.GetProperty("not_allowed_nodes").GetRawText());
    }

    [Theory]
    [InlineData("qemu/105", "scsi5", "/dev/sdb,backup=1")]
    [InlineData("qemu/105", "usb0", "host=1a86:7523")]
    [InlineData("qemu/105", "hostpci0", "0000:01:00")]
    [InlineData("qemu/105", "serial0", "/dev/ttyS0")]
    [InlineData("lxc/106", "mp0", "/srv/films,mp=/films")]
    [InlineData("lxc/106", "features", "nesting=1,keyctl=1")]
    [InlineData("lxc/106", "hookscript", "local:snippets/a.sh")]
    public async Task Only_root_itself_gives_a_guest_access_to_its_node(string guest, string key, string value)
    {
        await using var rig = await Rig.StartAsync();
        var path = $"/nodes/pve3/{guest}/config";

        Assert.Contains("root", (await rig.PutAsync(path, (key, value))).Reason, StringComparison.Ordinal);

        await rig.SignInAsync();
        Assert.Equal(200, (await rig.PutAsync(path, (key, value))).Status);
    }

    [Fact]
    public async Task Host_paths_and_snapshots_on_LVM_thin_fail_a_migration()
    {
        await using var rig = await Rig.StartAsync();
        await rig.SignInAsync();
        await rig.PutAsync("/nodes/pve3/lxc/106/config", ("mp0", "/srv/films,mp=/films"));
        await rig.WaitForTaskAsync(await rig.PostAsync("/nodes/pve3/qemu/105/snapshot", ("snapname", "one")));

        var container = await rig.WaitForTaskAsync(
            await rig.PostAsync("/nodes/pve3/lxc/106/migrate", ("target", "pve1"))
        );
        var vm = await rig.WaitForTaskAsync(await rig.PostAsync("/nodes/pve3/qemu/105/migrate", ("target", "pve1")));

        Assert.Equal("cannot migrate local bind mount point 'mp0'", container);
        Assert.EndsWith("non-migratable snapshot exists", vm, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0", "job errors")]
    [InlineData("1", "OK")]
    public async Task A_backup_beyond_the_retention_limit_needs_pruning(string remove, string status)
    {
        await using var rig = await Rig.StartAsync();
        await rig.PutAsync("/storage/nfs", ("prune-backups", "keep-last=1"));

        var backup = await rig.PostAsync("/nodes/pve1/vzdump", ("vmid", "101"), ("storage", "nfs"), ("remove", remove));

        Assert.Equal(status, await rig.WaitForTaskAsync(backup));
    }

    [Fact]
    public async Task A_container_restored_without_a_storage_goes_to_local()
    {
        await using var rig = await Rig.StartAsync();
        var backup = rig.Host.Cluster.Storages["nfs"].Volumes.First(v => v is { Content: "backup", VmId: 101 });

        var restore = await rig.PostAsync(
            "/nodes/pve1/lxc",
            ("vmid", "140"),
            ("ostemplate", backup.VolId),
            ("restore", "1")
        );

        Assert.Equal("content type 'rootdir' is not available on storage 'local'", await rig.WaitForTaskAsync(restore));
    }

    [Fact]
    public async Task Version_7_does_not_resize_a_qcow2_disk_with_snapshots()
    {
        await using var rig = await Rig.StartAsync(
            new SimulatorOptions { Scenario = "three-nodes", Version = "7.4.3" }
        );
        await rig.WaitForTaskAsync(await rig.PostAsync("/nodes/pve1/qemu/100/snapshot", ("snapname", "one")));

        var resize = await rig.PutAsync("/nodes/pve1/qemu/100/resize", ("disk", "scsi0"), ("size", "+1G"));

        Assert.Equal("can't resize volume: scsi0 if snapshot exists", resize.Reason);
    }

    [Theory]
    [InlineData("/cluster/ha", "id", "resources")]
    [InlineData("/cluster/sdn", "id", "zones")]
    [InlineData("/nodes/pve1/apt", "id", "update")]
    [InlineData("/nodes/pve1", "name", "qemu")]
    public async Task An_index_uses_the_key_of_its_schema(string path, string key, string child)
    {
        await using var rig = await Rig.StartAsync();

        var rows = (await rig.GetAsync(path)).Data.EnumerateArray();

        Assert.Contains(child, rows.Select(row => row.GetProperty(key).GetString()));
    }
}
