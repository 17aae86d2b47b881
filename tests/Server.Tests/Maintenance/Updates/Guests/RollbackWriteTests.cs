using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Updates;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Maintenance.GuestChanges;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.Updates;

/// <summary>An update rolls back unasked only if nothing can have accepted writes since the snapshot.</summary>
public sealed class RollbackWriteTests
{
    private const string ConsolePath = "/nodes/pve3/qemu/104/vncproxy";
    private static readonly object Args = new { guest = 104, check_timeout_s = 30 };

    [Theory]
    [InlineData("monitor")]
    [InlineData("photos")]
    public async Task A_guest_whose_app_was_reachable_after_the_snapshot_keeps_its_data(string failing)
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Apps = [
                new()
                {
                    Name = "photos",
                    Image = "example/photos:1",
                    Ports = ["2283"],
                },
                new() { Name = "monitor", Image = "example/monitor:1" },
            ]);
        var plan = $"{await rig.PreviewPlanAsync(Tool, Args)}";
        await rig.ApproveAsync(Tool, Args);
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Verify);

        await rig.FaultAsync("app-exit", "104", ("app", failing), ("persistent", "true"));

        await AssertKeptAsync(rig, "on port 2283");
        AssertContainsAll(plan, "never rolls ci (104) back automatically", "on port 2283");
        Assert.DoesNotContain("rolled back if", plan, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_port_that_was_open_for_a_while_after_the_update_prevents_the_rollback()
    {
        await using var rig = await StartAsync();
        await rig.ApproveAsync(Tool, Args);
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Reboot);
        rig.AccessGuest(104, guest => guest.Apps = [.. guest.Apps, new() { Name = "wiki", Ports = ["8080"] }]);
        await rig.FaultAsync("app-exit", "104", ("app", "nginx"), ("persistent", "true"));
        await WaitForAsync(rig, update => update.Step is GuestUpdateStep.Verify);
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(22), ClockStep);

        rig.AccessGuest(104, guest => guest.Apps = [.. guest.Apps.SkipLast(1)]);

        await AssertKeptAsync(rig, "on port 8080");
    }

    [Fact]
    public async Task A_login_over_SSH_prevents_the_rollback()
    {
        await using var rig = await StartAsync();
        await StartBadUpdateAsync(rig);

        rig.WriteFile(104, "/var/log/auth.log", "Accepted publickey for borg from 10.0.0.7\n");

        await AssertKeptAsync(rig, "connected over SSH");
    }

    [Fact]
    public async Task A_console_since_the_snapshot_prevents_the_rollback()
    {
        await using var rig = await StartAsync();
        await StartBadUpdateAsync(rig);

        await rig.SendToProxmoxAsync(HttpMethod.Post, ConsolePath);

        await AssertKeptAsync(rig, "its console has been open");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_console_that_was_closed_before_the_snapshot_allows_the_rollback()
    {
        await using var rig = await StartAsync();
        await rig.SendToProxmoxAsync(HttpMethod.Post, ConsolePath);
        await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromMinutes(1), ClockStep);

        await StartBadUpdateAsync(rig);

        AssertResult(await WaitForEndAsync(rig, 104), GuestUpdateState.RolledBack);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_whose_containers_cannot_be_read_afterwards_is_not_rolled_back()
    {
        await using var rig = await StartAsync();
        await StartBadUpdateAsync(rig);

        await rig.FaultAsync("app-engine-hang", "104");

        await AssertKeptAsync(rig, "could not be determined whether it has accepted writes");
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_guest_without_a_journal_of_its_logins_is_updated_without_automatic_rollback()
    {
        await using var rig = await StartAsync();
        rig.AccessGuest(104, guest => guest.Os = "alpine");

        AssertContainsAll(await rig.PlanTextAsync(Tool, Args), "never rolls ci (104) back", "SSH logins");
        AssertResult(await UpdateAsync(rig, Args), GuestUpdateState.Updated, "Updated 1 package and rebooted.");
    }

    [Theory]
    [InlineData("Accepted publickey for borg from 10.0.0.7 port 4 ssh2", true, "some")]
    [InlineData("pam_unix(sshd:session): session closed for user borg", true, "some")]
    [InlineData("Server listening on 0.0.0.0 port 22.", true, "none")]
    [InlineData("Server listening on 0.0.0.0 port 22.", false, "unknown")]
    public async Task The_journal_rules_out_a_login_only_if_it_reaches_back(
        string line,
        bool reachesBack,
        string expected
    )
    {
        await using var guest = await ShellGuest.StartAsync("busybox");
        var script = new GuestScript(AppText.ReadResource("ssh-logins.sh"), "1800000000", "0016").ToCommand();

        var output = await guest.RunAsync(
            $"""
            printf '%s\n' '#!/bin/sh' 'case $* in *--until*) echo {(
                reachesBack ? "booted" : ""
            )} ;; *) echo "{line}" ;; esac' >/usr/bin/journalctl
            chmod +x /usr/bin/journalctl
            {string.Join(' ', script.Arguments)} <<'END_OF_INPUT'
            {script.Input}
            END_OF_INPUT
            """
        );

        Assert.Equal(expected, output.Trim());
    }

    private static async Task AssertKeptAsync(ToolRig rig, string reason)
    {
        var update = await WaitForEndAsync(rig, 104);
        AssertResult(update, GuestUpdateState.Failed, reason, "Updates → History");
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve3"));
        Assert.Contains(update.Snapshot!, await rig.GetSnapshotNamesAsync("/nodes/pve3/qemu/104/snapshot"));
    }
}
