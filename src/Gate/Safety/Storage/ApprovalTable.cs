using Dapper;
using Microsoft.Data.Sqlite;

namespace Jarvis.Safety;

internal sealed class ApprovalTable(SqliteConnection connection)
{
    private const string Columns = """
        id, state, consent, tool, arguments, digest, policy, fingerprint, tier, verdict, why, two_persons, caller,
        actor, person, channel, conversation, targets, plan, seen, asked_at, expires_at, decided_at, decided_by,
        reason, audit, run
        """;

    public void Insert(Approval approval) =>
        connection.Execute(
            $"""
            INSERT INTO approvals({Columns}) VALUES (
                @Id, @State, @Consent, @Tool, @Arguments, @Digest, @Policy, @Basis, @Tier, @Verdict, @Why, @TwoPersons,
                @Caller, @Actor, @Person, @Channel, @Conversation, @Targets, @Plan, @Seen, @AskedAt, @ExpiresAt,
                @DecidedAt, @DecidedBy, @Reason, @AuditId, @Run)
            """,
            new
            {
                approval.Id,
                approval.State,
                approval.Consent,
                approval.Tool,
                approval.Arguments,
                approval.Digest,
                approval.Policy,
                approval.Basis,
                approval.Tier,
                approval.Verdict,
                approval.Why,
                approval.TwoPersons,
                approval.Caller,
                approval.Actor,
                approval.Person,
                approval.Channel,
                approval.Conversation,
                approval.Targets,
                Plan = new StoredPlan(approval.Plan, approval.BareReason).Serialize(),
                approval.Seen,
                approval.AskedAt,
                approval.ExpiresAt,
                approval.DecidedAt,
                approval.DecidedBy,
                approval.Reason,
                approval.AuditId,
                approval.Run,
            }
        );

    /// <summary>Replaces the call and the plan of a request, and records who last edited it.</summary>
    public void Replace(Approval approval, string? by) =>
        connection.Execute(
            """
            UPDATE approvals SET arguments = @Arguments, digest = @Digest, policy = @Policy, fingerprint = @Basis,
                tier = @Tier, verdict = @Verdict, why = @Why, two_persons = @TwoPersons, targets = @Targets,
                plan = @Plan, seen = @Seen, expires_at = @ExpiresAt, state = 0, decided_at = NULL, decided_by = @by
            WHERE id = @Id
            """,
            new
            {
                approval.Id,
                approval.Arguments,
                approval.Digest,
                approval.Policy,
                approval.Basis,
                approval.Tier,
                approval.Verdict,
                approval.Why,
                approval.TwoPersons,
                approval.Targets,
                Plan = new StoredPlan(approval.Plan, approval.BareReason).Serialize(),
                approval.Seen,
                approval.ExpiresAt,
                by,
            }
        );

    public Approval? Find(string id) =>
        connection
            .QueryFirstOrDefault<ApprovalRow>($"SELECT {Columns} FROM approvals WHERE id = @id", new { id })
            ?.ToApproval();

    public List<Approval> List(bool openOnly, int limit)
    {
        var sql = openOnly
            ? $"SELECT {Columns} FROM approvals WHERE state IN (0, 1) ORDER BY asked_at DESC LIMIT @limit"
            : $"SELECT {Columns} FROM approvals ORDER BY asked_at DESC LIMIT @limit";
        return [.. connection.Query<ApprovalRow>(sql, new { limit }).Select(row => row.ToApproval())];
    }

    /// <summary>Stores a decision. A denied call never runs, so its arguments are erased.</summary>
    public void Decide(string id, ApprovalState state, string by, string? reason, DateTimeOffset at) =>
        connection.Execute(
            """
            UPDATE approvals SET state = @state, decided_by = @by, reason = @reason, decided_at = @at,
                arguments = CASE WHEN @state = @Denied THEN '' ELSE arguments END
            WHERE id = @id
            """,
            new
            {
                id,
                state,
                by,
                reason,
                at,
                ApprovalState.Denied,
            }
        );

    public void MarkWithdrawn(string id, bool isReplaced) =>
        connection.Execute(
            """
            UPDATE approvals SET plan = json_set(
                plan, '$.' || @WithdrawnField, json('true'), '$.' || @ReplacedField, json(@replaced))
            WHERE id = @id
            """,
            new
            {
                id,
                StoredPlan.WithdrawnField,
                StoredPlan.ReplacedField,
                replaced = isReplaced ? "true" : "false",
            }
        );

    public void Extend(string id, DateTimeOffset until) =>
        connection.Execute("UPDATE approvals SET expires_at = @until WHERE id = @id", new { id, until });

    /// <summary>Marks the approval as used. Returns false if it was already used or is not approved.</summary>
    public bool Consume(string id, string runId) =>
        connection.Execute(
            "UPDATE approvals SET state = @Consumed, run = @runId WHERE id = @id AND state = @Approved",
            new
            {
                id,
                runId,
                ApprovalState.Consumed,
                ApprovalState.Approved,
            }
        ) == 1;

    /// <summary>
    /// Stores the final state of a used approval, and replaces its arguments with their redacted form.
    /// </summary>
    public void Finish(string runId, ApprovalState state, string redactedArguments) =>
        connection.Execute(
            "UPDATE approvals SET state = @state, arguments = @redactedArguments WHERE run = @runId",
            new
            {
                runId,
                state,
                redactedArguments,
            }
        );

    public void Expire(DateTimeOffset now) =>
        connection.Execute(
            "UPDATE approvals SET state = @Expired, arguments = '' WHERE state IN (0, 1) AND expires_at <= @now",
            new { now, ApprovalState.Expired }
        );

    /// <summary>Denies all pending or approved requests and returns their IDs.</summary>
    public List<string> DenyAll(string by, string reason, DateTimeOffset at, string? actor = null)
    {
        var ids = connection
            .Query<string>(
                "SELECT id FROM approvals WHERE state IN (0, 1) AND (@actor IS NULL OR actor = @actor)",
                new { actor }
            )
            .ToList();
        foreach (var id in ids)
        {
            Decide(id, ApprovalState.Denied, by, reason, at);
        }

        return ids;
    }

    public void RenameUser(string user, string newName) =>
        connection.Execute(
            """
            UPDATE approvals SET person = @newName WHERE person = @user;
            UPDATE approvals SET decided_by = @newName WHERE decided_by = @user
            """,
            new { user, newName }
        );

    public void RenameActor(string actor, string newName) =>
        connection.Execute("UPDATE approvals SET actor = @newName WHERE actor = @actor", new { actor, newName });

    public int CountRequestsSince((string Direct, string Assisted) actors, DateTimeOffset since) =>
        connection.ExecuteScalar<int>(
            "SELECT COUNT(*) FROM approvals WHERE actor IN (@Direct, @Assisted) AND asked_at > @since AND consent = 1",
            new
            {
                actors.Direct,
                actors.Assisted,
                since,
            }
        );

    public void DeleteBefore(DateTimeOffset cutoff) =>
        connection.Execute("DELETE FROM approvals WHERE state NOT IN (0, 1) AND asked_at < @cutoff", new { cutoff });

    internal sealed record ApprovalRow(
        string Id,
        ApprovalState State,
        Consent Consent,
        string Tool,
        string Arguments,
        string Digest,
        string Policy,
        string Fingerprint,
        Tier Tier,
        VerdictCode Verdict,
        string Why,
        bool TwoPersons,
        string Caller,
        string Actor,
        string? Person,
        string Channel,
        string Conversation,
        string Targets,
        string Plan,
        string Seen,
        DateTimeOffset AskedAt,
        DateTimeOffset ExpiresAt,
        DateTimeOffset? DecidedAt,
        string? DecidedBy,
        string? Reason,
        string Audit,
        string? Run
    )
    {
        public Approval ToApproval()
        {
            var stored = StoredPlan.Read(Plan);
            return new()
            {
                Id = Id,
                State = State,
                Consent = Consent,
                Tool = Tool,
                Arguments = Arguments,
                Digest = Digest,
                Policy = Policy,
                Basis = Fingerprint,
                Tier = Tier,
                Verdict = Verdict,
                Why = Why,
                BareReason = stored.BareReason,
                TwoPersons = TwoPersons,
                Caller = Caller,
                Actor = Actor,
                Person = Person,
                Channel = Channel,
                Conversation = Conversation,
                Targets = Targets,
                Plan = stored.Plan with { CanonicalArguments = Arguments is "" ? null : Arguments },
                Seen = Seen,
                AskedAt = AskedAt,
                ExpiresAt = ExpiresAt,
                DecidedAt = DecidedAt,
                DecidedBy = DecidedBy,
                Reason = Reason,
                IsWithdrawn = stored.IsWithdrawn,
                IsReplaced = stored.IsReplaced,
                AuditId = Audit,
                Run = Run,
            };
        }
    }
}
