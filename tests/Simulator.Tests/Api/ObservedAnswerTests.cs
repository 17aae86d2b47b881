using System.Text.Json;

namespace Jarvis.Simulator.Tests.Api;

/// <summary>Behavior of Proxmox VE 8.4 that its API schema does not show.</summary>
public sealed class ObservedAnswerTests
{
    private const string Vm = "/nodes/pve2/qemu/102";
    private const string Container = "/nodes/pve2/lxc/103";
    private const string NoSnapshot = "snapshot 'nosuch' does not exist";

    [Theory]
    [InlineData("POST", $"{Vm}/snapshot/nosuch/rollback", "", NoSnapshot)]
    [InlineData("DELETE", $"{Vm}/snapshot/nosuch", "", NoSnapshot)]
    [InlineData("POST", $"{Container}/snapshot/nosuch/rollback", "", NoSnapshot)]
    [InlineData("PUT", $"{Vm}/resize", "disk=scsi9 size=+1G", "disk 'scsi9' does not exist")]
    [InlineData("PUT", $"{Vm}/resize", "disk=scsi0 size=1M", "shrinking disks is not supported")]
    [InlineData(
        "PUT",
        $"{Vm}/resize",
        "disk=scsi0 size=+1G digest=00",
        "checksum mismatch (file change by other user?)"
    )]
    [InlineData(
        "POST",
        "/nodes/pve2/vzdump",
        "vmid=102 storage=nosuch",
        "could not activate storage 'nosuch': storage 'nosuch' does not exist "
            + "could not get storage information for 'nosuch': storage 'nosuch' does not exist"
    )]
    public async Task The_request_is_accepted_and_its_task_fails(string method, string path, string form, string error)
    {
        await using var rig = await Rig.StartAsync();

        var reply = await SendAsync(rig, method, path, form);

        Assert.Equal(200, reply.Status);
        Assert.Equal(error, await rig.WaitForTaskAsync(reply));
        Assert.False((await rig.GetAsync($"{Vm}/config")).Data.TryGetProperty("lock", out _));
    }

    [Theory]
    [InlineData("PUT", $"{Vm}/config", "args=-S", "only root can set 'args' config")]
    [InlineData("POST", "/nodes/pve1/qemu", "vmid=777 args=-S", "only root can set 'args' config")]
    [InlineData("POST", $"{Vm}/clone", "newid=100", "unable to create VM 100: config file already exists")]
    [InlineData("PUT", $"{Container}/resize", "disk=rootfs size=1M", "unable to shrink disk size")]
    [InlineData(
        "PUT",
        $"{Container}/config",
        "cores=1 digest=00",
        "detected modified configuration - file changed by other user? Try again."
    )]
    [InlineData("PUT", "/cluster/backup/nosuch", "enabled=0", "no such vzdump job")]
    public async Task The_request_fails_at_once(string method, string path, string form, string error)
    {
        await using var rig = await Rig.StartAsync();

        var reply = await SendAsync(rig, method, path, form);

        Assert.Equal((500, error), (reply.Status, reply.Reason));
    }

    [Fact]
    public async Task Root_itself_may_set_args()
    {
        await using var rig = await Rig.StartAsync();
        await rig.SignInAsync();

        Assert.Equal(200, (await rig.PutAsync($"{Vm}/config", ("args", "-S"))).Status);
    }

    [Fact]
    public async Task Only_another_node_can_wake_a_node()
    {
        await using var rig = await Rig.StartAsync();

        var fromItself = await rig.SendAsync(rig.Request("POST", "/nodes/pve2/wakeonlan", node: 1));
        var fromOther = await rig.SendAsync(rig.Request("POST", "/nodes/pve2/wakeonlan", node: 0));

        Assert.Equal((500, "'pve2' is local node, cannot wake my self!"), (fromItself.Status, fromItself.Reason));
        Assert.Equal(200, fromOther.Status);
    }

    [Fact]
    public async Task An_unknown_backup_job_is_an_invalid_parameter()
    {
        await using var rig = await Rig.StartAsync();

        var reply = await rig.GetAsync("/cluster/backup/nosuch");

        Assert.Equal((400, "No such job 'nosuch'"), (reply.Status, reply.Error("id")));
    }

    [Fact]
    public async Task Some_numbers_are_strings_and_cluster_tasks_name_no_process()
    {
        await using var rig = await Rig.StartAsync();
        await rig.PostAsync(
            "/cluster/backup",
            ("id", "j1"),
            ("schedule", "02:00"),
            ("vmid", "102"),
            ("storage", "nfs"),
            ("prune-backups", "keep-daily=3")
        );

        var retention = (await rig.GetAsync("/cluster/backup/j1")).Data.GetProperty("prune-backups");
        var address = (await rig.GetAsync($"{Container}/interfaces")).Data[0].GetProperty("ip-addresses")[0];
        var task = (await rig.GetAsync("/cluster/tasks")).Data[0];

        Assert.Equal("3", retention.GetProperty("keep-daily").GetString());
        Assert.Equal(JsonValueKind.String, address.GetProperty("prefix").ValueKind);
        Assert.Equal(JsonValueKind.String, (await rig.GetAsync("/cluster/log")).Data[0].GetProperty("uid").ValueKind);
        Assert.Equal("2", (await rig.GetAsync("/cluster/config/totem")).Data.GetProperty("version").GetString());
        Assert.DoesNotContain(task.EnumerateObject(), field => field.Name is "pid" or "pstart");
    }

    private static Task<Reply> SendAsync(Rig rig, string method, string path, string form) =>
        form.Length == 0
            ? rig.SendAsync(rig.Request(method, path))
            : rig.SendFormAsync(
                method,
                path,
                [.. form.Split(' ').Select(pair => pair.Split('=')).Select(p => (p[0], p[1]))]
            );
}
