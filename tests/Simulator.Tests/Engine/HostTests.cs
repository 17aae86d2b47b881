namespace Jarvis.Simulator.Tests.Engine;

public sealed class HostTests
{
    private readonly Lab lab = new();

    [Fact]
    public void The_agent_answers_for_a_running_guest_that_has_one()
    {
        var guest = lab.Guest(102);
        Assert.Contains(lab.Cluster.Agent.GetInterfaces(guest), i =>
            i.Name == "ens18" && i.Addresses.Any(a => a.Address == "10.0.0.102")
        );
        Assert.Equal("debian", lab.Cluster.Agent.GetOs(guest).Id);
        Assert.All(lab.Cluster.Agent.GetFileSystems(guest), f => Assert.InRange(f.Used, 1, f.Total));
        Assert.Equal("VM 105 is not running", Lab.AssertRefused(() => lab.Cluster.Agent.Ping(lab.Guest(105))).Reason);
        lab.Cluster.Configs.Update(lab.Guest(105), new Dictionary<string, string>(), ["agent"]);
        Assert.Equal(
            "No QEMU guest agent configured",
            Lab.AssertRefused(() => lab.Cluster.Agent.Ping(lab.Guest(105))).Reason
        );
    }

    [Fact]
    public void A_command_in_a_guest_runs_and_ends()
    {
        var guest = lab.Guest(102);
        var pid = lab.Cluster.Read(c => c.Agent.Exec(guest, ["/bin/sh", "-c", "hostname"]));
        Assert.True(lab.Cluster.Agent.GetExecStatus(guest, pid).FinishesAt > lab.Cluster.Now);
        lab.AdvanceSeconds(1);
        var result = lab.Cluster.Agent.GetExecStatus(guest, pid);
        Assert.True(result.FinishesAt <= lab.Cluster.Now);
        Assert.Equal((0, "db\n", ""), (result.ExitCode, result.Out, result.Err));
        Assert.Equal(
            127,
            lab.Cluster.Agent.GetExecStatus(guest, lab.Cluster.Read(c => c.Agent.Exec(guest, ["frobnicate"]))).ExitCode
        );
        Assert.Equal(500, Lab.AssertRefused(() => lab.Cluster.Agent.GetExecStatus(guest, 1)).Status);
    }

    [Fact]
    public void The_agent_needs_a_moment_after_the_start()
    {
        lab.RunTask(c => c.Power.Start(lab.Guest(105), Lab.Root));
        Assert.Equal(
            "QEMU guest agent is not running",
            Lab.AssertRefused(() => lab.Cluster.Agent.Ping(lab.Guest(105))).Reason
        );
        lab.AdvanceSeconds(15);
        lab.Cluster.Agent.Ping(lab.Guest(105));
    }

    [Fact]
    public void Services_restart_but_the_essential_ones_do_not_stop()
    {
        lab.Cluster.Hosts.GetService("pve1", "postfix").ActiveState = "failed";
        Assert.Equal("OK", lab.RunTask(c => c.Hosts.RunServiceCommand("pve1", "postfix", "restart", Lab.Root)));
        Assert.Equal("active", lab.Cluster.Hosts.GetService("pve1", "postfix").ActiveState);
        Assert.Equal(
            "refusing to stop essential service!",
            Lab.AssertRefused(() => lab.Cluster.Hosts.RunServiceCommand("pve1", "pveproxy", "stop", Lab.Root)).Reason
        );
        Assert.Equal(400, Lab.AssertRefused(() => lab.Cluster.Hosts.GetService("pve1", "nope")).Status);
        Assert.Equal(22, lab.Node("pve1").Services.Count);
    }

    [Fact]
    public void A_package_list_refresh_finds_new_updates()
    {
        var before = lab.Node("pve1").Updates.Count;
        Assert.Equal("OK", lab.RunTask(c => c.Hosts.RefreshUpdates("pve1", Lab.Root)));
        Assert.True(lab.Node("pve1").Updates.Count > before);
    }

    [Fact]
    public void A_download_appears_as_content_once()
    {
        var url = new Uri("https://example.org/some.iso");
        Assert.Equal("OK", lab.RunTask(c => c.Volumes.Download("pve1", "local", "iso", "some.iso", url, Lab.Root)));
        Assert.NotNull(lab.Cluster.Storages["local"].Find("local:iso/some.iso", "pve1"));
        Assert.Null(lab.Cluster.Storages["local"].Find("local:iso/some.iso", "pve2"));
        Assert.Equal(
            "refusing to override existing file 'some.iso'",
            Lab.AssertRefused(() =>
                lab.Cluster.Volumes.Download("pve1", "local", "iso", "some.iso", url, Lab.Root)
            ).Reason
        );
        Assert.StartsWith(
            "download failed",
            lab.RunTask(c =>
                c.Volumes.Download("pve1", "local", "iso", "b.iso", new Uri("https://x.invalid/b.iso"), Lab.Root)
            ),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Replication_runs_every_15_minutes_and_counts_failures()
    {
        var job = lab.Cluster.Replication.All["102-0"];
        lab.AdvanceSeconds(16 * 60);
        Assert.Equal((Lab.Noon.AddMinutes(15), 0), (job.LastSync, job.FailCount));
        lab.Cluster.Faults.Add("node-off", "pve3");
        lab.AdvanceSeconds(30 * 60);
        Assert.Equal((Lab.Noon.AddMinutes(15), 2), (job.LastSync, job.FailCount));
        Assert.Contains("No route to host", job.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_journal_records_a_task()
    {
        var upid = lab.Cluster.Read(c => c.Power.Start(lab.Guest(105), "ann@pve"));
        lab.WaitForTask(upid);
        var journal = lab.Cluster.Read(c => c.Journal.Read(c.Nodes["pve3"], 100));
        Assert.Equal(100, journal.Count);
        Assert.Equal(journal.OrderBy(l => l.At), journal);
        Assert.Contains(journal, l => l.Text == $"<ann@pve> starting task {upid}");
        Assert.All(lab.Cluster.Read(c => c.Journal.Read(c.Nodes["pve3"], unit: "systemd")), l =>
            Assert.Equal("systemd", l.Unit)
        );
    }

    [Fact]
    public void The_homelab_scenario_has_a_month_of_history_and_two_problems()
    {
        var home = new Lab(1, "homelab");
        Assert.Equal(3, home.Cluster.Nodes.Count);
        Assert.InRange(home.Cluster.Guests.Count, 24, 30);
        Assert.Equal(5, home.Cluster.Tasks.All.Count(t => t.ExitStatus == "job errors"));
        Assert.DoesNotContain(home.Cluster.Storages["pbs"].Volumes, v =>
            v.VmId == 123 && v.Created > home.Cluster.Now.AddDays(-5)
        );
        Assert.Contains(home.Cluster.Nodes["hermes"].Disks, d => d is { Device: "/dev/sda", PendingSectors: > 0 });
        Assert.True(home.Cluster.Tasks.All[0].Started < Lab.Noon.AddDays(-28));
        Assert.All(home.Cluster.Tasks.All, t => Assert.False(t.Running));
        Assert.All(
            home.Cluster.Storages.Values.SelectMany(s =>
                home.Cluster.Nodes.Keys.Where(s.IsConfiguredOn)
                    .Select(n => s.UsedOn(n, Lab.Noon) / (double)s.TotalOn(n))
            ),
            usage => Assert.InRange(usage, .02, .85)
        );
        Assert.All(home.Cluster.Nodes.Values.Select(home.Cluster.Metrics.Sample), s =>
            Assert.InRange(s.MemoryUsed / (double)s.MemoryTotal, .2, .92)
        );
    }

    [Fact]
    public void The_homelab_scenario_runs_for_a_week_without_errors()
    {
        var home = new Lab(1, "homelab");
        home.AdvanceSeconds(7 * 86400);
        Assert.Equal(7, home.Cluster.Storages["pbs"].Volumes.Count(v => v.VmId == 100 && v.Created >= Lab.Noon));
        Assert.All(home.Cluster.Guests.Values, g => Assert.Null(g.Lock));
        Assert.All(home.Cluster.Tasks.All.Where(t => t.Started >= Lab.Noon), t => Assert.Equal("OK", t.ExitStatus));
    }
}
