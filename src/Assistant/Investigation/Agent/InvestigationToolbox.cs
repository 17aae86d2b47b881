using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Investigation;

/// <summary>An investigation's access to the safety gate: it runs reads and previews fixes, and changes nothing.</summary>
internal sealed class InvestigationToolbox(SafetyKernel kernel, IChatToolDirectory chatTools, TimeProvider time)
{
    private const int MaxArgumentsLength = 200;

    /// <summary>The autonomy level at which the gate lets a runbook run a YELLOW tool.</summary>
    private const int YellowAutonomy = 3;

    /// <summary>A read that took longer to fail was not refused for its caller, so more rights would not help.</summary>
    private static readonly TimeSpan MaxRefusalTime = TimeSpan.FromSeconds(5);

    /// <summary>The identity of an investigation that no user started: an operator without an account or autonomy.</summary>
    public static Caller CreateCaller(string id, string tool = "") =>
        new Caller.Runbook
        {
            Role = Role.Operator,
            Name = "investigation",
            Tool = tool,
            Incident = id,
            Autonomy = 0,
        };

    public IReadOnlyList<AITool> Declare(InvestigationRun run) => chatTools.Declare(tool => CanRead(run.Caller, tool));

    /// <summary>Lists the tools that a report may propose, each with its required arguments.</summary>
    public string DescribeFixTools() =>
        string.Join(
            ", ",
            kernel
                .Invoker.Catalogue.Tools.Where(tool => ToolFacts.Get(tool.Name).IsOfferedTo(Audiences.InvestigationFix))
                .Select(tool => $"{tool.Name}({string.Join(", ", GetRequired(tool))})")
        );

    /// <summary>Runs one call, records it as a step and returns the text for the model.</summary>
    public async Task<string> ReadAsync(
        InvestigationRun run,
        FunctionCallContent call,
        int maxLength,
        CancellationToken cancellationToken
    )
    {
        call = chatTools.Resolve(call);
        if (chatTools.Search(call, run.Caller, tool => CanRead(run.Caller, tool)) is { } found)
        {
            return found;
        }

        var arguments = new JsonObject(
            (call.Arguments ?? new Dictionary<string, object?>()).Select(argument =>
                KeyValuePair.Create(
                    argument.Key,
                    argument.Value is JsonElement value ? JsonNode.Parse(value.GetRawText()) : null
                )
            )
        );
        run.StartStep(PlainText.Shown(call.Name, 60), arguments.Count == 0 ? null : Describe(arguments));
        var (outcome, caller) = await InvokeAsync(run, call, arguments, cancellationToken);
        if (run.IsShared)
        {
            run.Update(r => r with { Readers = r.Readers.Restrict(caller) });
        }

        if (outcome is ToolOutcome.Completed { Output: var output })
        {
            run.HasReadFiles |= kernel.FileConsents.MayReturnFiles(
                call.Name,
                JsonElement.Parse(arguments.ToJsonString())
            );
            var text = ReadOutput(output, caller, maxLength);
            var source = InvestigationPrompt.FormatSource(run, run.CompleteStep(text), call.Name);
            var isFiltered = caller.Role < run.Caller.Role && ToolFacts.Get(call.Name).SeesCaller;
            return isFiltered ? $"{source}\nThis result omits what only a higher role or one user can see." : source;
        }

        var error = GetError(outcome);
        run.FailStep(
            error,
            outcome is ToolOutcome.Refused ? InvestigationStepState.Refused : InvestigationStepState.Failed
        );
        return $"The call failed and cannot be cited.\n{run.Turn.Wrap(call.Name, error)}";
    }

    /// <summary>
    /// Plans a fix without running it or requesting approval. Returns null, and records why, if it cannot be proposed.
    /// </summary>
    public async Task<ProposedCall?> PreviewFixAsync(
        InvestigationRun run,
        DraftFix fix,
        CancellationToken cancellationToken
    )
    {
        var reason = "An investigation cannot propose this tool.";
        if (ToolFacts.Get(fix.Tool).IsOfferedTo(Audiences.InvestigationFix))
        {
            var arguments = WithCluster(fix.Tool, fix.Arguments, run.Subject.Cluster);
            var preview = await kernel.Invoker.PreviewAsync(
                fix.Tool,
                Encoding.UTF8.GetBytes(arguments),
                CreateCaller(run.Id, fix.Tool),
                run.Turn,
                cancellationToken
            );
            if (preview.Plan is { } plan && (preview.Verdict.Allows || preview.Verdict.Waits))
            {
                return new(fix.Tool, arguments, plan.Summary.TrimEnd('.'));
            }

            reason = preview.Verdict.Why;
        }

        run.StartStep($"Propose {PlainText.Shown(fix.Tool, 60)}", Describe(fix.Arguments));
        run.FailStep(reason, InvestigationStepState.Refused);
        return null;
    }

    private static string GetError(ToolOutcome outcome) =>
        outcome switch
        {
            ToolOutcome.Failed failed => failed.Why,
            ToolOutcome.Unknown unknown => unknown.Why,
            _ => outcome.Verdict.Why,
        };

    private static IEnumerable<string?> GetRequired(Tool tool) =>
        tool.Schema.TryGetProperty("required", out var names) ? names.EnumerateArray().Select(n => n.GetString()) : [];

    /// <summary>
    /// Returns the callers to try, fewest rights first. A shared report is hidden from the users who lack the rights
    /// that a read used, so each read uses as few as it can.
    /// </summary>
    private static List<Caller> ListCallers(InvestigationRun run, Tool tool)
    {
        if (!run.IsShared)
        {
            return [run.Caller];
        }

        var callers = Enum.GetValues<Role>()
            .Where(role => role >= CapabilitySource.GetMinRole(tool) && role <= run.Caller.Role)
            .Select(role => CreateCaller(run.Id) with { Role = role })
            .ToList();
        if (run.Caller.AccountId is not null)
        {
            callers.Add(run.Caller);
        }

        return ToolFacts.Get(tool.Name).SeesCaller ? callers : callers[..1];
    }

    /// <summary>Every read that the chat offers this caller. A wait reads nothing, and investigations do not nest.</summary>
    private bool CanRead(Caller caller, Tool tool) =>
        chatTools.IsOffered(tool)
        && tool is { OnlyReads: true, Waits: WaitKind.None, Name: not InvestigationTools.Name }
        && caller.Role >= CapabilitySource.GetMinRole(tool)
        && (caller.Scope is null || caller.Scope.Contains(tool.Name));

    /// <summary>Returns the outcome, and the caller with the fewest rights that gets it.</summary>
    private async Task<(ToolOutcome Outcome, Caller Caller)> InvokeAsync(
        InvestigationRun run,
        FunctionCallContent call,
        JsonObject arguments,
        CancellationToken cancellationToken
    )
    {
        var viewer = CreateCaller(run.Id) with { Role = Role.Viewer };
        var error = RawArguments.GetError(call);
        if (error is not null && !RawArguments.IsUndeclared(call))
        {
            return (kernel.Invoker.Malformed(call.Name, error, run.Caller, run.Turn), viewer);
        }

        if (kernel.Invoker.Catalogue.Find(call.Name) is not { } tool || error is not null || !CanRead(run.Caller, tool))
        {
            const string Reason = "An investigation can use only its read-only tools.";
            return (kernel.Invoker.Malformed(call.Name, Reason, run.Caller, run.Turn, VerdictCode.DenyRole), viewer);
        }

        var json = Encoding.UTF8.GetBytes(WithCluster(call.Name, arguments, run.Subject.Cluster));
        (ToolOutcome Outcome, Caller Caller)? failure = null;
        foreach (var caller in ListCallers(run, tool))
        {
            var startedAt = time.GetTimestamp();
            var outcome = await InvokeAsAsync(caller, tool, json, run.Turn, cancellationToken);
            if (outcome is ToolOutcome.Completed)
            {
                return (outcome, caller);
            }

            // An error can reveal something too, such as that a file does not exist.
            if (failure is null || GetError(failure.Value.Outcome) != GetError(outcome))
            {
                failure = (outcome, caller);
            }

            if (time.GetElapsedTime(startedAt) > MaxRefusalTime)
            {
                break;
            }
        }

        return failure!.Value;
    }

    private async Task<ToolOutcome> InvokeAsAsync(
        Caller caller,
        Tool tool,
        byte[] arguments,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        if (caller is Caller.Runbook runbook && tool.Tier is Tier.Yellow)
        {
            caller = runbook with { Tool = tool.Name, Autonomy = YellowAutonomy };
        }

        // Nobody answers an approval request during an investigation.
        if (
            (tool.Tier > Tier.Green || tool.CanBeRaised)
            && (await kernel.Invoker.PreviewAsync(tool.Name, arguments, caller, turn, cancellationToken)).Verdict.Waits
        )
        {
            const string Reason = "This read needs approval, which an investigation cannot request.";
            return kernel.Invoker.Malformed(tool.Name, Reason, caller, turn, VerdictCode.DenyRole);
        }

        var outcome = await kernel.Invoker.InvokeAsync(tool.Name, arguments, caller, turn, cancellationToken);
        while (
            outcome is ToolOutcome.Running
            && await kernel.Invoker.EndOfAsync(outcome.AuditId, cancellationToken) is { } next
        )
        {
            outcome = next;
        }

        return outcome;
    }

    // The gate cuts off the end of a long result, which holds the newest lines of a log.
    private string ReadOutput(ToolOutput output, Caller caller, int maxLength)
    {
        var text = output.Handle is { } handle
            ? kernel.Invoker.More(handle, caller, 0, output.TotalBytes) ?? output.Text
            : output.Text;
        try
        {
            return SourceText.FromJson(JsonElement.Parse(text), maxLength);
        }
        catch (JsonException)
        {
            return SourceText.Truncate(text, maxLength);
        }
    }

    // Keeps every call in the investigated cluster, whichever cluster the model names.
    private string WithCluster(string tool, JsonObject arguments, string cluster)
    {
        var copy = (JsonObject)arguments.DeepClone();
        if (
            kernel.Invoker.Catalogue.Find(tool) is { } definition
            && definition.Schema.TryGetProperty("properties", out var properties)
            && properties.TryGetProperty("cluster", out _)
        )
        {
            copy["cluster"] = cluster;
        }

        return copy.ToJsonString();
    }

    private string Describe(JsonObject arguments) =>
        PlainText.Shown(
            kernel.Redacted(SourceText.FromJson(JsonElement.Parse(arguments.ToJsonString()))).ReplaceLineEndings(" "),
            MaxArgumentsLength
        );
}
