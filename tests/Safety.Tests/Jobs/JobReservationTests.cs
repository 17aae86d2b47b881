using System.Text;

namespace Jarvis.Safety.Tests.Jobs;

/// <summary>A job reserves the guests of its remaining steps.</summary>
public sealed class JobReservationTests : IDisposable
{
    private const string Named = "The job “Upkeep” is still working on db (102) in lab.";
    private static readonly Caller.Operator User = Rig.Otto with { Confirmed = true };
    private readonly JobRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task Actions_jobs_and_earlier_requests_are_refused_with_the_name_of_the_job()
    {
        var earlier = await _rig.Rig.RequestApproval("tune", """{"guest":102}""", Rig.Model);
        var started = await HoldBeforeSecondStepAsync();

        AssertRefused(await _rig.Rig.Invoke("tune", """{"guest":102}""", User));
        AssertRefused(await _rig.Invoke(User, "tune 103", "tune 102"));
        AssertRefused(await _rig.Rig.Approve(earlier));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Invoke("power_off", """{"guest":101}""", User));
        _rig.Cluster.Release.SetResult();
        Assert.IsType<ToolOutcome.Completed>(await _rig.End(started));
        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Invoke("power_off", """{"guest":102}""", User));
        Assert.Equal(["tune 101 to 1", "off 101", "tune 102 to 1", "off 102"], _rig.Cluster.Effects);

        static void AssertRefused(ToolOutcome outcome)
        {
            Assert.StartsWith(Named, Assert.IsType<ToolOutcome.Refused>(outcome).Why, StringComparison.Ordinal);
            Assert.Equal(CauseCode.RunInProgress, outcome.Cause);
        }
    }

    [Fact]
    public async Task A_plan_names_the_job_only_to_callers_that_may_see_it()
    {
        await HoldBeforeSecondStepAsync();

        var own = await PreviewAsync(Rig.Otto);
        var foreign = await PreviewAsync(Rig.Mcp with { Owner = "paul" });

        Assert.StartsWith(Named, own.Plan!.Warnings[0], StringComparison.Ordinal);
        Assert.StartsWith("Another job is still working on db", foreign.Verdict.Why, StringComparison.Ordinal);

        Task<Preview> PreviewAsync(Caller caller) =>
            _rig.Kernel.Invoker.PreviewAsync(
                "tune",
                Encoding.UTF8.GetBytes("""{"guest":102}"""),
                caller,
                _rig.Rig.Turn,
                Rig.Cancellation
            );
    }

    [Fact]
    public async Task Only_a_power_plan_is_not_blocked()
    {
        const string Arguments = """{"guest":102}""";
        await _rig.Rig.SetKeyword();
        await HoldBeforeSecondStepAsync();
        var plan = new Caller.PowerPlan
        {
            Id = "lab",
            Owner = "anna",
            Role = Role.Admin,
            Approval = new()
            {
                Tool = "run_power_plan",
                Arguments = Arguments,
                Tier = Tier.Orange,
                Guests = [],
                ApprovedBy = "anna",
            },
        };

        await _rig.Rig.AssertRefused("DENY_STATE", "cut_power", Arguments, Rig.Anna);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Invoke("run_power_plan", Arguments, plan));
    }

    private async Task<ToolOutcome> HoldBeforeSecondStepAsync()
    {
        _rig.After(1, () =>
        {
            _rig.Cluster.Entered.TrySetResult();
            return _rig.Cluster.Release.Task;
        });
        var started = await _rig.Start(await _rig.Request("tune 101", "tune 102"));
        await _rig.Cluster.Entered.Task.WaitAsync(Rig.Cancellation);
        return started;
    }
}
