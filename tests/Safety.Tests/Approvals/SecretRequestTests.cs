using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety.Tests.Jobs;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>A plan that asks the approver for a secret, which its requester must not see.</summary>
public sealed class SecretRequestTests : IDisposable
{
    private const string Password = "tangerine-walrus-81";
    private const string Tool = "attach_share";
    private const string Web = """{"guest":101}""";

    private readonly ShareTools _tools = new();
    private readonly JobTools _jobs = new();
    private readonly SchedulingTools _schedules = new();
    private readonly Rig _rig;

    public SecretRequestTests()
    {
        _rig = new(extraTools: [_tools, _jobs, _schedules]);
        _jobs.Cluster = _rig.Cluster;
    }

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task One_approval_runs_the_shown_plan_with_the_secret_and_stores_it_nowhere()
    {
        var approval = await _rig.RequestApproval(Tool, Web, Rig.Mcp);

        var outcome = Assert.IsType<ToolOutcome.Completed>(await ApproveAsync(approval, Password));

        Assert.Equal(new SecretRequest("password", "Password"), approval.Plan.AsksForSecret);
        Assert.Equal([Password], _tools.Received);
        Assert.Equal(outcome.AuditId, _rig.Kernel.Approvals.Find(approval.Id)!.Run);
        var audit = string.Concat(_rig.Kernel.Audit.Read().Select(row => row.Text));
        var stored = audit + _rig.QueryDatabase("SELECT arguments || plan FROM approvals");
        Assert.DoesNotContain(Password, stored, StringComparison.Ordinal);
        Assert.DoesNotContain("jarvis-encrypted", stored, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("abc", true)]
    [InlineData("two\nlines", true)]
    [InlineData(Password, false)]
    public async Task An_approval_that_cannot_pass_on_a_valid_secret_leaves_the_request_pending(
        string? secret,
        bool run
    )
    {
        var approval = await _rig.RequestApproval(Tool, Web, Rig.Model);

        var verdict = (await ApproveAsync(approval, secret, run)).Verdict;

        Assert.Equal((VerdictCode.DenyArgs, "password"), (verdict.Code, verdict.Argument));
        Assert.Equal(ApprovalState.Requested, _rig.Kernel.Approvals.Find(approval.Id)!.State);
        Assert.Empty(_tools.Received);
    }

    [Fact]
    public async Task A_secret_for_a_plan_that_asks_for_none_is_refused()
    {
        var approval = await _rig.RequestApproval("stop_vm", Web, Rig.Model);

        Assert.Equal("DENY_ARGS", Rig.Code(await ApproveAsync(approval, Password)));
    }

    [Fact]
    public async Task A_caller_that_repeats_the_approved_call_cannot_run_it_without_the_secret()
    {
        var approval = await _rig.RequestApproval(Tool, Web, Rig.Model);
        _rig.Tamper($"UPDATE approvals SET state = {(int)ApprovalState.Approved}, decided_by = 'otto'");

        Assert.Equal("DENY_ARGS", Rig.Code(await _rig.Redeem(approval, Web)));
        Assert.Empty(_tools.Received);
    }

    [Fact]
    public async Task A_chat_service_cannot_approve_even_with_the_secret()
    {
        var approval = await _rig.RequestApproval(Tool, Web, Rig.Model);

        var outcome = await ApproveAsync(approval, Password, by: Rig.Phone);

        Assert.Contains("in the dashboard", outcome.Verdict.Why, StringComparison.Ordinal);
        Assert.Empty(_tools.Received);
    }

    [Fact]
    public async Task A_confirmation_or_a_grant_still_needs_an_approver()
    {
        var key = Rig.Key with { Grants = [new Grant(Tool, [new Target("lab", Kind.Guest, "101")])] };

        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke(Tool, Web, key));
        Assert.IsType<ToolOutcome.Waiting>(await _rig.Invoke(Tool, Web, Rig.Otto with { Confirmed = true }));
        Assert.Empty(_tools.Received);
    }

    [Fact]
    public async Task A_user_can_pass_the_secret_with_the_call()
    {
        var arguments = $$"""{"guest":101,"password":"{{Password}}"}""";

        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke(Tool, arguments, Rig.Otto with { Confirmed = true }));
        Assert.Equal([Password], _tools.Received);
    }

    [Fact]
    public async Task Break_glass_is_refused()
    {
        var (_, breakGlass) = await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the router is on fire", Rig.Cancellation);

        await _rig.AssertRefused("DENY_ARGS", Tool, Web, Rig.Anna with { BreakGlass = breakGlass });
    }

    [Fact]
    public async Task A_job_or_a_schedule_cannot_contain_the_call()
    {
        var job = await _rig.Invoke(JobRig.Tool, JobRig.Arguments($"{Tool} 101"), Rig.Model);
        var schedule = await _rig.Invoke("create_schedule", SchedulingTools.Request(Tool, Web), Rig.Otto);

        Assert.Contains("which a job cannot store", job.Verdict.Why, StringComparison.Ordinal);
        Assert.Contains("which a schedule cannot store", schedule.Verdict.Why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_job_stops_at_a_step_that_asks_for_the_secret_only_at_its_turn()
    {
        _tools.NeedsPassword = false;
        var approval = await _rig.RequestApproval(
            JobRig.Tool,
            JobRig.Arguments("stop_vm 101", $"{Tool} 101"),
            Rig.Model
        );
        _jobs.BeforeStep = _ =>
        {
            _tools.NeedsPassword = true;
            return Task.CompletedTask;
        };

        var outcome = Assert.IsType<ToolOutcome.Failed>(await _rig.Approve(approval));

        Assert.Contains("needs the password", outcome.Why, StringComparison.Ordinal);
        Assert.Empty(_tools.Received);
    }

    [Fact]
    public async Task A_scheduled_run_that_now_asks_for_the_secret_is_refused()
    {
        _tools.NeedsPassword = false;
        await _rig.Approve(await _rig.RequestApproval("create_schedule", SchedulingTools.Request(Tool, Web), Rig.Otto));
        var schedule = Assert.Single(_schedules.Created);
        _tools.NeedsPassword = true;

        await _rig.AssertRefused("DENY_ARGS", Tool, schedule.Approval.Arguments, schedule);
    }

    private Task<ToolOutcome> ApproveAsync(Approval approval, string? secret, bool run = true, Caller? by = null) =>
        _rig.Kernel.Approvals.DecideAsync(
            approval.Id,
            new Decision.Approve(approval.Seen, Run: run) { Secret = secret },
            by ?? Rig.Otto,
            Rig.Cancellation
        );

    private sealed class ShareTools
    {
        public bool NeedsPassword { get; set; } = true;

        public List<string?> Received { get; } = [];

        [Tool(Tier.Red, Outside = false), Description("Attaches a share.")]
        public Planned<string> AttachShare(
            [Target(Kind.Guest)] GuestRef guest,
            [Length(5, 64)] SecretText? password = null
        )
        {
            var plan = new Plan
            {
                Summary = $"Attach the share to {guest.Id}.",
                AsksForSecret = NeedsPassword && password is null ? new("password", "Password") : null,
            };
            return new(plan, (run, _) =>
            {
                Received.Add((password ?? run.EnteredSecret)?.Reveal());
                return Task.FromResult($"attached to {guest.Id}");
            });
        }
    }
}
