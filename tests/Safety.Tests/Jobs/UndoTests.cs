using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety.Tests.Jobs;

/// <summary>An undo runs once, as it was offered, and only over the state that its run has left.</summary>
public sealed class UndoTests : IDisposable
{
    private const string Tool = "set_notes";
    private const string Secret = "The password is hunter2. می\u200Cخواهم";
    private static readonly Caller.Operator User = Rig.Otto with { Confirmed = true };
    private readonly JobRig _rig = new();

    public void Dispose() => _rig.Dispose();

    [Fact]
    public async Task An_undo_restores_a_value_that_nothing_shows_or_stores_in_plain_text()
    {
        _rig.Cluster.GuestNotes[101] = Secret;
        var undo = await ChangeAsync("new");

        var approval = await _rig.Rig.RequestApproval(Tool, undo, Rig.Mcp);
        var stored = $"{_rig.Rig.QueryDatabase("SELECT arguments || plan FROM approvals WHERE run IS NULL")}";
        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Approve(approval));

        Assert.Equal(Secret, _rig.Cluster.GuestNotes[101]);
        stored += _rig.Rig.QueryDatabase("SELECT group_concat(arguments || text || undo) FROM runs");
        stored += _rig.Rig.QueryDatabase("SELECT group_concat(text) FROM payloads");
        Assert.DoesNotContain(
            "hunter2",
            undo + stored + JsonSerializer.Serialize(approval.Plan),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_undo_runs_once_even_if_the_same_state_returns()
    {
        var undo = await ChangeAsync("new");
        var waiting = await _rig.Rig.RequestApproval(Tool, undo, Rig.Model);
        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Invoke(Tool, undo, User));
        await ChangeAsync("new");

        AssertRefused(await _rig.Rig.Invoke(Tool, undo, User), "already undone");
        AssertRefused(await _rig.Rig.Approve(waiting), "already undone");
        AssertRefused(await _rig.Invoke(User, $"{Tool} {undo}"), "already undone");
        Assert.Equal("new", _rig.Cluster.GuestNotes[101]);
    }

    [Fact]
    public async Task A_job_cannot_use_one_undo_twice()
    {
        var step = $"{Tool} {await ChangeAsync("new")}";

        _rig.AssertStopped(await _rig.Run(step, step), "already undone", "notes 101", "notes 101");
    }

    [Theory]
    [InlineData(false, "its notes were changed")]
    [InlineData(true, "it was replaced")]
    public async Task An_undo_is_refused_after_a_later_change(bool isReplaced, string reason)
    {
        var undo = await ChangeAsync("new");
        if (isReplaced)
        {
            _rig.Cluster.Guests[101] = _rig.Cluster.Guests[101] with { Identity = "another" };
        }
        else
        {
            _rig.Cluster.GuestNotes[101] = "edited";
        }

        AssertRefused(await _rig.Rig.Invoke(Tool, undo, User), reason);
        AssertRefused(await _rig.Invoke(User, "tune 101", $"{Tool} {undo}"), reason);
        Assert.Single(_rig.Cluster.Effects);
    }

    [Fact]
    public async Task A_hidden_value_cannot_be_sent_to_another_guest_or_tool()
    {
        _rig.Cluster.GuestNotes[101] = Secret;
        var undo = await ChangeAsync("new");
        var moved = JsonNode.Parse(undo)!;
        moved["guest"] = 102;

        AssertRefused(await _rig.Rig.Invoke(Tool, moved.ToJsonString(), User), "cannot be edited");
        AssertRefused(await _rig.Rig.Invoke("post_notes", undo, User), "cannot be edited");
    }

    [Fact]
    public async Task An_undo_in_a_result_of_version_7_is_refused()
    {
        var run = await _rig.Rig.Invoke(Tool, """{"guest":101,"text":"new"}""", User);
        _rig.Rig.Tamper(
            "UPDATE runs SET text = json_remove(text, '$.undo.args.undo_of'); ALTER TABLE runs DROP COLUMN undo; "
                + "ALTER TABLE runs DROP COLUMN undone_by; PRAGMA user_version = 7"
        );
        _rig.Rig.Reopen();

        var undo = ReadUndo(_rig.Kernel.Invoker.Find(run.AuditId)!);

        AssertRefused(await _rig.Rig.Invoke(Tool, undo, User), "no record of the state");
    }

    [Fact]
    public async Task The_rest_of_a_partly_undone_job_can_be_undone()
    {
        _rig.Cluster.GuestNotes[101] = "first";
        var job = await _rig.Run($$"""{{Tool}} {"guest":101,"text":"a"}""", $$"""{{Tool}} {"guest":101,"text":"b"}""");

        foreach (var step in _rig.Find(job).Steps.Reverse())
        {
            Assert.IsType<ToolOutcome.Completed>(await _rig.Run($"{Tool} {step.Undo!.Arguments}"));
        }

        Assert.Equal("first", _rig.Cluster.GuestNotes[101]);
        Assert.All(_rig.Find(job).Steps, step => Assert.NotNull(step.UndoneBy));
    }

    [Fact]
    public async Task A_scheduled_undo_keeps_its_checks()
    {
        _rig.Cluster.GuestNotes[101] = Secret;
        var request = $$"""{"tool":"{{Tool}}","args":{{await ChangeAsync("new")}}}""";
        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Invoke("create_schedule", request, User));
        var schedule = Assert.Single(_rig.Schedules.Created);

        Assert.IsType<ToolOutcome.Completed>(await _rig.Rig.Invoke(Tool, schedule.Approval.Arguments, schedule));

        Assert.Equal(Secret, _rig.Cluster.GuestNotes[101]);
        Assert.DoesNotContain("hunter2", schedule.Approval.Arguments, StringComparison.Ordinal);
        AssertRefused(await _rig.Rig.Invoke(Tool, schedule.Approval.Arguments, schedule), "already undone");
    }

    private static void AssertRefused(ToolOutcome outcome, string reason) =>
        Assert.Contains(reason, Assert.IsType<ToolOutcome.Refused>(outcome).Why, StringComparison.Ordinal);

    private static string ReadUndo(ToolOutcome outcome) =>
        JsonNode.Parse(Assert.IsType<ToolOutcome.Completed>(outcome).Output.Text)!["undo"]!["args"]!.ToJsonString();

    private async Task<string> ChangeAsync(string text) =>
        ReadUndo(await _rig.Rig.Invoke(Tool, $$"""{"guest":101,"text":"{{text}}"}""", User));
}
