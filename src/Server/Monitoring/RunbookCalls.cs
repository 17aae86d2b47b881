using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;

namespace Jarvis.Server.Monitoring;

/// <summary>Calls tools for runbooks, through the one door.</summary>
internal sealed class RunbookCalls(SafetyKernel kernel)
{
    private const string Channel = "runbook";

    /// <summary>Unreadable counts as on.</summary>
    public bool Killed => kernel.KillSwitch.State.Active;

    public async Task<Reading> ReadAsync(
        string tool,
        JsonObject arguments,
        string cluster,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (kernel.Invoker.Catalogue.Find(tool) is not { Tier: Tier.Green })
        {
            throw new ArgumentException($"{tool} does more than read.", nameof(tool));
        }

        var outcome = await kernel.Invoker.InvokeAsync(
            tool,
            Bytes(In(arguments, cluster).ToJsonString()),
            caller,
            new Turn(Channel, ""),
            cancellationToken
        );
        // What takes longer than a person would be kept waiting is waited for here; the tool's own time limit ends it.
        while (
            outcome is ToolOutcome.Running
            && await kernel.Invoker.EndOfAsync(outcome.AuditId, cancellationToken) is { } later
        )
        {
            outcome = later;
        }

        return outcome switch
        {
            ToolOutcome.Completed { Output: { IsJson: true } output } => new(JsonElement.Parse(output.Text), null),
            ToolOutcome.Failed failed => new(null, failed.Why),
            ToolOutcome.Completed => new(null, "it is too long to be read here"),
            _ => new(null, outcome.Verdict.Why),
        };
    }

    /// <summary>How the gate would judge a call now, and what it would do.</summary>
    public Task<Preview> PreviewAsync(
        ProposedCall call,
        Caller caller,
        string incident,
        CancellationToken cancellationToken
    ) =>
        kernel.Invoker.PreviewAsync(
            call.Tool,
            Bytes(call.Arguments),
            caller,
            new Turn(Channel, incident),
            cancellationToken
        );

    /// <summary>Begins a call, or finds the one that was begun under the same key: there is never a second one.</summary>
    public Task<ToolOutcome> BeginAsync(
        ProposedCall call,
        Caller caller,
        string incident,
        string key,
        CancellationToken cancellationToken
    ) =>
        kernel.Invoker.InvokeAsync(
            call.Tool,
            Bytes(call.Arguments),
            caller,
            new Turn(Channel, incident) { IdempotencyKey = key, AnswerAtOnce = true },
            cancellationToken
        );

    /// <summary>Has a person asked for a call that is above what the caller may do alone.</summary>
    public Task<ToolOutcome> AskAsync(
        ProposedCall call,
        Caller caller,
        string incident,
        CancellationToken cancellationToken
    ) =>
        kernel.Invoker.InvokeAsync(
            call.Tool,
            Bytes(call.Arguments),
            caller,
            new Turn(Channel, incident) { AnswerAtOnce = true },
            cancellationToken
        );

    public ToolOutcome? Find(string auditId) => kernel.Invoker.Find(auditId);

    /// <exception cref="StoreUnavailableException">It cannot be read.</exception>
    public Approval? Approval(string id) => kernel.Approvals.Find(id);

    /// <summary>A runbook as the gate knows it. What it may do by itself stands as a policy on its calls; below that it asks a person for each.</summary>
    public static Caller.Runbook CallerOf(Runbook runbook, string incident, AutonomyLevel level) =>
        new()
        {
            Role = Role.Operator,
            Name = runbook.Name,
            Tool = runbook.Tool,
            Incident = incident,
            Autonomy = (int)level,
            Standing =
                runbook.Needs >= AutonomyLevel.Act
                    ? [new($"runbook/{runbook.Name}", runbook.Name, runbook.Tool, runbook.Touches, (int)runbook.Needs)]
                    : [],
        };

    public static ProposedCall CallOf(Runbook runbook, Cure.Call cure, string cluster) =>
        new(runbook.Tool, In(cure.Arguments, cluster).ToJsonString(), cure.InWords);

    // Names and numbers are unique within one cluster alone.
    private static JsonObject In(JsonObject arguments, string cluster)
    {
        var all = (JsonObject)arguments.DeepClone();
        all["cluster"] = cluster;
        return all;
    }

    private static ReadOnlyMemory<byte> Bytes(string json) => Encoding.UTF8.GetBytes(json);
}
