using System.Text.Json;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.Providers;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Actions;

public sealed class ActionSequenceTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData("start_vm", false, true, 1.5)]
    [InlineData("backup_guest", false, true, 1.5)]
    [InlineData("start_vm", true, true, 15)]
    [InlineData("backup_guest", true, true, 1.5)]
    [InlineData("execute_ssh", false, true, 60)]
    [InlineData("start_vm", false, false, 60)]
    [InlineData("backup_guest", false, false, 1.5)]
    public void The_wait_depends_on_the_tool_the_client_and_whether_an_action_follows(
        string tool,
        bool singleResponse,
        bool isLast,
        double seconds
    ) => Assert.Equal(seconds, Create(singleResponse).GetWait(tool, isLast).TotalSeconds);

    [Fact]
    public void The_actions_of_a_response_share_one_wait()
    {
        var sequence = Create();
        List<double> waits = [];
        for (var i = 0; i < 3; i++)
        {
            waits.Add(sequence.GetWait("backup_guest", isLast: i == 2).TotalSeconds);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal([1.5, 0.5, 0], waits);
    }

    [Theory]
    [InlineData(ToolStatus.Completed, "restart_vm", 100, false)]
    [InlineData(ToolStatus.Failed, "restart_vm", 100, true)]
    [InlineData(ToolStatus.Unknown, "restart_vm", 100, true)]
    [InlineData(ToolStatus.Refused, "restart_vm", 100, true)]
    [InlineData(ToolStatus.Running, "restart_vm", 100, true)]
    [InlineData(ToolStatus.AwaitingApproval, "restart_vm", 100, true)]
    [InlineData(ToolStatus.AwaitingApproval, "restart_vm", 101, true)]
    [InlineData(ToolStatus.AwaitingApproval, "create_snapshot", 100, true)]
    [InlineData(ToolStatus.AwaitingApproval, "create_snapshot", 101, false)]
    [InlineData(ToolStatus.Running, "create_snapshot", 101, false)]
    [InlineData(ToolStatus.Refused, "create_snapshot", 101, false)]
    [InlineData(ToolStatus.Failed, "create_snapshot", 101, true)]
    public void A_dependent_step_runs_only_after_success(ToolStatus first, string tool, int guest, bool isSkipped)
    {
        var sequence = Create();
        Add(sequence, "create_snapshot", first);

        Assert.Equal(isSkipped, sequence.FindSkip(CreateCall(tool, guest)) is not null);
    }

    [Fact]
    public void A_model_must_wait_once_a_step_was_skipped_for_an_approval()
    {
        var sequence = Create();
        Add(sequence, "stop_vm", ToolStatus.AwaitingApproval);
        Assert.False(sequence.MustWait);

        sequence.BeginResponse();
        var start = CreateCall("start_vm", 101);
        sequence.Add(start, sequence.FindSkip(start)!);

        Assert.True(sequence.MustWait);
    }

    [Fact]
    public void A_command_with_a_non_zero_exit_code_stops_the_changes_after_it_but_no_other_command()
    {
        var sequence = Create();
        var result = JsonElement.Parse("""{"exitCode":1,"output":"","errors":"syntax error"}""");
        Add(sequence, "execute_ssh", ToolStatus.Completed, result);

        Assert.Equal(ActionSequence.SkippedVerdict, sequence.FindSkip(CreateCall("restart_service"))?.Verdict);
        Assert.Null(sequence.FindSkip(CreateCall("inspect_guest")));
    }

    [Fact]
    public void A_model_can_retry_after_it_has_seen_a_failure()
    {
        var sequence = Create();
        Add(sequence, "create_snapshot", ToolStatus.Refused);

        sequence.BeginResponse();

        Assert.Null(sequence.FindSkip(CreateCall("create_snapshot")));
    }

    private static FunctionCallContent CreateCall(string tool, int guest = 100) =>
        RawArguments.CreateCall("call", tool, $$"""{"guest":{{guest}}}""");

    private static void Add(ActionSequence sequence, string tool, ToolStatus status, JsonElement? result = null) =>
        sequence.Add(
            CreateCall(tool),
            new()
            {
                Tool = tool,
                Status = status,
                Verdict = "ALLOW_LOGGED",
                AuditId = "audit",
                Result = result,
            }
        );

    private ActionSequence Create(bool singleResponse = false)
    {
        var sequence = new ActionSequence(singleResponse, new ActionWaits(), _time);
        sequence.BeginResponse();
        return sequence;
    }
}
