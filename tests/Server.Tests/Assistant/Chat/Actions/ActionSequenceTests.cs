using System.Text.Json;
using Jarvis.Assistant.Chat;
using Jarvis.Integrations.LanguageModels;
using Microsoft.Extensions.AI;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ActionSequenceTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData("start_vm", false, 1.5)]
    [InlineData("backup_guest", false, 1.5)]
    [InlineData("start_vm", true, 15)]
    [InlineData("backup_guest", true, 1.5)]
    [InlineData("execute_ssh", false, 60)]
    public void The_wait_depends_on_the_tool_and_the_client(string tool, bool singleResponse, double seconds) =>
        Assert.Equal(seconds, Create(singleResponse: singleResponse).GetWait(CreateCall(tool)).TotalSeconds);

    [Theory]
    [InlineData("start_vm", false, 1.5)]
    [InlineData("start_vm", true, 30)]
    [InlineData("backup_guest", true, 1.5)]
    public void The_wait_for_a_job_is_that_of_its_steps(string lastTool, bool singleResponse, double seconds)
    {
        var job = RawArguments.CreateCall(
            "call",
            "run_job",
            $$"""{"steps":[{"tool":"start_vm"},{"tool":"{{lastTool}}"}]}"""
        );

        Assert.Equal(seconds, Create(singleResponse: singleResponse).GetWait(job).TotalSeconds);
    }

    [Fact]
    public void The_actions_of_a_response_share_one_wait()
    {
        var sequence = Create();
        List<double> waits = [];
        for (var i = 0; i < 3; i++)
        {
            waits.Add(sequence.GetWait(CreateCall("start_vm")).TotalSeconds);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal([1.5, 0.5, 0], waits);
    }

    [Theory]
    [InlineData("snapshot a and restart it", ToolStatus.Completed, "restart_vm", 100, false)]
    [InlineData("snapshot a and restart it", ToolStatus.Failed, "restart_vm", 100, true)]
    [InlineData("snapshot a and restart it", ToolStatus.Unknown, "restart_vm", 100, true)]
    [InlineData("snapshot a and restart it", ToolStatus.Refused, "restart_vm", 100, true)]
    [InlineData("snapshot a and restart it", ToolStatus.Running, "restart_vm", 100, true)]
    [InlineData("snapshot a and restart it", ToolStatus.AwaitingApproval, "restart_vm", 100, true)]
    [InlineData("snapshot a and restart b", ToolStatus.AwaitingApproval, "restart_vm", 101, true)]
    [InlineData("snapshot a and restart b", ToolStatus.Failed, "restart_vm", 101, true)]
    [InlineData("snapshot a and restart b", ToolStatus.Refused, "restart_vm", 101, false)]
    [InlineData("snapshot a, then restart b", ToolStatus.Refused, "restart_vm", 101, true)]
    [InlineData("snapshot a, then restart it", ToolStatus.Completed, "restart_vm", 100, false)]
    [InlineData("snapshot a twice", ToolStatus.AwaitingApproval, "create_snapshot", 100, true)]
    [InlineData("snapshot a and b", ToolStatus.AwaitingApproval, "create_snapshot", 101, false)]
    [InlineData("snapshot a and b", ToolStatus.Running, "create_snapshot", 101, false)]
    [InlineData("snapshot a and b", ToolStatus.Refused, "create_snapshot", 101, false)]
    [InlineData("snapshot a and b", ToolStatus.Failed, "create_snapshot", 101, false)]
    [InlineData("snapshot a and b at once", ToolStatus.Failed, "create_snapshot", 101, false)]
    [InlineData("snapshot a and b as before-upgrade", ToolStatus.Failed, "create_snapshot", 101, false)]
    [InlineData("snapshot b once a has one", ToolStatus.Failed, "create_snapshot", 101, true)]
    [InlineData("snapshot a, then b", ToolStatus.Failed, "create_snapshot", 101, true)]
    [InlineData("snapshot a, then b", ToolStatus.Refused, "create_snapshot", 101, true)]
    [InlineData("snapshot a, then b", ToolStatus.Running, "create_snapshot", 101, true)]
    [InlineData("snapshot a, then b", ToolStatus.AwaitingApproval, "create_snapshot", 101, true)]
    [InlineData("snapshot a and note why", ToolStatus.AwaitingApproval, "remember", 100, false)]
    [InlineData("snapshot a, then watch it", ToolStatus.AwaitingApproval, "set_standing_request", 100, false)]
    public void A_dependent_step_runs_only_after_success(
        string request,
        ToolStatus first,
        string tool,
        int guest,
        bool isSkipped
    )
    {
        var sequence = Create(request);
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

    [Theory]
    [InlineData("check the config, then restart the service", "restart_service", true)]
    [InlineData("fix the service", "restart_service", false)]
    [InlineData("fix the service", "inspect_guest", false)]
    public void A_command_with_a_non_zero_exit_code_stops_later_steps_only_in_a_stated_order(
        string request,
        string tool,
        bool isSkipped
    )
    {
        var sequence = Create(request);
        var result = JsonElement.Parse("""{"exitCode":1,"output":"","errors":"syntax error"}""");
        Add(sequence, "execute_ssh", ToolStatus.Completed, result);

        Assert.Equal(isSkipped, sequence.FindSkip(CreateCall(tool)) is not null);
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

    private ActionSequence Create(string request = "do it", bool singleResponse = false)
    {
        var sequence = new ActionSequence(StatedOrder.IsIn(request), singleResponse, new ActionWaits(), _time);
        sequence.BeginResponse();
        return sequence;
    }
}
