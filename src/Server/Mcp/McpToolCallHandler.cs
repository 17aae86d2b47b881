using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Jarvis.Server.Mcp;

/// <summary>
/// Passes MCP tool calls to the safety gate, and directs the client to the approval page when a call needs approval.
/// </summary>
internal sealed class McpToolCallHandler(
    SafetyKernel kernel,
    KeyTurns turns,
    McpPendingCalls pendingCalls,
    McpResultFactory results,
    TimeProvider time
)
{
    private const string ApprovalInputKey = "approval";
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long a repeated call waits for the user's decision.</summary>
    private static readonly TimeSpan ApprovalWaitTimeout = TimeSpan.FromSeconds(McpOutcomeWaiter.MaxWaitSeconds);

    public ToolCatalogue Catalog => kernel.Invoker.Catalogue;

    public async ValueTask<CallToolResult> CallAsync(
        RequestContext<CallToolRequestParams> request,
        string tool,
        ReadOnlyMemory<byte> arguments,
        CancellationToken cancellationToken
    )
    {
        var call = request.Services!.GetRequiredService<McpRequestContext>();
        call.IsHandled = true;
        var client = call.Client
            ?? throw new InvalidOperationException("The request was authenticated without a client.");
        arguments = QuotedIntegers.Unquote(arguments, Catalog.Find(tool)?.Schema, Catalog);
        var progress = new McpProgressReporter(request);
        var turn = turns.Begin(client.Key, new Turn("mcp", client.Key) { Progress = progress.Report });
        var initialTaintCount = turn.Taints.Count;
        var state = request.Params?.RequestState;
        var approvalId = state is null
            ? pendingCalls.Find(client, tool, arguments)
            : pendingCalls.ConsumeHandle(state, client, tool, arguments);
        // The client may disconnect before the call ends, so remember the call until its outcome is delivered.
        if (state is not null && approvalId is not null)
        {
            pendingCalls.Add(approvalId, client, tool, arguments);
        }

        var (outcome, isNewRun) = await ExecuteAsync(
            request,
            approvalId,
            tool,
            arguments,
            client,
            turn,
            cancellationToken
        );
        await progress.CompleteAsync();
        var definition = Catalog.Find(tool);
        var answer = await results.CreateAsync(call, definition, outcome, turn, initialTaintCount, cancellationToken);
        if (outcome is ToolOutcome.Waiting { Approval: var approval })
        {
            if (SupportsUrlElicitation(request))
            {
                throw CreateElicitation(
                    approval,
                    pendingCalls.IssueHandle(approval.Id, client, tool, arguments),
                    call.BaseUrl
                );
            }

            pendingCalls.Add(approval.Id, client, tool, arguments);
        }
        else if (approvalId is not null)
        {
            if (outcome is ToolOutcome.Running || FindPending(approvalId) is not null)
            {
                pendingCalls.Add(approvalId, client, tool, arguments);
            }
            else
            {
                pendingCalls.Remove(approvalId);
            }
        }

        return approvalId is not null && state is null && !isNewRun && FindApproval(approvalId) is { } earlierApproval
            ? McpResults.AddEarlierCallNote(answer, earlierApproval, outcome)
            : answer;
    }

    /// <summary>Refuses and audits a call without passing it to the safety gate.</summary>
    public CallToolResult Refuse(Caller.McpClient client, string tool, string reason)
    {
        var turn = turns.Begin(client.Key, new Turn("mcp", client.Key));
        return McpResults.Create(kernel.Invoker.Malformed(tool, reason, client, turn), null, turn, "");
    }

    /// <summary>
    /// Audits a call that does not reach <see cref="CallAsync"/>, because it could not be parsed or the SDK rejected
    /// it.
    /// </summary>
    public void AuditMalformed(McpRequestContext call, string reason)
    {
        if (call.Client is { } client)
        {
            kernel.Invoker.Malformed(
                call.Tool ?? "",
                reason,
                client,
                turns.Begin(client.Key, new Turn("mcp", client.Key))
            );
        }
    }

    /// <summary>Returns the outcome, and whether it is new rather than a repeated report of an earlier call.</summary>
    private async Task<(ToolOutcome Outcome, bool IsNew)> ExecuteAsync(
        RequestContext<CallToolRequestParams> request,
        string? approvalId,
        string tool,
        ReadOnlyMemory<byte> arguments,
        Caller.McpClient client,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        if (request.Params?.RequestState is null && approvalId is null)
        {
            return (await kernel.Invoker.InvokeAsync(tool, arguments, client, turn, cancellationToken), true);
        }

        // Pass an unknown handle to the gate as an unknown approval, so that the gate refuses and audits it.
        if (approvalId is null)
        {
            return (await kernel.Invoker.RedeemAsync("", tool, arguments, client, turn, cancellationToken), true);
        }

        if (request.Params?.RequestState is not null)
        {
            if (GetElicitationAction(request) is not "accept")
            {
                return (
                    new ToolOutcome.Refused
                    {
                        AuditId = FindApproval(approvalId)?.AuditId ?? "",
                        Verdict = new(
                            VerdictCode.DenyReplay,
                            "The user declined to continue in the client. "
                                + "The approval request stays open in Jarvis until it is decided or expires."
                        ),
                    },
                    true
                );
            }

            await WaitForDecisionAsync(approvalId, cancellationToken);
        }

        return await ResolveApprovalAsync(approvalId, tool, arguments, client, turn, cancellationToken);
    }

    /// <summary>
    /// Returns the outcome of an approval. Runs the approved call, unless the approver has already started it.
    /// </summary>
    private async Task<(ToolOutcome Outcome, bool IsNew)> ResolveApprovalAsync(
        string id,
        string tool,
        ReadOnlyMemory<byte> arguments,
        Caller.McpClient client,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        // A user may have edited the arguments, in which case the approval is still pending.
        if (FindPending(id) is { } pending)
        {
            return (
                new ToolOutcome.Waiting(pending)
                {
                    AuditId = pending.AuditId,
                    Verdict = new(pending.Verdict, pending.Why),
                },
                false
            );
        }

        // The approver may start the call immediately, so let that run go first.
        if (FindApproval(id) is { State: ApprovalState.Approved })
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }

        if (await GetRunOutcomeAsync(id, cancellationToken) is { } earlierRun)
        {
            return (earlierRun, false);
        }

        var outcome = await kernel.Invoker.RedeemAsync(id, tool, arguments, client, turn, cancellationToken);
        if (outcome is not ToolOutcome.Refused refused)
        {
            return (outcome, true);
        }

        return await GetRunOutcomeAsync(id, cancellationToken) is { } run
            ? (run, false)
            : (WithReason(refused, id), true);
    }

    private Approval? FindPending(string id) =>
        FindApproval(id) is { State: ApprovalState.Requested } pending && pending.ExpiresAt > time.GetUtcNow()
            ? pending
            : null;

    private async Task WaitForDecisionAsync(string id, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        while (
            FindApproval(id) is { State: ApprovalState.Requested }
            && time.GetElapsedTime(startedAt) < ApprovalWaitTimeout
        )
        {
            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private async Task<ToolOutcome?> GetRunOutcomeAsync(string id, CancellationToken cancellationToken) =>
        FindApproval(id) is { Run: { } run } ? await kernel.Invoker.EndOfAsync(run, cancellationToken) : null;

    private Approval? FindApproval(string id)
    {
        try
        {
            return kernel.Approvals.Find(id);
        }
        catch (StoreUnavailableException)
        {
            return null;
        }
    }

    private ToolOutcome.Refused WithReason(ToolOutcome.Refused refused, string id) =>
        FindApproval(id) is { State: ApprovalState.Denied, Reason: { } reason }
            ? refused with
            {
                Verdict = refused.Verdict with { Why = $"{refused.Verdict.Why} {reason}" },
            }
            : refused;

    private static bool SupportsUrlElicitation(RequestContext<CallToolRequestParams> request) =>
        request.Server.IsMrtrSupported && request.Server.ClientCapabilities?.Elicitation?.Url is not null;

    private static string? GetElicitationAction(RequestContext<CallToolRequestParams> request)
    {
        try
        {
            return request.Params?.InputResponses?.TryGetValue(ApprovalInputKey, out var answer) is true
                ? answer.Deserialize(InputResponse.ElicitResultJsonTypeInfo)?.Action
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static InputRequiredException CreateElicitation(Approval approval, string handle, string baseUrl) =>
        new(
            new Dictionary<string, InputRequest>
            {
                [ApprovalInputKey] = InputRequest.ForElicitation(
                    new ElicitRequestParams
                    {
                        Mode = "url",
                        ElicitationId = approval.Id,
                        Url = McpApprovalFormatter.GetUrl(approval, baseUrl),
                        Message = $"A user must approve this in Jarvis.\n{McpApprovalFormatter.FormatPlan(approval)}",
                    }
                ),
            },
            requestState: handle
        );
}
