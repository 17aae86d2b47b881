using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Safety;

/// <summary>
/// Knows which hosted models and API keys may read the content of files. No list finds every secret in a file, so
/// redaction alone does not protect it.
/// </summary>
/// <remarks><see cref="FileConsentRules"/> has the gate's decisions.</remarks>
public sealed class FileConsents
{
    private const int MaxErrorLength = 1000;

    [Limit("Time for which an API key may read file content after one approval")]
    private static readonly TimeSpan KeyLifetime = TimeSpan.FromHours(1);

    private readonly KernelContext _context;

    internal FileConsents(KernelContext context) => _context = context;

    /// <summary>Whether the recipient may read file content in this conversation. False if the store cannot be read.</summary>
    public bool Allows(FileRecipient recipient, string conversation) =>
        Read(transaction => transaction.FileConsents.Covers(recipient.Id, conversation, _context.Clock.Now));

    /// <summary>Whether the recipient may always read file content. False if the store cannot be read.</summary>
    public bool AllowsAlways(FileRecipient recipient) =>
        Read(transaction => transaction.FileConsents.IsAlways(recipient.Id));

    /// <summary>
    /// Allows the recipient to always read file content, or ends all its consents. The host must have checked that the user
    /// manages the model or key.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void SetAlways(FileRecipient recipient, bool isAllowed, Caller.Operator by) =>
        _context.Store.Write(transaction => SetAlways(transaction, recipient, isAllowed, by));

    /// <summary>Lists the conversations that have a consent.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be read.</exception>
    public IReadOnlyList<string> ListConversations() =>
        [
            .. _context
                .Store.Write(transaction => transaction.FileConsents.List())
                .Select(row => row.Conversation)
                .Where(conversation => conversation.Length > 0)
                .Distinct(StringComparer.Ordinal),
        ];

    /// <summary>Deletes the consents for which the predicate, given the recipient's ID and the conversation, is true.</summary>
    /// <exception cref="StoreUnavailableException">The store cannot be written.</exception>
    public void DeleteWhere(Func<string, string, bool> hasEnded) =>
        _context.Store.Write(transaction =>
        {
            foreach (var (recipient, conversation) in transaction.FileConsents.List())
            {
                if (hasEnded(recipient, conversation))
                {
                    transaction.FileConsents.Delete(recipient, conversation);
                }
            }
        });

    /// <summary>Whether the result of a call, or of a step of its job, can contain file content.</summary>
    public bool MayReturnFiles(string tool, JsonElement arguments)
    {
        if (_context.Catalogue.Find(tool) is not { } definition)
        {
            return false;
        }

        if (!definition.RunsJob)
        {
            return FileConsentRules.MayReturnFiles(definition, arguments);
        }

        return FileConsentRules.GetArgument(arguments, "steps") is { ValueKind: JsonValueKind.Array } steps
            && steps
                .EnumerateArray()
                .Any(step =>
                    MayReturnFiles(
                        FileConsentRules.GetArgument(step, "tool").ToString(),
                        FileConsentRules.GetArgument(step, "args")
                    )
                );
    }

    /// <summary>Returns the plan without its diffs, if the caller may not read file content.</summary>
    public ShownPlan WithholdDiffs(ShownPlan plan, Caller caller, Turn turn)
    {
        return FindMissing(caller, turn) is null
            ? plan
            : plan with
            {
                Blocks = Withhold(plan.Blocks),
                Steps = plan.Steps?.Select(step => step with { Blocks = Withhold(step.Blocks) }).ToList(),
            };

        static List<PlanBlock>? Withhold(IReadOnlyList<PlanBlock>? blocks) =>
            blocks?.Select(block => block.Kind is PlanBlockKind.Diff ? block with { Lines = [] } : block).ToList();
    }

    /// <summary>Returns the key or hosted model that receives the turn's results and may not read file content, or null.</summary>
    internal FileRecipient? FindMissing(Caller caller, Turn turn) =>
        new[] { FileRecipient.FromCaller(caller), turn.FileRecipient }
            .OfType<FileRecipient>()
            .FirstOrDefault(recipient => !Allows(recipient, turn.Conversation));

    /// <summary>Prepares a call with the recipient whose consent it lacks. The plan reads no file for such a recipient.</summary>
    internal async Task<PreparedToolCall> PrepareAsync(
        Tool tool,
        ReadOnlyMemory<byte> json,
        Caller caller,
        Turn turn,
        CancellationToken cancellationToken
    )
    {
        using var access = new PlanFileAccess(() => FindMissing(caller, turn));
        var call = await _context.Preparer.PrepareAsync(tool, json, cancellationToken);
        if (access.WithheldFrom is { } recipient)
        {
            return call with { WithoutFileConsent = recipient, LeavesFilesUnread = true };
        }

        return FileConsentRules.NeedsConsent(call)
            ? call with
            {
                WithoutFileConsent = FindMissing(caller, turn),
            }
            : call;
    }

    /// <summary>
    /// Adds the complete plan to a call that has left its files unread. A failure becomes a warning for the approver,
    /// because the requester must get the same answer for a right and a wrong guess of a file's text.
    /// </summary>
    internal async Task<PreparedToolCall> PlanForApproverAsync(
        PreparedToolCall call,
        CancellationToken cancellationToken
    )
    {
        if (!call.LeavesFilesUnread || call.StateError is not null)
        {
            return call;
        }

        string error;
        try
        {
            var arguments = Encoding.UTF8.GetBytes(call.CanonicalArguments);
            var complete = await _context.Preparer.PrepareAsync(call.Tool, arguments, cancellationToken);
            if (complete.StateError is null)
            {
                return call with { ForApprover = complete };
            }

            error = complete.StateError;
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            error = e.Message;
        }

        var reason = PlainText.Joined(_context.Rules.Output.Clean(error), MaxErrorLength);
        var warning = $"This change cannot run, so the requester will get only this error: {reason}";
        var plan = call.Plan! with { WarningDetails = [warning, .. call.Plan.WarningDetails] };
        return call with { ForApprover = call with { Plan = plan } };
    }

    /// <summary>Stores the consent that an approved request has asked for, if any.</summary>
    internal void Record(SafetyTransaction transaction, Approval approval, Decision.Approve decision, Caller by)
    {
        if (approval.Plan.AsksForFileConsent?.Recipient is not { } recipient)
        {
            return;
        }

        if (decision.AllowsFilesAlways)
        {
            SetAlways(transaction, recipient, isAllowed: true, by);
        }
        else if (recipient.IsKey)
        {
            // A key has no conversations.
            transaction.FileConsents.Save(recipient.Id, "", _context.Clock.Now + KeyLifetime);
        }
        else if (approval.Conversation.Length > 0)
        {
            transaction.FileConsents.Save(recipient.Id, approval.Conversation, until: null);
        }
    }

    private void SetAlways(SafetyTransaction transaction, FileRecipient recipient, bool isAllowed, Caller by)
    {
        transaction.FileConsents.Delete(recipient.Id, conversation: null);
        if (isAllowed)
        {
            transaction.FileConsents.Save(recipient.Id, "", until: null);
        }

        transaction.Audit.Append(
            AuditEntryFactory.Create(
                _context.AuditEntries.NewId(),
                AuditPart.Decision,
                by,
                new Turn("file-consent", ""),
                "",
                Tier.Black,
                isAllowed ? "FILES_ALLOWED" : "FILES_REVOKED",
                new JsonObject { ["reason"] = $"For {PlainText.Shown(recipient.Name, 100)}." }
            )
        );
    }

    private bool Read(Func<SafetyTransaction, bool> query)
    {
        try
        {
            return _context.Store.Write(query);
        }
        catch (StoreUnavailableException)
        {
            // The store has reported the failure.
            return false;
        }
    }
}
