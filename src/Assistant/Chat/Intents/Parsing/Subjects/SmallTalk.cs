using Jarvis.Platform.Core;
using Jarvis.Platform.Search;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Replies to messages about the conversation or the assistant, which would otherwise get the read that shares a word
/// with them. The forms are the <c>talk</c> sections of the lexicon.
/// </summary>
internal static class SmallTalk
{
    private static readonly (string Section, Intent Reply)[] Questions =
    [
        ("talk.help", new Intent.Help()),
        ("talk.greeting", new Intent.Greeting()),
        ("talk.identity", Say($"I am the built-in assistant, not a language model. {MissReply.HelpHint}")),
        (
            "talk.safety",
            Say(
                "In the chat, I change something only when you ask for it. A disruptive action, such as a shutdown, "
                    + "first shows its plan and waits for your approval. I never delete a guest. "
                    + $"See [Safety and approvals]({DashboardLinks.Manual("guide--safety")}) in the manual."
            )
        ),
    ];

    private static readonly (string Section, Intent Reply)[] Remarks =
    [
        ("talk.dismissal", Say("All right, no action was taken.")),
        ("talk.goodbye", Say("Goodbye.")),
        ("talk.thanks", Say("Glad to help.")),
        (
            "talk.criticism",
            Say($"Sorry. Without a language model, I understand only some requests. {MissReply.HelpHint}")
        ),
    ];

    /// <summary>Returns null if the message is no small talk, or if it also asks for something.</summary>
    public static Intent? Reply(Utterance message)
    {
        // The tokenizer removes greetings and thanks.
        var words = Terms.SplitWords(message.Tokenized.Text).ToList();
        var asks = message.Tokenized.Text.Contains('?') || Matches("talk.question");
        return Questions.Concat(asks ? [] : Remarks).FirstOrDefault(form => Matches(form.Section)).Reply;

        bool Matches(string section) => message.Lexicon.MatchesWords(section, words);
    }

    private static Intent.Unrecognized Say(string text) => new() { Reply = text, IsSmallTalk = true };
}
