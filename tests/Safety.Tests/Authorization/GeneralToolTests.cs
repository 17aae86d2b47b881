using System.ComponentModel;
using System.Text.Json;
using Jarvis.Safety.Tests.Jobs;

namespace Jarvis.Safety.Tests.Authorization;

/// <summary>A tool that takes the parameters of another API, so that its name stands for many actions.</summary>
public sealed class GeneralToolTests : IDisposable
{
    private const string Tool = "configure";
    private const string Web = """{"values":{"guest":"101"}}""";

    private readonly GeneralTools _tools = new();
    private readonly JobTools _jobs = new();
    private readonly SchedulingTools _schedules = new();
    private readonly Rig _rig;

    public GeneralToolTests()
    {
        _rig = new Rig(extraTools: [_tools, _jobs, _schedules]);
        _jobs.Cluster = _rig.Cluster;
    }

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_grant_does_not_cover_it()
    {
        var key = Rig.Key with { Grants = [new(Tool, [new Target("lab", Kind.Guest, "101")])] };

        Assert.Equal("NEEDS_HUMAN", Rig.Code(await _rig.Invoke(Tool, Web, key)));
        Assert.Empty(_tools.Done);
    }

    [Fact]
    public async Task No_schedule_or_runbook_runs_it()
    {
        await _rig.AssertRefused("DENY_ROLE", Tool, Web, Rig.Runbook with { Tool = Tool });
        await _rig.AssertRefused("DENY_ROLE", "create_schedule", SchedulingTools.Request(Tool, Web), Rig.Anna);
        await _rig.AssertRefused(
            "DENY_ROLE",
            "create_schedule",
            SchedulingTools.Request(JobRig.Tool, JobRig.Arguments($"{Tool} {Web}")),
            Rig.Anna
        );
    }

    [Theory]
    [InlineData("administer_settings", "{}")]
    [InlineData(JobRig.Tool, """{"title":"Upkeep","steps":[{"tool":"administer_settings","args":{}}]}""")]
    public async Task Anyone_can_request_what_only_an_administrator_can_approve(string tool, string arguments)
    {
        var approval = await _rig.RequestApproval(tool, arguments, Rig.Otto with { Confirmed = true });

        Assert.Equal("DENY_ROLE", Rig.Code(await _rig.Approve(approval, Rig.Otto)));
        Assert.Empty(_tools.Done);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, Rig.Anna));
        Assert.Equal(["all"], _tools.Done);
    }

    [Fact]
    public async Task A_request_is_not_planned_as_an_undo()
    {
        await _rig.RequestApproval(Tool, Web, Rig.Model);

        Assert.Equal([CallOrigin.Caller], _tools.Origins.Distinct());
    }

    [Fact]
    public async Task A_step_that_needs_an_earlier_one_shows_its_targets_and_runs_at_its_turn()
    {
        var job = JobRig.Arguments(
            $$$"""{{{Tool}}} {"values":{"guest":"102"}}""",
            $$$"""{{{Tool}}} {"values":{"guest":"101","after":"102"}}"""
        );

        var approval = await _rig.RequestApproval(JobRig.Tool, job, Rig.Model);

        Assert.True(approval.Plan.Steps![1].IsDeferred);
        Assert.Equal("101", Assert.Single(approval.Plan.Steps[1].Targets).Target!.Id);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval));
        Assert.Equal(["102", "101"], _tools.Done);
    }

    private sealed class GeneralTools
    {
        public List<string> Done { get; } = [];

        public List<CallOrigin> Origins { get; } = [];

        [Tool(Tier.Red, Outside = false, Outline = nameof(Outline))]
        [ClusterWide, Description("Changes any setting.")]
        public Planned<string> Configure(ApiArguments values, CallOrigin origin)
        {
            Origins.Add(origin);
            if (Read(values, "after") is { } needed && !Done.Contains(needed))
            {
                throw new WrongStateException("Not yet.");
            }

            return new(new() { Summary = "Configure.", Touches = ListTargets(values) }, (_, _) =>
            {
                Done.Add(Read(values, "guest")!);
                return Task.FromResult("done");
            });
        }

        [Tool(Tier.Red, Outside = false, AdminApproves = true), ClusterWide, Description("Changes all settings.")]
        public string AdministerSettings()
        {
            Done.Add("all");
            return "done";
        }

        private static string? Read(ApiArguments values, string name) =>
            JsonElement.Parse(values.Json).TryGetProperty(name, out var value) ? value.GetString() : null;

        private static PlannedTarget[] ListTargets(ApiArguments values) =>
            [new(new(Kind.Guest, Read(values, "guest")!, "lab"), Effect.Changes)];

        private static StepOutline Outline(ApiArguments values) => new() { Targets = ListTargets(values) };
    }
}
