using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Tests.Engine;

public sealed class ApiWorkerTests
{
    private readonly Lab lab = new();
    private readonly ApiWorkers workers = new();

    [Fact]
    public void Status_requests_block_while_a_container_starts_after_a_rollback()
    {
        var (container, other) = (lab.Guest(103), lab.Guest(102));
        lab.RunTask(c => c.Snapshots.Create(container, "one", Lab.Root));
        lab.RunTask(c => c.Snapshots.Rollback(container, "one", Lab.Root, start: true));
        Assert.False(lab.AdvanceUntil(() => container.Running, 30));

        Assert.Null(workers.Admit(other, lab.Cluster.Now));
        Assert.All(Enumerable.Range(0, 3), _ => Assert.NotNull(workers.Admit(container, lab.Cluster.Now)));
        Assert.NotNull(workers.Admit(other, lab.Cluster.Now));

        Assert.True(lab.AdvanceUntil(() => container.Running, 30));
        Assert.Null(workers.Admit(container, lab.Cluster.Now));
    }

    [Fact]
    public void Each_worker_first_reports_no_CPU_usage()
    {
        var answers = Enumerable.Range(0, 4).Select(_ => workers.MeasureCpu(lab.Guest(102), lab.Cluster.Now) > 0);

        Assert.Equal([false, false, false, true], answers.ToList());
    }

    [Fact]
    public void A_command_beyond_ASCII_blocks_the_guest_agent()
    {
        var guest = lab.Guest(102);
        Assert.True(lab.Cluster.Agent.IsResponding(guest));

        Assert.Throws<PveException>(() => lab.Cluster.Agent.Exec(guest, ["ls", "/srv/Büro/Übersicht"]));

        Assert.False(lab.Cluster.Agent.IsResponding(guest));
    }
}
