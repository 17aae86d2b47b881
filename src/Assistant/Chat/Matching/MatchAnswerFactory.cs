using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Turns candidates into answers for one caller: a read, an offer, a link or buttons.</summary>
internal sealed class MatchAnswerFactory(ToolCatalogue catalog, Caller caller, CapabilityFilter filter)
{
    public const double MinChoiceScore = 0.35;
    private const double MaxAlternativeGap = 0.15;
    private const string Volume = "volume";
    private const string NewId = "new_vmid";
    private const int MaxAlternatives = 2;
    private const int MaxRowChoices = 3;

    private readonly Func<Capability, bool> _isUsable = filter.Create(caller);

    /// <summary>Whether the change needs the ID of a row that a read returns, such as a backup job.</summary>
    public static bool SelectsRow(Candidate candidate) =>
        candidate.IsChange && candidate.Arguments.Missing.Any(p => p.Name is Volume || p.Facts.SourceTool is not null);

    /// <summary>Whether the candidate may be shown as a button. Buttons are guesses, so a deletion never is one.</summary>
    public bool IsChoice(Candidate candidate) =>
        _isUsable(candidate.Capability)
        && candidate.Score >= MinChoiceScore
        && candidate.Capability.Id is not SettingRequests.Tool
        && candidate is { IsRuledOut: false, IsDeletion: false, IsUnrequested: false }
        && (!candidate.IsChange || candidate.FitsSentenceType);

    public Intent Create(Candidate best, IReadOnlyList<Candidate> ranked)
    {
        var title = best.Title;
        var subject = best.Request.FirstMention;
        if (DeletionLink.Applies(best.Capability.Id) && caller.Role >= Role.Operator)
        {
            return new Intent.DirectReply(DeletionLink.Describe(best.Arguments.Targets)) { Subject = subject };
        }

        if (!IsPermitted(best))
        {
            var denial = $"Your account has no access to “{title}”. Ask an administrator.";
            return new Intent.DirectReply(denial) { Subject = subject };
        }

        if (best.Capability.Id is SettingRequests.Tool)
        {
            return SettingRequests.NeedsModel with { Subject = subject };
        }

        if (best.Tool is not { } tool)
        {
            var link = $"[{title}]({best.Capability.Link})";
            var summary = best.Capability.Summary;
            var text =
                best.Capability.Kind is CapabilityKind.Manual
                    ? $"{summary}\n\nSee {link} in the manual."
                    : $"Open {link}.";
            return CreateChoices(text, ListAlternatives(best, ranked)) with { Subject = subject };
        }

        if (tool.Tier is Tier.Black)
        {
            return new Intent.DirectReply($"Nothing was done. {title}: {tool.Description}") { Subject = subject };
        }

        return best.IsChange
            ? CreateOffer(best)
            : ReadIntents.Create(best, CreateChoices("", ListAlternatives(best, ranked)));
    }

    public static Intent.Suggestion CreateChoices(string text, IEnumerable<Candidate> candidates)
    {
        var choices = candidates.DistinctBy(GetLabel).ToList();
        return new(text)
        {
            Choices =
            [
                .. choices.Select(c => new ChatChoice(
                    GetLabel(c),
                    c.Tool is null ? c.Capability.Link : null,
                    c.IsChange ? CreateProposal(c) : null
                )),
            ],
            Match = new()
            {
                Choices = choices
                    .Where(c => c is { Tool: not null, IsChange: false })
                    .ToDictionary(GetLabel, StringComparer.OrdinalIgnoreCase),
            },
        };
    }

    public bool IsUsable(Candidate candidate) => _isUsable(candidate.Capability);

    public bool IsConfigured(Candidate candidate) => filter.IsConfigured(candidate.Capability.Requires);

    public bool IsPermitted(Candidate candidate) => CapabilityFilter.IsPermitted(candidate.Capability, caller);

    private static string GetLabel(Candidate candidate)
    {
        var names = candidate.Arguments.Targets.Select(m => m.Guest?.DisplayName ?? m.Called);
        return candidate.Arguments.Targets.Count == 0
            ? candidate.Title
            : $"{candidate.Title}: {DisplayFormat.List(names)}";
    }

    /// <summary>The title names the row, because the dialog does not show its ID.</summary>
    private static ChatProposal CreateProposal(Candidate change, Row? row = null) =>
        new(
            change.Capability.Id,
            JsonElement.Parse((row?.Values ?? change.Arguments.Values).ToJsonString()),
            row is null ? GetLabel(change) : $"{change.Title}: {row.Label.TrimEnd('.')}"
        );

    private static Intent.Suggestion Offer(Candidate change, string note = "", Row? row = null)
    {
        var missing = change
            .Arguments.Missing.Where(p => row?.Values.ContainsKey(p.Name) is not true)
            .Select(p => ArgumentText.GetName(p.Label))
            .ToList();
        var step = missing.Count == 0 ? "review and run it" : $"enter the {DisplayFormat.List(missing)}, and run it";
        var guess = TargetArguments.DescribeGuess(change.Arguments.Targets);
        return new(
            $"{guess} {note}The closest action is “{GetLabel(change)}”. Nothing has changed yet: use the button to {step}.".TrimStart()
        )
        {
            Offer = CreateProposal(change, row),
            Subject = change.Request.FirstMention,
            IgnoredWords = change.Coverage.Quote(row?.Text ?? ""),
        };
    }

    /// <summary>Offers the change for the row that shares the most words with the message, or lists the rows.</summary>
    private static Intent.Suggestion OfferForRow(Candidate change, ToolParameter id, IReadOnlyList<ToolAnswer> answers)
    {
        if (answers is not [{ Result: { } result } answer])
        {
            return Offer(change);
        }

        var words = change.Request.Tokens.Where(t =>
            !Vocabulary.IsStopWord(t.Text) && !change.Vocabulary.IsInName(t.Text)
        );
        var groups =
            from row in new ReadPresenter(change.Request.Message.Clusters, change.Request.Now).DescribeRows(answer)
            where id.Name is not "id" || change.UnusedNames.All(name => Has(row.Text, name.Called))
            let values = change.Arguments.Values.With(id.Name, JsonNode.Parse(row.Id.GetRawText()))
            group new Row(row.Label, row.Text, values) by words.Count(word => Has(row.Text, word.Text));
        var owner = string.Concat(change.UnusedNames.Select(name => $" for {name.Called}"));
        var absence = $"I found no {change.Capability.Id.Split('_')[^1]}{owner}";
        var isWholeList =
            (result.ValueKind is JsonValueKind.Array || result.ReadElement("items") is not null)
            && result.ReadNumber("notShown") is null or 0
            && result.ReadRows("unread").Count == 0
            && result.ReadRows().All(row => row.ReadElement("id") is not null);
        return groups.MaxBy(group => group.Key)?.ToList() switch
        {
            null when !isWholeList => Offer(change),
            null => new($"{absence}, so “{change.Title}” does not apply.") { Subject = change.Request.FirstMention },
            [var row] => Offer(change, $"I found “{row.Label}”. ", row),
            var rows => Offer(change) with
            {
                IgnoredWords = change.Coverage.Quote(rows[0].Text),
                Text =
                    $"The closest action is “{GetLabel(change)}”. Nothing has changed yet: choose an entry to review and run it.",
                Choices =
                [
                    .. rows.Take(MaxRowChoices)
                        .Select(row => new ChatChoice(row.Label, null, CreateProposal(change, row))),
                ],
            },
        };

        static bool Has(string text, string word) => text.Contains(word, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>
    /// Selects the newest backup up to the end of the message's period, and says so if it is from an earlier time. Only
    /// a change that adds a guest gets one without a word such as "latest".
    /// </summary>
    private static Intent.Suggestion OfferForBackup(Candidate change, Mention guest, JsonElement report)
    {
        var request = change.Request;
        var period = new PeriodReader(request.Message.Corrected.Words);
        var start = period.GetStart(request.Now);
        var end = period.GetEnd(request.Now) ?? start?.AddDays(1) ?? DateTimeOffset.MaxValue;
        var addsGuest = change.Parameters.Exists(p => p.Name is NewId);
        var backups =
            from row in report.ReadRows()
            let createdAt = row.ReadTimestamp("at")
            where
                createdAt < end && (addsGuest ? row.ReadBoolean("restorable") is true : request.Matches("match.newest"))
            orderby createdAt descending
            select (Row: row, CreatedAt: createdAt);
        if (backups.ToList() is not [var backup, ..])
        {
            return Offer(change, $"I selected no backup. The page of {guest.Called} lists all of its backups. ");
        }

        var values = change.Arguments.Values.With(Volume, backup.Row.ReadString(Volume));
        values["node"] ??= backup.Row.ReadString("node") ?? guest.Guest!.Node;
        if (addsGuest && request.Tokens.FirstOrDefault(token => token.Classes.Contains("<vmid>")) is { } vmid)
        {
            values[NewId] = (long?)QuantityParser.ParseNumber(vmid.Text);
        }

        var label = $"{guest.Guest!.DisplayName} from {Timestamps.Format(backup.CreatedAt)}";
        var age = backup.CreatedAt < start ? "I found no backup from that time. " : "";
        var effect = addsGuest ? $"A restore creates a new guest and leaves {guest.Called} as it is. " : "";
        return Offer(
            change,
            $"{age}I selected the backup of {label}. {effect}",
            new(guest.Guest.DisplayName, "", values)
        );
    }

    /// <summary>The next best reads and links become buttons, in case the best match is the wrong one.</summary>
    private IEnumerable<Candidate> ListAlternatives(Candidate best, IReadOnlyList<Candidate> ranked) =>
        ranked
            .Where(c => c.Title != best.Title && c.FitsSentenceType && _isUsable(c.Capability))
            .Where(c => c.Score >= Math.Min(MinChoiceScore, best.Score - MaxAlternativeGap))
            .Where(c => best.Tool is not null || c.Score >= best.Score - MaxAlternativeGap)
            .Where(c => c.Tool is null || c is { IsRead: true, IsComplete: true, IgnoresName: false })
            .DistinctBy(GetLabel)
            .Take(MaxAlternatives);

    /// <summary>Looks up the backup or the row that the change needs, if the caller may read it.</summary>
    private Intent CreateOffer(Candidate change)
    {
        var (missing, clusters) = (change.Arguments.Missing, change.Request.Message.Clusters);
        if (
            missing.Any(p => p.Name is Volume)
            && change.Request.Mentions.FirstOrDefault(m => m.Guest is not null) is { } guest
        )
        {
            return GuestLookupIntent.Create("get_guest_backups", guest, clusters, isExact: false, report =>
                OfferForBackup(change, guest, report)
            );
        }

        var lookups =
            from parameter in missing
            let source = catalog.Find(parameter.Facts.SourceTool ?? "")
            where source is not null && caller.Role >= source.MinRole && source.Scope.Allows(caller.Access)
            select new Intent.ToolCalls([new(source.Name, [])], true)
            {
                Then = answers => OfferForRow(change, parameter, answers),
            };
        return lookups.FirstOrDefault() ?? (Intent)Offer(change);
    }

    /// <summary>An entry of a list, and the arguments of the change for that entry.</summary>
    private sealed record Row(string Label, string Text, JsonObject Values);
}
