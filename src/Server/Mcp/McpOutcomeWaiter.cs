using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;
using Tool = Jarvis.Safety.Tool;

namespace Jarvis.Server.Mcp;

/// <summary>
/// Lets a client wait for the outcome of its own call that needs approval or is running. It only reads approvals and
/// runs, so it cannot start a call.
/// </summary>
internal sealed class McpOutcomeWaiter(
    SafetyKernel kernel,
    KeyTurns turns,
    McpPendingCalls pendingCalls,
    McpResultFactory results,
    TimeProvider time
)
{
    public const string ToolName = "wait_for_outcome";

    public const string Instructions =
        $"If the outcome of a call is waiting or running, call {ToolName} with its auditId instead of repeating the call.";

    /// <summary>Below the usual client timeout of one minute.</summary>
    [Limit("Time for which `wait_for_outcome` waits")]
    public const int MaxWaitSeconds = 40;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Returns the sentence that tells a client how to get the outcome of this call.</summary>
    public static string DescribeCall(string auditId) => $"Call {ToolName} with id {auditId} to get the outcome.";

    public DelegateMcpTool CreateTool() =>
        new(
            ToolName,
            "Waits for the outcome of your earlier call that is waiting for approval or still running, and returns "
                + "that call's result. Never starts a call, and also works after the call has ended. "
                + "If the outcome is still waiting or running, call this tool again.",
            $$$"""{"type":"object","properties":{"id":{"type":"string","description":"the auditId of the call"},"timeout_s":{"type":"integer","minimum":0,"maximum":{{{MaxWaitSeconds}}},"default":{{{MaxWaitSeconds}}}}},"required":["id"],"additionalProperties":false}""",
            readOnly: true,
            WaitAsync
        );

    private async ValueTask<CallToolResult> WaitAsync(
        RequestContext<CallToolRequestParams> request,
        JsonElement arguments,
        CancellationToken cancellationToken
    )
    {
        if (
            DelegateMcpTool.GetText(arguments, "id") is not { Length: > 0 } id
            || ParseTimeout(arguments) is not { } timeout
        )
        {
            return McpResults.CreateError(
                $"Pass the auditId of a call as id. The optional timeout_s is an integer from 0 to {MaxWaitSeconds}."
            );
        }

        var call = request.Services!.GetRequiredService<McpRequestContext>();
        var client = call.Client!;
        var startedAt = time.GetTimestamp();
        var status = GetStatus(id, client);
        while (status.IsOpen && time.GetElapsedTime(startedAt) < timeout)
        {
            await Task.Delay(PollInterval, time, cancellationToken);
            status = GetStatus(id, client);
        }

        if (status is { IsOpen: false, ApprovalId: { } approvalId })
        {
            pendingCalls.Remove(approvalId);
        }

        var turn = turns.Begin(client.Key, new Turn("mcp", client.Key));
        return await results.CreateAsync(call, status.Tool, status.Outcome, turn, turn.Taints.Count, cancellationToken);
    }

    // Models sometimes send numbers as strings, or ask for a longer wait than the schema allows.
    private static TimeSpan? ParseTimeout(JsonElement arguments)
    {
        if (!arguments.TryGetProperty("timeout_s", out var value) || value.ValueKind is JsonValueKind.Null)
        {
            return TimeSpan.FromSeconds(MaxWaitSeconds);
        }

        return int.TryParse(value.ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
            ? TimeSpan.FromSeconds(Math.Min(seconds, MaxWaitSeconds))
            : null;
    }

    private CallStatus GetStatus(string id, Caller.McpClient client)
    {
        try
        {
            return FindStatus(id, client)
                ?? CreateUnknown("this client has no pending or stored call with this ID. Check the target's state.");
        }
        catch (StoreUnavailableException)
        {
            return CreateUnknown("safety.db cannot be read. Wait again later.");
        }
    }

    /// <summary>Finds a call by the audit ID of its request or run, or by the ID of its approval.</summary>
    private CallStatus? FindStatus(string id, Caller.McpClient client)
    {
        var row = kernel.Audit.Of(id) is [var first, ..] ? first : null;
        var approval = kernel.Approvals.Find(row?.Approval ?? id);
        var tool = kernel.Invoker.Catalogue.Find(approval?.Tool ?? row?.Tool ?? "");
        // The client's role or scope may have narrowed since the call.
        if (tool is null || !McpFacade.IsVisible(tool, client))
        {
            return null;
        }

        if (approval is not null && (approval.Actor != client.Actor || approval.Person != client.Person))
        {
            return null;
        }

        var outcome = kernel.Invoker.Find(approval?.Run ?? id, client) ?? GetOutcomeWithoutRun(approval);
        return outcome is null ? null : new(outcome, tool, approval?.Id);
    }

    private static ToolOutcome? GetOutcomeWithoutRun(Approval? approval) =>
        approval?.State switch
        {
            ApprovalState.Requested or ApprovalState.Approved => new ToolOutcome.Waiting(approval)
            {
                AuditId = approval.AuditId,
                Verdict = new(approval.Verdict, approval.Why),
            },
            ApprovalState.Denied => new ToolOutcome.Refused
            {
                AuditId = approval.AuditId,
                Verdict = new(
                    VerdictCode.DenyReplay,
                    approval.IsWithdrawn
                        ? "The request was withdrawn, and the call did not run."
                        : $"The request was denied, and the call did not run. {approval.Reason}".TrimEnd()
                ),
            },
            ApprovalState.Expired => new ToolOutcome.Refused
            {
                AuditId = approval.AuditId,
                Verdict = new(VerdictCode.DenyExpired, "The approval request expired, and the call did not run."),
            },
            _ => null,
        };

    private static CallStatus CreateUnknown(string reason) =>
        new(
            new ToolOutcome.Unknown(reason, null) { AuditId = "", Verdict = new(VerdictCode.Allow, reason) },
            null,
            null
        );

    private sealed record CallStatus(ToolOutcome Outcome, Tool? Tool, string? ApprovalId)
    {
        public bool IsOpen => Outcome is ToolOutcome.Waiting or ToolOutcome.Running;
    }
}
