using System.Text.Json;
using Jarvis.Server.Assistant.Actions;
using Jarvis.Server.Assistant.Loop;
using Jarvis.Server.LanguageModels.Providers;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Actions;

public sealed class ActionSequenceTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly List<double> _waits = [];

    [Theory]
    [InlineData("start_vm", false, 1.5)]
    [InlineData("backup_guest", false, 1.5)]
    [InlineData("start_vm", true, 15)]
    [InlineData("backup_guest", true, 1.5)]
    [InlineData("execute_ssh", false, 60)]
    public async Task The_wait_depends_on_the_tool_and_the_client(string tool, bool singleResponse, double seconds)
    {
        await AddAsync(Create("do it", singleResponse), tool, ToolStatus.Completed);

        Assert.Equal([seconds], _waits);
    }

    [Fact]
    public async Task Several_quick_actions_share_one_wait()
    {
        var sequence = Create("start a, b and c");
        for (var i = 0; i < 3; i++)
        {
            await AddAsync(sequence, "start_vm", ToolStatus.Completed);
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.Equal([1.5, 0.5, 0], _waits);
        Assert.False(sequence.IsInBackground);
    }

    [Fact]
    public async Task Actions_after_a_running_one_are_queued_and_not_called_done()
    {
        var sequence = Create("back up a and shut it down");

        await AddAsync(sequence, "back up a", ToolStatus.Running);
        var queued = await AddAsync(sequence, "shut down a", ToolStatus.Completed);

        Assert.Equal(ToolStatus.Queued, queued.Status);
        Assert.Single(_waits);
        Assert.True(sequence.IsInBackground);
        var message = sequence.GetStatusMessage();
        Assert.Equal("In progress: back up a. Queued: shut down a. I will report the result here.", message);
        Assert.Empty(ClaimDetector.FindClaims(message));
    }

    [Theory]
    [InlineData("snapshot a and restart it", ToolStatus.Failed, "restart_vm", ToolStatus.Refused)]
    [InlineData("snapshot a and restart it", ToolStatus.Unknown, "restart_vm", ToolStatus.Refused)]
    [InlineData("snapshot a and restart it", ToolStatus.AwaitingApproval, "restart_vm", ToolStatus.Queued)]
    [InlineData("snapshot a, then restart it", ToolStatus.Refused, "restart_vm", ToolStatus.Refused)]
    [InlineData("snapshot a, then restart it", ToolStatus.AwaitingApproval, "restart_vm", ToolStatus.Queued)]
    [InlineData("snapshot a, then restart it", ToolStatus.Completed, "restart_vm", ToolStatus.Completed)]
    [InlineData("snapshot a, then b", ToolStatus.Failed, "create_snapshot", ToolStatus.Refused)]
    [InlineData("snapshot a and b", ToolStatus.Failed, "create_snapshot", ToolStatus.Completed)]
    [InlineData("snapshot a and b at once", ToolStatus.Failed, "create_snapshot", ToolStatus.Completed)]
    [InlineData("snapshot b once a has one", ToolStatus.Failed, "create_snapshot", ToolStatus.Refused)]
    [InlineData("snapshot a and b as before-upgrade", ToolStatus.Failed, "create_snapshot", ToolStatus.Completed)]
    [InlineData("snapshot a and b", ToolStatus.AwaitingApproval, "create_snapshot", ToolStatus.Completed)]
    public async Task A_dependent_step_runs_only_after_success(
        string request,
        ToolStatus first,
        string secondTool,
        ToolStatus expected
    )
    {
        var sequence = Create(request);
        await AddAsync(sequence, "create_snapshot", first);

        var second = await AddAsync(
            sequence,
            secondTool,
            ToolStatus.Completed,
            guest: secondTool is "restart_vm" ? 100 : 101
        );

        Assert.Equal(expected, second.Status);
        Assert.Equal(expected is ToolStatus.Completed ? 2 : 1, _waits.Count);
    }

    [Theory]
    [InlineData("update_guest", 101, ToolStatus.AwaitingApproval)]
    [InlineData("update_guest", 100, ToolStatus.Queued)]
    [InlineData("restart_vm", 101, ToolStatus.Queued)]
    public async Task A_models_step_waits_for_an_approval_unless_it_repeats_it_on_another_guest(
        string tool,
        int guest,
        ToolStatus expected
    )
    {
        var sequence = Create("trim them");
        await AddAsync(sequence, "update_guest", ToolStatus.AwaitingApproval, guest: 100);

        var second = await AddAsync(sequence, tool, ToolStatus.AwaitingApproval, round: 2, guest: guest);

        Assert.Equal(expected, second.Status);
    }

    [Fact]
    public async Task A_command_with_a_non_zero_exit_code_stops_the_steps_after_it()
    {
        var sequence = Create("check the config, then restart the service");
        var result = JsonElement.Parse("""{"exitCode":1,"output":"","errors":"syntax error"}""");
        await AddAsync(sequence, "execute_ssh", ToolStatus.Completed, result: result);

        var restart = await AddAsync(sequence, "restart_service", ToolStatus.Completed);

        Assert.Equal(ActionStep.SkippedVerdict, restart.Verdict);
    }

    [Fact]
    public async Task A_model_can_retry_after_it_has_seen_a_failure()
    {
        var sequence = Create("snapshot a, then restart it");
        await AddAsync(sequence, "create_snapshot", ToolStatus.Refused);

        var retry = await AddAsync(sequence, "create_snapshot", ToolStatus.Completed, round: 2);

        Assert.Equal(ToolStatus.Completed, retry.Status);
    }

    private ActionSequence Create(string request, bool singleResponse = false) =>
        new(request, singleResponse, call => call.Name, _ => null, new ActionWaits(), _time);

    private Task<ToolAnswer> AddAsync(
        ActionSequence sequence,
        string tool,
        ToolStatus status,
        int round = 1,
        JsonElement? result = null,
        int? guest = null
    ) =>
        sequence.AddAsync(
            round,
            new ActionStep(
                RawArguments.CreateCall($"call{sequence.Steps.Count}", tool, $$"""{"guest":{{guest ?? 100}}}"""),
                (wait, _) =>
                {
                    _waits.Add(wait.TotalSeconds);
                    return Task.FromResult(
                        new ToolAnswer
                        {
                            Tool = tool,
                            Status = status,
                            Verdict = "ALLOW_LOGGED",
                            AuditId = "audit",
                            Result = result,
                        }
                    );
                }
            )
            {
                IsFromModel = guest is not null,
            },
            TestContext.Current.CancellationToken
        );
}
