using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using ModelContextProtocol.Protocol;
using Tool = Jarvis.Safety.Tool;

namespace Jarvis.Server.Mcp;

/// <summary>
/// Converts a tool outcome to an MCP result. Every result has the same envelope, so that truncated, waiting and running
/// results also match the schema.
/// </summary>
internal static class McpResults
{
    /// <summary>The output of a tool that returns no value.</summary>
    private const string NoResult = "null";

    private static readonly string[] Outcomes = ["completed", "failed", "refused", "waiting", "running", "unknown"];

    /// <summary>Returns the output schema of a tool, which describes the result of <see cref="Create"/>.</summary>
    public static JsonElement CreateSchema(Tool tool)
    {
        var properties = new JsonObject
        {
            ["outcome"] = new JsonObject { ["enum"] = new JsonArray([.. Outcomes.Select(o => JsonValue.Create(o))]) },
            ["auditId"] = StringSchema(),
            ["text"] = StringSchema(),
            ["upid"] = StringSchema(),
            ["snapshot"] = StringSchema(),
            ["rest"] = StringSchema(),
            ["untrusted"] = new JsonObject { ["const"] = true },
        };
        if (tool.Tier > Tier.Green)
        {
            properties["approval"] = new JsonObject { ["type"] = "object" };
            properties["summary"] = new JsonObject { ["type"] = "object" };
            var states = Enum.GetValues<VerificationState>().Select(state => JsonValue.Create(GetName(state)));
            properties["verification"] = new JsonObject
            {
                ["type"] = "object",
                ["properties"] = new JsonObject
                {
                    ["state"] = new JsonObject { ["enum"] = new JsonArray([.. states]) },
                    ["detail"] = StringSchema(),
                },
            };
        }

        if (tool.ResultSchema is { } schema)
        {
            var result = JsonNode.Parse(schema.GetRawText());
            properties["result"] = tool.AcceptsSelector
                ? new JsonObject { ["anyOf"] = new JsonArray(result, JsonNode.Parse(GuestTable.Schema.GetRawText())) }
                : result;
        }

        return JsonSerializer.SerializeToElement<JsonNode>(
            new JsonObject
            {
                ["type"] = "object",
                ["properties"] = properties,
                ["required"] = new JsonArray("outcome", "auditId"),
            }
        );

        static JsonObject StringSchema() => new() { ["type"] = "string" };
    }

    public static CallToolResult Create(ToolOutcome outcome, Tool? tool, Turn turn, string baseUrl)
    {
        var (name, text) = outcome switch
        {
            ToolOutcome.Completed { Output.Text: NoResult, Summary: { } only } => ("completed", only.Describe()),
            ToolOutcome.Completed done => ("completed", done.Output.Text),
            ToolOutcome.Failed failed => ("failed", outcome.Summary?.Explain(failed.Why) ?? failed.Why),
            ToolOutcome.Waiting waiting => ("waiting", McpApprovalFormatter.FormatRequest(waiting.Approval, baseUrl)),
            ToolOutcome.Running => ("running", $"Still running. {McpOutcomeWaiter.DescribeCall(outcome.AuditId)}"),
            ToolOutcome.Unknown unknown => (
                "unknown",
                $"The result is unknown, and the call will not be retried: {outcome.Summary?.Explain(unknown.Why) ?? unknown.Why}"
            ),
            { Summary: { } nothingToDo } => ("refused", $"{nothingToDo.Headline}."),
            _ => ("refused", $"{outcome.Verdict.Name}: {outcome.Verdict.Why}"),
        };
        var fields = new JsonObject { ["outcome"] = name, ["auditId"] = outcome.AuditId };
        if (outcome is ToolOutcome.Completed { Output: var output } completed)
        {
            if (output.IsJson)
            {
                fields["result"] = JsonNode.Parse(output.Text);
            }
            else
            {
                fields["text"] = output.Text;
            }

            if (output.Handle is not null)
            {
                fields["rest"] = McpResources.GetContinuationUri(output.Handle, output.Text.Length);
            }

            if (completed.Upid is not null)
            {
                fields["upid"] = completed.Upid;
            }

            if (completed.Snapshot is not null)
            {
                fields["snapshot"] = completed.Snapshot;
            }
        }
        else
        {
            fields["text"] = text;
        }

        if (outcome is ToolOutcome.Waiting { Approval: var approval })
        {
            fields["approval"] = McpApprovalFormatter.CreateFields(approval, baseUrl);
        }

        var isUntrusted =
            tool is { Outside: true } && outcome.MayContainUntrustedText() || HasUntrustedPlan(outcome, tool);
        if (isUntrusted)
        {
            fields["untrusted"] = true;
        }

        List<ContentBlock> content =
        [
            new TextContentBlock { Text = isUntrusted ? turn.Wrap(tool?.Name ?? "a plan", text) : text },
        ];
        if (outcome.Summary is { } summary)
        {
            fields["summary"] = CreateSummary(summary);
            if (
                outcome is ToolOutcome.Completed { Output.Text: not NoResult }
                && !summary.MatchesRequest()
                && summary.Headline is { } headline
            )
            {
                content.Add(new TextContentBlock { Text = $"{headline}." });
            }
        }

        if (outcome.Verification is { } verification)
        {
            fields["verification"] = new JsonObject
            {
                ["state"] = GetName(verification.State),
                ["detail"] = verification.Detail,
            };
            // A failure's text already has the contradiction.
            if (outcome is ToolOutcome.Completed)
            {
                content.Add(
                    new TextContentBlock { Text = ToolResultFormatter.DescribeVerification(verification, tool, turn) }
                );
            }
        }

        return new CallToolResult
        {
            Content = content,
            StructuredContent = JsonSerializer.SerializeToElement<JsonNode>(fields),
            IsError = outcome is ToolOutcome.Failed or ToolOutcome.Refused { Summary: null } or ToolOutcome.Unknown,
        };
    }

    public static bool HasUntrustedPlan(ToolOutcome outcome, Tool? tool) =>
        outcome is ToolOutcome.Waiting waiting && PlanFormatter.HasUntrustedText(waiting.Approval.Plan, tool);

    /// <summary>
    /// Adds a note that this is the outcome of an earlier call, because the client may have meant the identical call as
    /// a new one.
    /// </summary>
    public static CallToolResult AddEarlierCallNote(CallToolResult result, Approval approval, ToolOutcome outcome)
    {
        var note = outcome switch
        {
            ToolOutcome.Running =>
                "It is still running. Repeat the same call to get its result, which does not run it again.",
            ToolOutcome.Completed or ToolOutcome.Failed => "It was not run again. Call again to run it once more.",
            _ => null,
        };
        if (note is not null)
        {
            result.Content =
            [
                .. result.Content,
                new TextContentBlock
                {
                    Text =
                        $"This is the outcome of the call requested at {Timestamps.FormatExact(approval.AskedAt)}. {note}",
                },
            ];
        }

        return result;
    }

    public static CallToolResult CreateError(string reason) =>
        new() { Content = [new TextContentBlock { Text = reason }], IsError = true };

    private static JsonObject CreateSummary(RunSummary summary)
    {
        var targets = summary.Targets.Select(target => new JsonObject
        {
            ["target"] = target.Target,
            ["outcome"] = GetName(target.Outcome),
            ["detail"] = target.Detail,
        });
        var fields = new JsonObject
        {
            ["result"] = GetName(summary.Result),
            ["headline"] = summary.Headline,
            ["targets"] = new JsonArray([.. targets]),
        };
        if (summary.OmittedTargets > 0)
        {
            fields["omittedTargets"] = summary.OmittedTargets;
        }

        return fields;
    }

    private static string GetName(Enum value) => JsonNamingPolicy.CamelCase.ConvertName($"{value}");
}
