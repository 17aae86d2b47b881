namespace Jarvis.Safety.Tests.Audit;

/// <summary>The audit log read as one row per action.</summary>
public sealed class AuditActionTests : IDisposable
{
    private const string Arguments = """{"guest":101}""";
    private readonly Rig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task A_call_is_one_row_with_its_target_and_result()
    {
        var outcome = await _rig.Invoke("start_vm", Arguments, Rig.Model);

        var action = Assert.Single(_rig.Kernel.Audit.ReadActions());
        Assert.Equal(
            (outcome.AuditId, "model:otto", "test", "start_vm", AuditActionResult.Succeeded),
            (action.Id, action.Actor, action.Channel, action.Tool, action.Result)
        );
        Assert.Equal(["guest 101 (web) in lab"], action.Targets);
    }

    [Theory]
    [InlineData("break", Arguments, AuditActionResult.Failed)]
    [InlineData("break", """{"guest":101,"unsure":true}""", AuditActionResult.Unknown)]
    [InlineData("destroy_vm", Arguments, AuditActionResult.Refused)]
    [InlineData("stop_vm", Arguments, AuditActionResult.AwaitingApproval)]
    public async Task A_call_that_did_not_succeed_has_a_reason(string tool, string arguments, AuditActionResult result)
    {
        await _rig.Invoke(tool, arguments, Rig.Model);

        var action = Assert.Single(_rig.Kernel.Audit.ReadActions());
        Assert.Equal(result, action.Result);
        Assert.False(string.IsNullOrEmpty(action.Detail));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_request_and_its_decision_are_one_row(bool approvalsDeleted)
    {
        await _rig.Approve(await _rig.RequestApproval("stop_vm", Arguments, Rig.Model));
        await _rig.Deny(await _rig.RequestApproval("update_guest", Arguments, Rig.Model), "Not now.");
        if (approvalsDeleted)
        {
            _rig.QueryDatabase("DELETE FROM approvals");
        }

        var actions = _rig.Kernel.Audit.ReadActions();
        Assert.Equal(
            [("update_guest", AuditActionResult.Denied), ("stop_vm", AuditActionResult.Succeeded)],
            actions.Select(a => (a.Tool, a.Result))
        );
        Assert.All(actions, action => Assert.Equal(("model:otto", "otto"), (action.Actor, action.DecidedBy)));
        Assert.Equal("Not now.", actions[0].Detail);
    }

    [Fact]
    public async Task An_unanswered_request_expires()
    {
        await _rig.RequestApproval("stop_vm", Arguments, Rig.Model);
        _rig.Time.Advance(TimeSpan.FromDays(1));

        Assert.Equal(AuditActionResult.Expired, Assert.Single(_rig.Kernel.Audit.ReadActions()).Result);
    }

    [Fact]
    public async Task Actions_are_filtered_and_paged()
    {
        await _rig.Invoke("start_vm", Arguments, Rig.Otto);
        await _rig.Invoke("get_status", "{}", Rig.Otto);
        await _rig.Invoke("break", Arguments, Rig.Model, new Turn("chat", "c2"));
        var audit = _rig.Kernel.Audit;

        Assert.Equal(["break", "start_vm"], ReadTools(new()));
        Assert.Equal(["break", "get_status", "start_vm"], ReadTools(new() { IncludeReads = true }));
        Assert.Equal(["break"], ReadTools(new() { Channel = "chat" }));
        Assert.Equal(["start_vm"], ReadTools(new() { Result = AuditActionResult.Succeeded }));
        Assert.Equal(["start_vm"], ReadTools(new() { Row = new(Actor: "PERSON:", Text: "web") }));
        var newest = Assert.Single(audit.ReadActions(limit: 1));
        Assert.Equal("start_vm", Assert.Single(audit.ReadActions(newest.Seq)).Tool);

        string[] ReadTools(AuditActionFilter filter) => [.. audit.ReadActions(filter: filter).Select(a => a.Tool)];
    }
}
