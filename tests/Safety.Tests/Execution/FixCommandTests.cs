using System.ComponentModel;

namespace Jarvis.Safety.Tests.Execution;

/// <summary>The commands that a refusal or failure offers for copying.</summary>
public sealed class FixCommandTests : IDisposable
{
    private static readonly string[] Commands = ["add role", "grant role"];
    private readonly Rig _rig = new();
    private readonly SafetyKernel _kernel;

    public FixCommandTests() =>
        _kernel = new(
            ToolCatalogue.Of(new FailingTools()),
            _rig.Cluster.Host,
            _rig.Options,
            Path.Combine(_rig.Folder, "commands"),
            _rig.Time
        );

    public void Dispose()
    {
        _kernel.Dispose();
        _rig.Dispose();
    }

    [Fact]
    public async Task A_refusal_has_the_commands_of_its_plan()
    {
        var outcome = await InvokeAsync("refuse");

        Assert.Equal(Commands, Assert.IsType<ToolOutcome.Refused>(outcome).FixCommands);
    }

    [Theory]
    [InlineData("fail_inside")]
    [InlineData("fail_in_step")]
    public async Task A_failure_stores_the_commands_of_its_cause(string tool)
    {
        var outcome = await InvokeAsync(tool);

        Assert.Equal(Commands, Assert.IsType<ToolOutcome.Failed>(outcome).FixCommands);
        Assert.Equal(Commands, _kernel.Invoker.Find(outcome.AuditId)?.FixCommands);
    }

    [Fact]
    public async Task A_message_that_quotes_only_some_commands_offers_none()
    {
        var outcome = await InvokeAsync("fail_briefly");

        Assert.Null(Assert.IsType<ToolOutcome.Failed>(outcome).FixCommands);
    }

    private Task<ToolOutcome> InvokeAsync(string tool) =>
        _kernel.Invoker.InvokeAsync(
            tool,
            """{"guest":101}"""u8.ToArray(),
            Rig.Otto with
            {
                Confirmed = true,
            },
            _rig.Turn,
            Rig.Cancellation
        );

    public sealed class FailingTools
    {
        private readonly string _advice = string.Join(" and ", Commands);

        [Tool(Tier.Red, Outside = false), Description("Is refused by its plan.")]
        public Planned<string> Refuse([Target(Kind.Guest)] GuestRef guest) =>
            throw new WrongStateException($"{guest}: {_advice}").WithFixCommands(Commands);

        [Tool(Tier.Red, Outside = false), Description("Fails with an inner exception.")]
        public string FailInside([Target(Kind.Guest)] GuestRef guest) =>
            throw new InvalidOperationException($"{guest}: {_advice}", new IOException().WithFixCommands(Commands));

        [Tool(Tier.Red, Outside = false), Description("Fails after one of its steps.")]
        public string FailInStep([Target(Kind.Guest)] GuestRef guest, ToolRun run)
        {
            run.AddFixCommands(Commands);
            run.AddFixCommands(Commands);
            throw new InvalidOperationException($"{guest}: {_advice}");
        }

        [Tool(Tier.Red, Outside = false), Description("Fails with a shortened message.")]
        public string FailBriefly([Target(Kind.Guest)] GuestRef guest) =>
            throw new InvalidOperationException($"{guest}: {_advice[..^1]}").WithFixCommands(Commands);
    }
}
