using Jarvis.Safety.Tests.Jobs;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>The exemption of simulated targets from the approval passphrase.</summary>
public sealed class SimulationTests : IDisposable
{
    private const string Command = """{"node":"pve2","command":"uptime"}""";
    private const string CommandStep = $"execute_command {Command}";
    private const string NoPassphrase = "No approval passphrase is set. An administrator can set one in Settings.";
    private readonly JobRig _jobs = new();

    public SimulationTests()
    {
        Rig.Cluster.SimulatedCluster = "lab";
        Rig.Cluster.SimulatedTool = "execute_command";
        Rig.Cluster.Guests[200] = FakeCluster.Guest(200, "real1", "real", []) with
        {
            Target = new("real", Kind.Guest, "200"),
        };
    }

    private Rig Rig => _jobs.Rig;

    public void Dispose() => _jobs.Dispose();

    [Fact]
    public async Task A_simulated_orange_call_needs_an_approval_but_no_passphrase()
    {
        var approval = await Rig.RequestApproval("execute_command", Command, Rig.Otto with { Confirmed = true });

        Assert.Equal((Tier.Orange, false), (approval.Tier, approval.KeywordRequired));
        Assert.Empty(Rig.Cluster.Effects);
        Assert.IsType<ToolOutcome.Completed>(await Rig.Approve(approval));
        Assert.Equal(["run uptime on pve2"], Rig.Cluster.Effects);
    }

    [Theory]
    [InlineData("other", "execute_command")]
    [InlineData("lab", "other")]
    public async Task A_real_cluster_or_a_tool_that_can_leave_the_simulator_needs_the_passphrase(
        string cluster,
        string tool
    )
    {
        (Rig.Cluster.SimulatedCluster, Rig.Cluster.SimulatedTool) = (cluster, tool);

        Assert.Equal(NoPassphrase, (await Rig.Invoke("execute_command", Command, Rig.Otto)).Verdict.Why);
        await Rig.SetKeyword();
        Assert.True((await Rig.RequestApproval("execute_command", Command, Rig.Otto)).KeywordRequired);
    }

    [Theory]
    [InlineData("tune 101", false)]
    [InlineData("""tidy {"cluster":"lab"}""", false)]
    [InlineData("tune 200", true)]
    [InlineData("""tidy {"cluster":"real"}""", true)]
    [InlineData("tidy {}", true)]
    public async Task A_job_needs_the_passphrase_unless_every_step_is_simulated(string otherStep, bool needsPassphrase)
    {
        await Rig.SetKeyword();

        Assert.Equal(needsPassphrase, (await _jobs.Request(CommandStep, otherStep)).KeywordRequired);
    }

    [Fact]
    public async Task An_approval_is_void_once_its_cluster_is_no_longer_simulated()
    {
        var approval = await Rig.RequestApproval("execute_command", Command, Rig.Otto);
        Rig.Cluster.SimulatedCluster = null;

        Assert.Equal("DENY_STATE", Rig.Code(await Rig.Approve(approval)));
        Assert.Empty(Rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_simulated_job_runs_without_the_passphrase()
    {
        Assert.IsType<ToolOutcome.Completed>(await _jobs.Run(CommandStep, CommandStep));
        Assert.Equal(["run uptime on pve2", "run uptime on pve2"], Rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_running_job_stops_once_its_cluster_is_no_longer_simulated()
    {
        await Rig.SetKeyword();
        _jobs.After(1, () => Rig.Cluster.SimulatedCluster = null);

        var outcome = await _jobs.Run(CommandStep, CommandStep);

        _jobs.AssertStopped(outcome, "approved for a simulated cluster", "run uptime on pve2");
    }

    [Fact]
    public async Task A_schedule_approved_without_the_passphrase_never_runs_on_a_real_cluster()
    {
        var request = SchedulingTools.Request("execute_command", Command);
        await Rig.Approve(await Rig.RequestApproval("create_schedule", request, Rig.Otto));
        var schedule = Assert.Single(_jobs.Schedules.Created);
        var arguments = schedule.Approval.Arguments;
        Assert.IsType<ToolOutcome.Completed>(await Rig.Invoke("execute_command", arguments, schedule));

        await Rig.SetKeyword();
        Rig.Cluster.SimulatedCluster = null;

        await Rig.AssertRefused("DENY_STATE", "execute_command", arguments, schedule, new("test", "later"));
    }

    [Fact]
    public async Task Roles_and_chat_services_are_not_exempt()
    {
        await Rig.AssertRefused("DENY_ROLE", "execute_command", Command, Rig.Vera);
        var approval = await Rig.RequestApproval("execute_command", Command, Rig.Model);

        Assert.Equal("DENY_ROLE", Rig.Code(await Rig.Approve(approval, Rig.Phone, seen: approval.Seen)));
        Assert.Empty(Rig.Cluster.Effects);
    }
}
