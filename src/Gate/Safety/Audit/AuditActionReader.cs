using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Dapper;

namespace Jarvis.Safety;

/// <summary>Reads the audit log as one row per action.</summary>
internal static class AuditActionReader
{
    /// <summary>The field of a denial's payload that says whether the request was withdrawn.</summary>
    public const string WithdrawnField = "withdrawn";

    /// <summary>The approval column has no index, so the search for a request's run or denial is bounded.</summary>
    private const int MaxRowsUntilDecision = 10_000;
    private const string SummaryResult = "json_extract(outcome_payload.text, '$.summary.result')";
    private const int Failed = (int)AuditActionResult.Failed;
    private const int PartlyDone = (int)AuditActionResult.PartlyDone;
    private const int NothingToDo = (int)AuditActionResult.NothingToDo;
    private const int Undone = (int)AuditActionResult.Undone;

    // A run has another audit ID than its approval request. Once the run exists, it represents the action. The approvals
    // table has a shorter retention than the audit log, so it only supplements the audit rows.
    private static readonly string Sql = string.Create(
        CultureInfo.InvariantCulture,
        $"""
        SELECT * FROM (
            SELECT a.seq, a.id, a.at, a.actor, a.channel, a.tool, a.tier, a.verdict, payload.text AS payload,
                outcome_payload.text AS outcome, COALESCE(approval.decided_by, json_extract(payload.text, '$.approvedBy'),
                    substr(decision.actor, instr(decision.actor, ':') + 1)) AS decided_by,
                COALESCE(json_extract(decision_payload.text, '$.reason'), approval.reason) AS reason,
                CASE
                    WHEN a.part = {(int)AuditPart.Intent} THEN CASE
                        WHEN outcome.seq IS NULL AND a.tier <> {(int)Tier.Green} THEN {(int)AuditActionResult.Running}
                        WHEN {SummaryResult} = '{nameof(RunResult.PartlyDone)}' THEN {PartlyDone}
                        WHEN {SummaryResult} = '{nameof(RunResult.NothingToDo)}' THEN {NothingToDo}
                        WHEN {SummaryResult} = '{nameof(RunResult.Undone)}' THEN {Undone}
                        WHEN json_extract(outcome_payload.text, '$.outcome') = '{nameof(
            RunState.Completed
        )}' THEN {(int)AuditActionResult.Succeeded}
                        WHEN json_extract(outcome_payload.text, '$.outcome') = '{nameof(RunState.Failed)}' THEN {Failed}
                        ELSE {(int)AuditActionResult.Unknown} END
                    WHEN json_extract(payload.text, '$.cause') = '{nameof(CauseCode.NothingToDo)}' THEN {NothingToDo}
                    WHEN a.verdict GLOB 'DENY_*' THEN {(int)AuditActionResult.Refused}
                    WHEN a.verdict NOT GLOB 'NEEDS_*' THEN {(int)AuditActionResult.Succeeded}
                    WHEN a.part = {(int)AuditPart.Decision} THEN {(int)AuditActionResult.Refused}
                    WHEN decision.seq IS NOT NULL OR approval.state = {(int)ApprovalState.Denied} THEN {(int)
            AuditActionResult.Denied}
                    WHEN approval.state IN ({(int)ApprovalState.Requested}, {(int)
            ApprovalState.Approved}) AND approval.expires_at > @now
                        THEN {(int)AuditActionResult.AwaitingApproval}
                    ELSE {(int)AuditActionResult.Expired}
                END AS result,
                json_extract(decision_payload.text, '$.{WithdrawnField}') AS withdrawn
            FROM audit a
            LEFT JOIN supplemented_payloads payload ON payload.seq = a.seq
            LEFT JOIN audit outcome ON outcome.seq = (
                SELECT MAX(seq) FROM audit WHERE id = a.id AND part IN ({(int)AuditPart.Outcome}, {(int)
            AuditPart.Reconciled}))
            LEFT JOIN payloads outcome_payload ON outcome_payload.seq = outcome.seq
            LEFT JOIN approvals approval ON approval.id = a.approval AND a.part = {(int)
            AuditPart.Whole} AND a.verdict GLOB 'NEEDS_*'
            LEFT JOIN audit decision ON decision.seq = CASE WHEN a.part = {(int)
            AuditPart.Whole} AND a.verdict GLOB 'NEEDS_*' AND a.approval <> '' THEN (
                SELECT seq FROM audit
                WHERE seq > a.seq AND seq <= a.seq + {MaxRowsUntilDecision} AND approval = a.approval
                    AND (part = {(int)AuditPart.Intent} OR verdict = 'DENIED')
                ORDER BY seq LIMIT 1) END
            LEFT JOIN payloads decision_payload ON decision_payload.seq = decision.seq
            WHERE a.seq < @before
                AND a.part IN ({(int)AuditPart.Whole}, {(int)AuditPart.Intent}, {(int)AuditPart.Decision})
                AND a.verdict NOT IN ('APPROVED', 'DENIED', 'EDITED')
                AND approval.run IS NULL AND decision.part IS NOT {(int)AuditPart.Intent}
                AND (@IncludeReads OR a.tier <> {(int)Tier.Green} OR a.part <> {(int)AuditPart.Intent})
                AND (@Actor IS NULL OR instr(lower(a.actor), lower(@Actor)) > 0)
                AND (@Tool IS NULL OR a.tool = @Tool) AND (@Verdict IS NULL OR a.verdict = @Verdict)
                AND (@From IS NULL OR a.at >= @From) AND (@Until IS NULL OR a.at < @Until)
                AND (@Text IS NULL OR instr(lower(payload.text), lower(@Text)) > 0)
                AND (@Channel IS NULL OR a.channel = @Channel)
                AND (@targetKind IS NULL OR EXISTS (
                        SELECT 1 FROM json_each(payload.text, '$.{AuditTargets.DetailsField}') target
                        WHERE json_extract(target.value, '$.kind') = @targetKind
                            AND json_extract(target.value, '$.id') = @targetId
                            AND COALESCE(json_extract(target.value, '$.cluster'), '') = @targetCluster)))
        WHERE @Result IS NULL OR result = @Result OR (@Result = {Failed} AND result IN ({PartlyDone}, {Undone}))
        ORDER BY seq DESC LIMIT @limit
        """
    );

    /// <summary>Returns the matching actions that began below a sequence number, newest first.</summary>
    public static List<AuditAction> ReadPage(
        SafetyStore store,
        long before,
        int limit,
        AuditActionFilter filter,
        DateTimeOffset now
    )
    {
        var parameters = new
        {
            before,
            limit,
            filter.Row.Actor,
            filter.Row.Tool,
            filter.Row.Verdict,
            filter.Row.From,
            filter.Row.Until,
            filter.Row.Text,
            filter.Channel,
            filter.Result,
            filter.IncludeReads,
            now,
            targetKind = filter.Target?.Kind.ToString(),
            targetId = filter.Target?.Id,
            targetCluster = filter.Target?.Cluster,
        };
        var rows = AuditTable.Query(store, connection => connection.Query<AuditActionRow>(Sql, parameters));
        return [.. rows.Select(ToAction)];
    }

    private static AuditAction ToAction(AuditActionRow row)
    {
        var payload = JsonNode.Parse(row.Payload ?? "null");
        var outcome = JsonNode.Parse(row.Outcome ?? "null");
        var result = row.Result;
        return new()
        {
            Seq = row.Seq,
            Id = row.Id,
            At = row.At,
            Actor = row.Actor,
            Channel = row.Channel,
            Tool = row.Tool,
            Tier = row.Tier,
            Verdict = row.Verdict,
            Targets = AuditTargets.ReadLabels(payload),
            TargetDetails = AuditTargets.Read(payload),
            Result = result,
            HasChangedPlan = (string?)payload?["cause"] == nameof(CauseCode.TargetsChanged),
            IsWithdrawn =
                result is AuditActionResult.Denied && (row.Withdrawn ?? OldWithdrawalReasons.Contains(row.Reason)),
            Detail = result switch
            {
                AuditActionResult.Refused or AuditActionResult.AwaitingApproval => (string?)(
                    payload?["why"] ?? payload?["reason"]
                ),
                AuditActionResult.NothingToDo when outcome is null => (string?)payload?["why"],
                AuditActionResult.Denied or AuditActionResult.Expired => row.Reason,
                _ => (string?)(outcome?["text"] ?? payload?["reason"]),
            },
            // While a request is pending, the column holds the user who last edited it.
            DecidedBy = result is AuditActionResult.AwaitingApproval ? null : row.DecidedBy,
            Upid = (string?)outcome?["upid"],
            Verification = outcome
                ?["verification"]?.Deserialize(SafetyJson.Default.Verification)
                ?.AsStored(result is AuditActionResult.Succeeded),
            Summary = RunSummary.Read(outcome),
        };
    }

    internal sealed record AuditActionRow(
        long Seq,
        string Id,
        DateTimeOffset At,
        string Actor,
        string Channel,
        string Tool,
        Tier Tier,
        string Verdict,
        string? Payload,
        string? Outcome,
        string? DecidedBy,
        string? Reason,
        AuditActionResult Result,
        bool? Withdrawn
    );
}
