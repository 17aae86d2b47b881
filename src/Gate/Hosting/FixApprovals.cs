using System.Security.Cryptography;
using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Presents proposed fixes as approval requests with the ID <c>fix-INCIDENT</c>. Deciding on one first creates a real
/// request, so the gate judges and audits it like any other.
/// </summary>
internal sealed class FixApprovals(
    ProposedFixSource source,
    SafetyKernel kernel,
    TwoPersonRules twoPersonRules,
    TimeProvider time
)
{
    private const string Prefix = "fix-";
    private const string Channel = "runbook";

    [Limit("Recent approval requests among which the request of a proposed fix is found")]
    private const int MaxRequestsSearched = 500;
    private const int MaxTextLength = 500;

    // A fix runs as its runbook, which has no scope, so a user with a scope cannot approve it.
    private IEnumerable<ProposedFix> Fixes => AmbientScope.Current is null ? source.List() : [];

    /// <summary>Leaves out fixes that a user has opened: their real request is listed instead.</summary>
    public IEnumerable<ApprovalView> List() => Fixes.Where(fix => fix.ApprovalId is null).Select(CreateView);

    public ProposedFix? Find(string id) =>
        id.StartsWith(Prefix, StringComparison.Ordinal)
            ? Fixes.FirstOrDefault(fix => fix.IncidentId == id[Prefix.Length..])
            : null;

    /// <summary>Returns the incident's latest approval request, also after its fix has left the list.</summary>
    public Approval? FindLatestRequest(string id) =>
        id.StartsWith(Prefix, StringComparison.Ordinal)
            ? kernel
                .Approvals.List(openOnly: false, MaxRequestsSearched)
                .FirstOrDefault(request =>
                    request is { Channel: Channel, Consent: Consent.Approval }
                    && request.Conversation == id[Prefix.Length..]
                )
            : null;

    public ApprovalView CreateView(ProposedFix fix) =>
        new(
            Prefix + fix.IncidentId,
            ApprovalState.Requested,
            fix.Plan.Tool,
            fix.Plan.Tier,
            fix.Verdict.Why,
            KeywordRequired: fix.Verdict.Code is VerdictCode.NeedsFactor,
            NeedsSecondApprover: twoPersonRules.AppliesTo(fix.Targets),
            fix.Actor,
            Person: null,
            Channel,
            // The tool's own summary reads as if the fix had run. The digest covers the original plan.
            fix.Plan with
            {
                Summary = Sanitize($"{fix.Description.TrimEnd('.')}."),
                Headline = fix.Headline,
                HasOwnSummary = true,
            },
            ComputeDigest(fix.Plan),
            fix.ProposedAt,
            ExpiresAt: time.GetUtcNow() + kernel.Options.ApprovalLives,
            DecidedAt: null,
            DecidedBy: null,
            Reason: null,
            AuditId: "",
            Run: null
        )
        {
            BareReason = AddCaution(fix.Verdict.BareReason, GetCaution(fix)),
        };

    public ApprovalView CreateView(Approval approval) =>
        ApprovalView.From(approval with { Plan = approval.GetApproverPlan() }) with
        {
            BareReason = AddCaution(approval.BareReason, FindCaution(approval)),
        };

    /// <summary>Returns the runbook's own reason for the request of a fix. The gate knows only that a runbook asks.</summary>
    public string? FindCaution(Approval approval) =>
        approval.Channel is Channel ? GetCaution(Fixes.FirstOrDefault(fix => fix.ApprovalId == approval.Id)) : null;

    /// <summary>Creates the real request, and binds an approval to the plan that the user has read.</summary>
    public async Task<Result<BoundDecision, ApiError>> BindDecisionAsync(
        ProposedFix fix,
        Decision decision,
        string user,
        CancellationToken cancellationToken
    )
    {
        // The plan behind a fix ID changes over time, so the ID alone does not say what the user has read.
        if (decision is Decision.Approve { Seen: null or "" })
        {
            return ApiError.BadRequest(
                "APPROVAL_SEEN_REQUIRED",
                $"Cannot approve a proposed fix without 'seen'. "
                    + $"Read the plan at GET /api/approvals/{Prefix}{fix.IncidentId} and send its 'seen' value."
            );
        }

        // The incident follows a decision with a short delay. Until then, the gate refuses a second decision.
        if (
            fix.ApprovalId is { } approvalId
            && kernel.Approvals.Find(approvalId) is { State: not (ApprovalState.Requested or ApprovalState.Expired) }
        )
        {
            return new BoundDecision(approvalId, decision);
        }

        var requested = await source.RequestApprovalAsync(fix.IncidentId, user, cancellationToken);
        if (requested.Value is not { } approval)
        {
            if (decision is Decision.Deny deny)
            {
                return await RejectWithoutRequestAsync(fix, deny, user, cancellationToken);
            }

            return requested.Error!;
        }

        // If the plan has changed, the gate gets a digest that does not match, and refuses.
        if (decision is Decision.Approve approve && approve.Seen == ComputeDigest(approval.Plan))
        {
            return new BoundDecision(approval.Id, approve with { Seen = approval.Seen });
        }

        return new BoundDecision(approval.Id, decision);
    }

    private async Task<Result<BoundDecision, ApiError>> RejectWithoutRequestAsync(
        ProposedFix fix,
        Decision.Deny deny,
        string user,
        CancellationToken cancellationToken
    )
    {
        var reason = deny.Reason is null ? null : Sanitize(deny.Reason);
        if (await source.RejectAsync(fix, user, reason, cancellationToken) is { } apiError)
        {
            return apiError;
        }

        return new BoundDecision(ApprovalId: null, deny);
    }

    private static string AddCaution(string reason, string? caution) => $"{reason} {caution}".Trim();

    private string? GetCaution(ProposedFix? fix) => fix?.Caution is { } caution ? Sanitize(caution) : null;

    private string Sanitize(string text) => PlainText.Shown(kernel.Redacted(text), MaxTextLength);

    /// <summary>Leaves out the headline, which only repeats the summary and which a stored request can lack.</summary>
    private static string ComputeDigest(ShownPlan plan)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(plan with { Headline = null }, GateJson.Default.ShownPlan);
        return Convert.ToHexStringLower(SHA256.HashData(json));
    }
}

/// <summary><c>ApprovalId</c> is null if the fix was rejected without a request, which leaves the gate nothing to decide.</summary>
internal sealed record BoundDecision(string? ApprovalId, Decision Decision);
