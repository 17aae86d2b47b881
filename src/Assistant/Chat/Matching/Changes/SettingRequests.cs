using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Answers requests for the Proxmox settings that only the general tool changes, whose calls a model composes.</summary>
internal static class SettingRequests
{
    public const string Tool = "proxmox_change";

    private const string JobPlace = "in Proxmox under **Datacenter → Backup**";
    private const string NothingRemoved = $"Nothing was removed. You can remove a backup job {JobPlace}.";

    public static Intent.DirectReply NeedsModel { get; } =
        new("Nothing was changed. I need a language model to change this setting. You can also change it in Proxmox.");

    /// <summary>Returns null if the message has none of the lexicon's forms.</summary>
    public static Intent? Resolve(Utterance message, Caller caller, ToolCatalogue catalog)
    {
        var tokens = Token.Split(message, message.NamedResources);
        if (Retraction.Find(message) is not null)
        {
            return null;
        }

        if (!Asks("offer.remove-job"))
        {
            return Asks("offer.setting") ? NeedsModel : null;
        }

        return catalog.Find(Tool) is not null && caller.Role is Role.Admin && caller.Access is null
            ? new Intent.ToolCalls([new("get_backup_jobs", [])], IsExact: false)
            {
                Then = answers => OfferRemoval(message, answers),
            }
            : new Intent.DirectReply(NothingRemoved);

        // The classifier does not know every verb, so a form that starts the message counts too.
        bool Asks(string section) =>
            message.Lexicon.Mark(tokens, section) is { Count: > 0 } form
            && (message.SentenceType is SentenceType.Request || form.Contains(0))
            && !message.Lexicon.Matches($"not:{section}", tokens);
    }

    /// <summary>Offers the job whose name shares the most words with the message.</summary>
    private static Intent OfferRemoval(Utterance message, IReadOnlyList<ToolAnswer> answers)
    {
        if (answers is not [{ Result: { } result }])
        {
            return new Intent.DirectReply($"{ReadPresenter.DescribeOther(answers[0])} {NothingRemoved}");
        }

        var words = message.Tokenized.Words.Where(word =>
            !Vocabulary.IsStopWord(word) && word is not ("backup" or "job")
        );
        var jobs = result
            .ReadRows()
            .GroupBy(job =>
                TokenizedText.Parse($"{job.ReadString("name")} {job.ReadString("id")}").Words.Count(words.Contains)
            )
            .MaxBy(group => group.Key);
        return jobs?.ToList() switch
        {
            null => new Intent.DirectReply("I found no backup job."),
            [var job] => new Intent.Suggestion(
                $"I found the backup job “{job.ReadString("name")}”. Nothing has changed yet: use the button to "
                    + $"review its removal, or remove it {JobPlace}."
            )
            {
                Offer = CreateRemoval(job),
            },
            var several => new Intent.DirectReply(
                $"Which backup job should I remove? There are {DisplayFormat.List(several.Select(job => $"“{job.ReadString("name")}”"))}. "
                    + $"Say, for example, “remove the backup job {several[0].ReadString("id")}”."
            ),
        };
    }

    private static ChatProposal CreateRemoval(JsonElement job)
    {
        var arguments = new JsonObject
        {
            ["method"] = "DELETE",
            ["path"] = $"/cluster/backup/{job.ReadString("id")}",
            ["cluster"] = job.ReadString("cluster"),
        };
        return new(
            Tool,
            JsonElement.Parse(arguments.ToJsonString()),
            $"Remove the backup job {job.ReadString("name")}"
        );
    }
}
