using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Calls tools on behalf of runbooks, through the safety gate.</summary>
internal sealed class RunbookToolInvoker(SafetyKernel kernel)
{
    private const string Channel = "runbook";

    /// <summary>Also true if the kill switch cannot be read.</summary>
    public bool IsKillSwitchOn => kernel.KillSwitch.State.Active;

    /// <summary>The reason why the kill switch cannot be read from safety.db, or null if it can.</summary>
    public string? SafetyStoreError =>
        kernel.KillSwitch.IsUnreadable ? kernel.Audit.Trouble ?? "the state of the kill switch cannot be read" : null;

    public int WritesPerIncident => kernel.Policy.Current.WritesPerIncident;

    public async Task<Result<JsonElement, string>> ReadAsync(
        string tool,
        JsonObject arguments,
        string cluster,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (kernel.Invoker.Catalogue.Find(tool) is not { Tier: Tier.Green })
        {
            throw new ArgumentException($"{tool} is not a read-only tool.", nameof(tool));
        }

        var outcome = await kernel.Invoker.InvokeAsync(
            tool,
            ToUtf8(WithCluster(arguments, cluster).ToJsonString()),
            caller,
            new Turn(Channel, ""),
            cancellationToken
        );
        // Wait for a read that outlasts the interactive timeout. The tool's own timeout still applies.
        while (
            outcome is ToolOutcome.Running
            && await kernel.Invoker.EndOfAsync(outcome.AuditId, cancellationToken) is { } finalOutcome
        )
        {
            outcome = finalOutcome;
        }

        return outcome switch
        {
            ToolOutcome.Completed { Output: { IsJson: true } output } => JsonElement.Parse(output.Text),
            ToolOutcome.Failed failed => failed.Why,
            ToolOutcome.Completed => "the result is too large to read",
            _ => outcome.Verdict.Why,
        };
    }

    /// <summary>Returns the gate's current verdict and plan for a call, without running it.</summary>
    public Task<Preview> PreviewAsync(
        ProposedCall call,
        Caller caller,
        string incidentId,
        CancellationToken cancellationToken
    ) =>
        kernel.Invoker.PreviewAsync(
            call.Tool,
            ToUtf8(call.Arguments),
            caller,
            new Turn(Channel, incidentId),
            cancellationToken
        );

    /// <summary>
    /// Starts a call, or returns the one that was started with the same key. The call never runs twice.
    /// </summary>
    public async Task<ToolOutcome> StartAsync(
        ProposedCall call,
        Caller caller,
        string incidentId,
        string idempotencyKey,
        CancellationToken cancellationToken
    )
    {
        BackgroundWork.Leave();
        return await kernel.Invoker.InvokeAsync(
            call.Tool,
            ToUtf8(call.Arguments),
            caller,
            new Turn(Channel, incidentId) { IdempotencyKey = idempotencyKey, AnswerAtOnce = true },
            cancellationToken
        );
    }

    /// <summary>Submits a call, which creates an approval request if the caller may not run it unattended.</summary>
    public Task<ToolOutcome> SubmitAsync(
        ProposedCall call,
        Caller caller,
        string incidentId,
        CancellationToken cancellationToken
    ) =>
        kernel.Invoker.InvokeAsync(
            call.Tool,
            ToUtf8(call.Arguments),
            caller,
            new Turn(Channel, incidentId) { AnswerAtOnce = true },
            cancellationToken
        );

    public ToolOutcome? FindOutcome(string auditId) => kernel.Invoker.Find(auditId);

    /// <exception cref="StoreUnavailableException">Approvals cannot be read.</exception>
    public Approval? FindApproval(string id) => kernel.Approvals.Find(id);

    /// <summary>Withdraws the approval requests of an incident that has ended.</summary>
    public void WithdrawRequests(string incidentId)
    {
        try
        {
            kernel.Approvals.WithdrawForIncident(incidentId);
        }
        catch (StoreUnavailableException)
        {
            // Nothing can be approved while the store is unavailable, and a request expires after minutes.
        }
    }

    /// <summary>Whether a user has approved the incident's fix. The incident records that some seconds later.</summary>
    public bool IsApproved(Incident incident)
    {
        try
        {
            var approval = incident.Approval is { } id ? FindApproval(id) : null;
            return approval is { State: ApprovalState.Approved } or { Run: not null };
        }
        catch (StoreUnavailableException)
        {
            return false;
        }
    }

    /// <summary>
    /// Creates the gate's caller for a runbook. A standing policy allows its calls from the required autonomy level up;
    /// below that, each call needs approval.
    /// </summary>
    public static Caller.Runbook CreateCaller(Runbook runbook, string incidentId, AutonomyLevel level) =>
        new()
        {
            Role = Role.Operator,
            Name = runbook.Name,
            Tool = runbook.Tool,
            Incident = incidentId,
            Autonomy = (int)level,
            Standing = runbook.HasStandingApproval
                ?
                [
                    new(
                        $"runbook/{runbook.Name}",
                        runbook.Name,
                        runbook.Tool,
                        runbook.TargetKind,
                        (int)runbook.RequiredAutonomy
                    ),
                ]
                : [],
        };

    public static ProposedCall CreateCall(Runbook runbook, RemediationPlan.Call plan, string cluster) =>
        new(
            runbook.Tool,
            (runbook.ToolTakesCluster ? WithCluster(plan.Arguments, cluster) : plan.Arguments).ToJsonString(),
            plan.LiveDescription
        );

    // Names and IDs are unique only within a cluster.
    private static JsonObject WithCluster(JsonObject arguments, string cluster)
    {
        var copy = (JsonObject)arguments.DeepClone();
        copy["cluster"] = cluster;
        return copy;
    }

    private static ReadOnlyMemory<byte> ToUtf8(string json) => Encoding.UTF8.GetBytes(json);
}
