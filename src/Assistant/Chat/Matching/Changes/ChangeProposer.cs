using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Proposes the change in a message that the parser did not account for completely. The proposal names the words that
/// were left out, and runs nothing.
/// </summary>
internal sealed class ChangeProposer(ParsedMessage parsed, Caller caller, DateTimeOffset now)
{
    private Utterance Message => parsed.Utterance;

    private RemarkSplitter Splitter => field ??= new(Message, parsed.Context);

    private bool CanPropose =>
        UnknownGuestId.Find(Message) is null && !ProxmoxCommand.IsCommand(Message) && Retraction.Find(Message) is null;

    /// <summary>Returns the change that the parser finds in whole clauses of the message, or null.</summary>
    public Intent? Propose() =>
        parsed.Intent switch
        {
            Intent.Unrecognized { Miss: not null, IsSmallTalk: false } or { IsDeadEnd: true } when CanPropose =>
                GuestOffers.Create(Message, parsed.Context)
                    ?? Splitter.ListClauses().Select(ProposePart).FirstOrDefault(change => change is not null),
            Intent.DirectReply { BypassesModel: false } when CanPropose => GuestOffers.Create(Message, parsed.Context),
            _ => null,
        };

    /// <summary>Returns the parser's change, unless the index has an answer that uses one of the words that it leaves out.</summary>
    public Intent? ProposeWithoutStrayWords(Intent answer)
    {
        var proposal =
            parsed.Intent is Intent.Unrecognized { Miss: { } miss, Partial: Intent.ToolCalls }
            && CanPropose
            && Splitter.RemoveStrayWords(miss.Coverage) is { } plain
                ? ProposePart(plain)
                : null;
        var isOpen = answer is Intent.Unrecognized or Intent.Suggestion { Offer: null };
        return isOpen || answer.IgnoredWords == proposal?.IgnoredWords ? proposal : null;
    }

    /// <summary>Returns the change that the part asks for, or the parser's question about a missing value.</summary>
    private Intent? ProposePart(RequestPart part)
    {
        var immediate = Parse(part.Message, part.Context);
        var scheduled = ScheduleIntentParser.Parse(
            part.Message,
            immediate,
            text => Parse(text, part.Context),
            Message.ToLocal(now),
            canCreateJobs: caller.Access?.HasWholeClusters() is not false
        );
        var change = (scheduled ?? immediate) switch
        {
            Intent.ToolCalls { Timing: { } timing } calls => calls with
            {
                Preamble = $"{calls.Preamble} Time: {timing.Sentence.Time}.".TrimStart(),
            },
            { BypassesModel: true } or { IsDeadEnd: true } => null,
            Intent.ToolCalls calls when calls.Requests.All(call => DeletionLink.Applies(call.Tool)) =>
                new Intent.DirectReply(DeletionLink.Describe([calls.Target, .. calls.OtherTargets]))
                {
                    Subject = calls.Target,
                },
            Intent.ToolCalls { Action: ActionKind.Remember or ActionKind.Forget } => null,
            Intent.ToolCalls calls when calls.Action is not null || calls.Then is not null => calls,
            Intent.DirectReply { Subject: not null } question => question,
            _ => GuestOffers.Create(part.Message, part.Context),
        };
        return change is null ? null : ClusterScope.RequireChosenCluster(Message, part.ToProposal(change));
    }

    private Intent Parse(Utterance text, DialogueContext context) =>
        IntentParser.Parse(text, context, Message.ToLocal(now), parsed.HomeNames);
}
