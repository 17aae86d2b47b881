using static Jarvis.Safety.Tests.SchedulingTools;

namespace Jarvis.Safety.Tests.Approvals;

/// <summary>Requests for schedules, and the runs of approved schedules.</summary>
public sealed class ScheduleTests : IDisposable
{
    private const string Create = "create_schedule";
    private const string Web = """{"guest":101}""";
    private const string Command = """{"node":"pve2","command":"uptime"}""";
    private static readonly Caller.Operator Confirming = Rig.Otto with { Confirmed = true };

    private readonly SchedulingTools _tools = new();
    private readonly Rig _rig;

    public ScheduleTests() => _rig = new Rig(extraTools: [_tools]);

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_yellow_call_needs_a_confirmation_to_be_scheduled()
    {
        var approval = await _rig.RequestApproval(Create, Request("start_vm", """{"guest":"web"}"""), Rig.Model);
        Assert.Equal(Tier.Red, approval.Tier);
        Assert.Empty(_tools.Created);

        Assert.IsType<ToolOutcome.Completed>(await _rig.Approve(approval, Rig.Anna));

        var issued = Assert.Single(_tools.Created).Approval;
        Assert.Equal(("""{"cluster":"lab","guest":101}""", "anna"), (issued.Arguments, issued.ApprovedBy));
        Assert.Empty(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_call_without_a_target_is_bound_to_the_only_cluster()
    {
        _rig.Cluster.OnlyCluster = "lab";

        await _rig.Approve(await _rig.RequestApproval(Create, Request("tidy", "{}"), Rig.Model));

        Assert.Equal("""{"cluster":"lab"}""", Assert.Single(_tools.Created).Approval.Arguments);
    }

    [Fact]
    public async Task An_orange_call_needs_the_passphrase_and_stops_when_it_is_removed()
    {
        await _rig.SetKeyword();
        var approval = await _rig.RequestApproval(Create, Request("execute_command", Command), Confirming);
        Assert.True(approval.KeywordRequired);
        await _rig.Approve(approval, keyword: Rig.Keyword);
        var schedule = Assert.Single(_tools.Created);
        Assert.IsType<ToolOutcome.Completed>(await RunAsync(schedule));

        Assert.True(_rig.Kernel.Keyword.ForgetAtHost());

        await AssertRunRefusedAsync("DENY_STATE", schedule);
    }

    [Theory]
    [InlineData("DENY_BLACK", "destroy_vm", Web)]
    [InlineData("DENY_PROTECTED", "stop_vm", """{"guest":100}""")]
    [InlineData("DENY_ROLE", "administer", "{}")]
    [InlineData("DENY_ARGS", "get_status", "{}")]
    [InlineData("DENY_ARGS", "vm_nuke", "{}")]
    [InlineData("DENY_ARGS", "tidy", "{}")]
    [InlineData("DENY_ARGS", "stop_vm", """{"guest":101,"guest":102}""")]
    [InlineData("DENY_ARGS", "stop_vm", """{"guest":101,"confirmed":true}""")]
    [InlineData("DENY_ARGS", "notify", """{"text":"password=hunter2hunter2"}""")]
    [InlineData("DENY_ARGS", Create, """{"tool":"stop_vm","args":{"guest":101}}""")]
    public async Task A_call_that_cannot_be_approved_cannot_be_scheduled(string code, string tool, string args)
    {
        await _rig.AssertRefused(code, Create, Request(tool, args), Confirming);
        Assert.Empty(_tools.Created);
    }

    [Fact]
    public async Task A_command_that_its_plan_would_truncate_cannot_be_scheduled()
    {
        await _rig.SetKeyword();
        var args = $$"""{"node":"pve2","command":"uptime{{new string('\u200b', 3000)}}; reboot"}""";

        await _rig.AssertRefused("DENY_ARGS", Create, Request("execute_command", args), Confirming);
    }

    [Fact]
    public async Task Break_glass_grants_and_runbooks_do_not_create_schedules()
    {
        var request = Request("stop_vm", Web);
        var (_, breakGlass) = await _rig.Kernel.BreakGlassAsync(Rig.Anna, "the cluster is down", Rig.Cancellation);
        Assert.NotNull(breakGlass);
        Grant[] grants = [new(Create, [new("lab", Kind.Guest, "101")])];

        await _rig.RequestApproval(Create, request, Rig.Anna with { BreakGlass = breakGlass });
        await _rig.RequestApproval(Create, request, Rig.Key with { Grants = grants });
        await _rig.RequestApproval(Create, request, Rig.Mcp with { Grants = grants });
        await _rig.AssertRefused("DENY_ROLE", Create, request, Rig.Runbook with { Tool = Create });
        var refusal = await _rig.Invoke(Create, request, Rig.Runbook with { Tool = Create });

        Assert.Equal("A runbook cannot create schedules.", refusal.Verdict.Why);
        Assert.Empty(_tools.Created);
    }

    [Fact]
    public async Task A_request_for_a_later_action_allows_only_a_schedule()
    {
        var request = Request("start_vm", Web);
        var later = new Turn("chat", "c1") { IsQuestion = true, AllowsScheduling = true };

        await _rig.AssertRefused("DENY_QUESTION", Create, request, Rig.Model, new("chat", "c1") { IsQuestion = true });
        await _rig.AssertRefused("DENY_QUESTION", "start_vm", Web, Rig.Model, later);
        await _rig.RequestApproval(Create, request, Rig.Model, later);
    }

    [Fact]
    public async Task A_state_that_would_refuse_the_call_now_is_only_a_warning()
    {
        _rig.Cluster.Opened = true;
        var approval = await _rig.RequestApproval(Create, Request("open_gate", Web), Rig.Otto);

        Assert.Contains("A run would be refused right now: The gate of 101 is open.", approval.Plan.Warnings);
    }

    [Fact]
    public async Task A_schedule_runs_only_its_own_call()
    {
        var schedule = await CreateAsync("stop_vm", Web);

        Assert.Equal(Consent.Standing, Assert.IsType<ToolOutcome.Completed>(await RunAsync(schedule)).Verdict.Consent);
        await _rig.AssertRefused("DENY_ROLE", "stop_vm", """{"guest":102}""", schedule);
        await _rig.AssertRefused("DENY_ROLE", "start_vm", Web, schedule);
        await _rig.AssertRefused("DENY_ROLE", "get_status", "{}", schedule);
        await AssertRunRefusedAsync(
            "DENY_ROLE",
            schedule with
            {
                Approval = schedule.Approval with { Tier = Tier.Yellow },
            }
        );
        Assert.Equal(["stop 101"], _rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_replaced_guest_is_not_touched()
    {
        var (reading, single, selection) = (
            await CreateAsync("inspect", Web),
            await CreateAsync("stop_vm", Web),
            await CreateAsync("stop_many", """{"selector":{"tag":"prod"}}""")
        );
        _rig.Cluster.SetFingerprint(101, "more memory");
        Assert.IsType<ToolOutcome.Completed>(await RunAsync(reading));
        Assert.IsType<ToolOutcome.Completed>(await RunAsync(single));

        _rig.Cluster.Guests[101] = _rig.Cluster.Guests[101] with { Identity = "another guest" };

        await AssertRunRefusedAsync("DENY_STATE", reading);
        await AssertRunRefusedAsync("DENY_STATE", single);
        await AssertRunRefusedAsync("DENY_STATE", selection);
    }

    [Fact]
    public async Task A_run_needs_the_current_role_and_scope_of_its_creator_and_approver()
    {
        await _rig.Approve(await _rig.RequestApproval(Create, Request("stop_vm", Web), Rig.Model), Rig.Anna);
        var schedule = Assert.Single(_tools.Created);

        foreach (var user in new[] { "otto", "anna" })
        {
            _rig.Cluster.Roles[user] = Role.Viewer;
            await AssertRunRefusedAsync("DENY_ROLE", schedule);
            _rig.Cluster.Roles.TryRemove(user, out _);
            await AssertRunRefusedAsync("DENY_ROLE", schedule);
            _rig.Cluster.Roles[user] = Role.Operator;
            _rig.Cluster.Scopes[user] = new() { Pools = ["core"] };
            await AssertRunRefusedAsync("DENY_ROLE", schedule);
            _rig.Cluster.Scopes.Clear();
        }

        Assert.IsType<ToolOutcome.Completed>(await RunAsync(schedule));
    }

    [Fact]
    public async Task A_run_obeys_rules_that_were_added_later()
    {
        var schedule = await CreateAsync("stop_vm", Web);
        var tainted = new Turn("schedule", "s");
        tainted.Mark("notes");
        await _rig.AssertRefused("DENY_TAINT", "stop_vm", Web, schedule, tainted);

        _rig.Options = _rig.Options with { TwoPersons = [new TargetRule { Kind = Kind.Guest, Tag = "prod" }] };
        _rig.Reopen();
        await AssertRunRefusedAsync("DENY_ROLE", schedule);

        _rig.Cluster.Guests[101] = _rig.Cluster.Guests[101] with { Tags = ["jarvis-protected"] };
        await AssertRunRefusedAsync("DENY_PROTECTED", schedule);

        await _rig.Kernel.KillSwitch.SetAsync(true, Rig.Otto, Rig.Cancellation);
        await AssertRunRefusedAsync("DENY_KILL", schedule);
    }

    private async Task<Caller.Schedule> CreateAsync(string tool, string args)
    {
        Assert.IsType<ToolOutcome.Completed>(await _rig.Invoke(Create, Request(tool, args), Confirming));
        return _tools.Created.Last();
    }

    private Task<ToolOutcome> RunAsync(Caller.Schedule schedule) =>
        _rig.Invoke(schedule.Approval.Tool, schedule.Approval.Arguments, schedule, new("schedule", schedule.Id));

    private Task AssertRunRefusedAsync(string code, Caller.Schedule schedule) =>
        _rig.AssertRefused(
            code,
            schedule.Approval.Tool,
            schedule.Approval.Arguments,
            schedule,
            new("schedule", schedule.Id)
        );
}
