namespace Jarvis.Assistant.Chat;

/// <summary>Chooses the interpretation of a message that accounts for all of its words. If there is none, the result
/// is <see cref="Intent.Unrecognized"/> with a reply that names the part that was not understood.</summary>
internal sealed class IntentResolver(DateTimeOffset now, HomeEntityNames homeNames)
{
    private const int MaxMessageLength = 2_000;
    private const int MaxListedGuests = 20;

    private static readonly string[] Resources = ["memory", "cores", "disk"];

    public Intent Resolve(Utterance message, DialogueContext context)
    {
        var intent = ResolveRetraction(message, context)
            ?? ResolveFollowUp(message, context, isCorrection: false)
            ?? ResolveListedGuests(message, context)
            ?? ResolveAmount(message, context)
            ?? ResolveRequest(message, context);
        if (LacksSubject(intent) && RowReference.AskWhichOne(message, context) is { } question)
        {
            return question with { Notice = intent.Notice };
        }

        return intent;
    }

    private Intent ResolveRequest(Utterance message, DialogueContext context)
    {
        var referents = ReferenceResolver.Resolve(message, context);
        var mentions = referents ?? [];
        var intent = IntentParser.Interpret(message, referents, context, now, homeNames);
        if (intent is Intent.ToolCalls { Action: not null } action && AskForCluster(message, action) is { } question)
        {
            return question;
        }

        if (WordCoverage.IsExempt(intent))
        {
            return intent;
        }

        if (message.Tokenized.IsTooLong || message.Tokenized.Text.Length > MaxMessageLength)
        {
            return new Intent.Unrecognized
            {
                Partial = intent,
                Reply = "That message is too long to handle without a language model. Ask for one thing at a time.",
            };
        }

        var coverage = WordCoverage.Check(message, intent, mentions, homeNames);
        if (coverage.IsComplete && intent is not Intent.Unrecognized)
        {
            return FollowUpParser.AddTemplate(intent, message, coverage.Tokens);
        }

        var miss = new MissReply(message, coverage);
        if (miss.DescribeUnknownObject(intent) is { } obstacle)
        {
            return new Intent.DirectReply(obstacle) { IsDeadEnd = true };
        }

        var isYes = ConfirmationParser.IsYes(message.Tokenized);
        var reply = isYes switch
        {
            true when context.Approvals.Count > 0 =>
                "A reply in the chat does not approve an action. Use the approval request, or say “cancel”.",
            true => "There is no offer to confirm. Say what you want me to do.",
            false => miss.Describe(intent, isReply: context.Proposal is not null),
        };
        return new Intent.Unrecognized
        {
            Reply = reply,
            Partial = intent,
            Miss = miss,
            DefersAction = miss.DefersAction,
            IsSmallTalk = isYes,
            // "Yes" does not change the subject.
            Subject = mentions.ElementAtOrDefault(0) ?? (isYes ? context.Target : null),
        };
    }

    /// <summary>Several clusters can have the same name, or the tag or pool of a bulk action.</summary>
    private static Intent.DirectReply? AskForCluster(Utterance message, Intent.ToolCalls action)
    {
        if (!action.Requests.Any(call => call.Arguments.ContainsKey("cluster")))
        {
            return null;
        }

        var group = action.Requests.Any(call => call.Tool is "bulk_guests")
            ? message.NamedResources.FirstOrDefault(m => m is { Guest: null, Storage: null, Or.Count: > 0 })
            : null;
        return new ClusterScope(message).AskForKey()
            ?? (group is null ? null : AmbiguousName.Ask(group, message.Clusters));
    }

    private Intent? ResolveRetraction(Utterance message, DialogueContext context)
    {
        if (Retraction.Find(message) is not { } retraction)
        {
            return null;
        }

        var effect = Retraction.DescribeEffect(context);
        var withdrew = context.Withdrawn.Count > 0 || context.Cancellation is not null;
        if (retraction.Postpones)
        {
            var coverage = WordCoverage.Check(message, new Intent.Unrecognized(), message.NamedResources, homeNames);
            return effect is null
                ? null
                : new Intent.Unrecognized
                {
                    Reply = new MissReply(message, coverage).Describe(parsed: null, isReply: true),
                    Notice = context.Proposal is null ? effect : null,
                    DefersAction = true,
                    Subject = context.Target,
                };
        }

        if (message.Lexicon.Mark(retraction.Rest, "thanks").Count == retraction.Rest.Count)
        {
            var forgetsMemory =
                context.Previous?.Requests is [{ Tool: "remember" }] && message.Tokenized.HasAny("forget");
            if (effect is not null && (withdrew || !forgetsMemory))
            {
                return new Intent.DirectReply(effect) { BypassesModel = withdrew };
            }

            // "Don't restart it" and "forget it" have a meaning of their own.
            return ResolveRequest(message, context) is not Intent.Unrecognized and var ownIntent
                ? ownIntent
                : new Intent.Unrecognized { Reply = "All right. Nothing is waiting to run.", Subject = context.Target };
        }

        var rest = message.WithTokens(retraction.Rest);
        var intent = ResolveFollowUp(rest, context, isCorrection: true)
            ?? ResolveRequest(rest, context with { Proposal = null });
        if (intent is Intent.Unrecognized && message.NamedResources is [var name])
        {
            // In "don't restart pihole, just tell me if it is okay", the retraction names the subject of the question.
            intent = intent with { Subject = name };
        }

        if (effect is null && intent is Intent.ToolCalls { Action: not null } action)
        {
            if (context.Target is null && retraction is { Names.Count: 0, RepeatsForbiddenVerb: true })
            {
                // In "don't stop it, I mean stop nas", "it" has no other referent, so the negation may apply to nas.
                return null;
            }

            // With nothing to retract, "no" or "wait" may refer to this action.
            intent = action with { IsExact = false };
        }

        return intent with
        {
            Notice = context.Proposal is null ? effect : null,
        };
    }

    // "Same for paperless", "and hermes?", or the name that the last answer asked for.
    private Intent? ResolveFollowUp(Utterance message, DialogueContext context, bool isCorrection)
    {
        if (FollowUpParser.Expand(message, context, isCorrection) is not { } followUp)
        {
            return null;
        }

        return ResolveRequest(message.WithText(followUp.Text), context with { Proposal = null }) switch
        {
            Intent.ToolCalls change when change.Action is not null || change.Then is not null => change with
            {
                IsExact = change.IsExact && followUp.IsExplicit,
            },
            Intent.Unrecognized => null,
            var other => other,
        };
    }

    // "Back those up" after a list of guests. The list may have more rows than the user means, so this is only proposed.
    private Intent.ToolCalls? ResolveListedGuests(Utterance message, DialogueContext context)
    {
        if (context.Rows.Count is 0 or > MaxListedGuests || !message.Tokenized.HasAny("them", "those", "these", "both"))
        {
            return null;
        }

        var guests = context
            .Rows.Select(row =>
                message.WithText(row.Reference, row.Cluster).NamedResources is [{ Guest: not null } name] ? name : null
            )
            .ToList();
        if (guests.Contains(null) || message.NamedResources.Any(name => name is { Guest: not null, Storage: null }))
        {
            return null;
        }

        var listed = context with { Target = guests[0], OtherTargets = [.. guests.Skip(1).OfType<Mention>()] };
        return ResolveRequest(message, listed) is Intent.ToolCalls { Action: not null, BypassesModel: false } action
            ? action with
            {
                IsExact = false,
            }
            : null;
    }

    // After a question about memory, "add 4 GB" and "double it" mean memory. That is a guess, so it is only proposed.
    private Intent? ResolveAmount(Utterance message, DialogueContext context)
    {
        var isBare = message.NamedResources.Count == 0 && ListResources(message).Count == 0;
        if (
            !isBare
            || context.PreviousMessage is not { } previous
            || !message.Lexicon.MatchesWords("amount.bare", message.Tokenized.Words)
            || ListResources(message.WithText(previous)) is not [var resource]
        )
        {
            return null;
        }

        if (
            resource is "disk"
            && context.Target is { Guest: not null } guest
            && message.Lexicon.MatchesWords("amount.total", message.Tokenized.Words)
        )
        {
            return QuantityParser.ParseSize(message.Tokenized.Words) is { } size
                ? new DiskGrowth(guest, message.Clusters).GrowTo(size.Bytes)
                : null;
        }

        var completed = message.WithText($"{Token.Join(Token.Split(message, []))} for its {resource}");
        return ResolveRequest(completed, context) switch
        {
            Intent.ToolCalls change when !message.Tokenized.HasQuestionMark => change with { IsExact = false },
            Intent.DirectReply { IncompleteCall: not null } question => question,
            _ => null,
        };
    }

    private static List<string> ListResources(Utterance message) =>
        [.. Resources.Where(resource => message.Lexicon.MatchesWords($"value.{resource}", message.Masked.Words))];

    // An action must not fall back on the subject of an earlier message.
    private static bool LacksSubject(Intent intent) =>
        intent is Intent.Unrecognized or { IsDeadEnd: true } or Intent.ToolCalls { Action: not null, Target.Length: 0 }
        && !intent.BypassesModel
        && !intent.ExtraFacets.Contains("undo");
}
